package io.effectivelyonce.endtoend.environment;

import io.effectivelyonce.localstack.mail.Mailpit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** The connectors of the shop. */
public enum Connector {
    SOURCE_OUTBOX("source-outbox"),
    SOURCE_EMAIL_OUTBOX("source-email-outbox"),
    SOURCE_TABLES("source-tables"),
    /** Writes the business tables, with claims. */
    SINK_BUSINESS("sink-business", Topic.ORDERS.title()),
    /**
     * The control: writes invoices without claims. It must write some of them twice; otherwise the faults had no
     * effect.
     */
    SINK_NAIVE("sink-naive", Topic.ORDERS.title()),
    /** Writes {@link WalletTables}, in the order of each key. Only a fault run has it. */
    SINK_WALLETS("sink-wallets", TopicWatch.WALLETS),
    /** Writes the index of products, with versions. */
    SINK_PRODUCTS("sink-products", Topic.PRODUCTS.title()),
    SINK_TABLES("sink-tables", TopicWatch.CHANGED_ORDERS),
    SINK_INDICES("sink-indices", TopicWatch.CHANGED_ORDERS),
    /** Sends the e-mails through a provider that supports idempotency keys. */
    SINK_EMAILS("sink-emails", Topic.EMAILS.title()),
    /** Sends them to an SMTP server. The demo leaves it out. */
    SINK_SMTP("sink-smtp", Topic.EMAILS.title()),
    /**
     * Sends them through a provider without idempotency keys. In the demo it is a control, and must send some e-mails
     * twice.
     */
    SINK_EMAILS_WITHOUT_KEYS("sink-emails-without-keys", Topic.EMAILS.title());

    private static final String SINK = "sink-";

    /** The connectors whose configurations are in connect-configs. */
    public static final Set<Connector> SHIPPED =
            Collections.unmodifiableSet(EnumSet.complementOf(EnumSet.of(SINK_WALLETS, SINK_EMAILS_WITHOUT_KEYS)));

    /** The sinks of the demo. */
    public static final Set<Connector> SINKS = Collections.unmodifiableSet(EnumSet.of(
            SINK_BUSINESS,
            SINK_NAIVE,
            SINK_PRODUCTS,
            SINK_TABLES,
            SINK_INDICES,
            SINK_EMAILS,
            SINK_EMAILS_WITHOUT_KEYS));

    private final String title;
    private final String topic;

    Connector(String title) {
        this(title, "");
    }

    Connector(String title, String topic) {
        this.title = title;
        this.topic = topic;
    }

    /**
     * The sinks of a fault run, which read the events of the outboxes and of the wallets. The SMTP sink is one if
     * Mailpit is available.
     */
    public static List<Connector> eventSinks() {
        List<Connector> sinks = new ArrayList<>(
                List.of(SINK_BUSINESS, SINK_WALLETS, SINK_PRODUCTS, SINK_NAIVE, SINK_EMAILS, SINK_EMAILS_WITHOUT_KEYS));
        if (Mailpit.isAvailable()) {
            sinks.add(SINK_SMTP);
        }
        return sinks;
    }

    /** Whether the connector is a sink. */
    boolean isSink() {
        return title.startsWith(SINK);
    }

    /** The name of the connector and of its file. */
    public String title() {
        return title;
    }

    /** The topic that a sink reads. */
    public String topic() {
        return topic;
    }

    /** The topic of a sink's dead letter queue. */
    public String deadLetters() {
        return "dead-letters." + title.substring(SINK.length());
    }

    @Override
    public String toString() {
        return title;
    }
}
