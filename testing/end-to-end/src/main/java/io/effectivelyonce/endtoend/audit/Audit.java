package io.effectivelyonce.endtoend.audit;

import io.effectivelyonce.endtoend.environment.Connector;
import io.effectivelyonce.endtoend.environment.Environment;
import io.effectivelyonce.endtoend.environment.MailProvider;
import io.effectivelyonce.endtoend.environment.ProductIndex;
import io.effectivelyonce.endtoend.environment.QuiescenceDetector;
import io.effectivelyonce.endtoend.environment.SearchApi;
import io.effectivelyonce.endtoend.environment.Sink;
import io.effectivelyonce.endtoend.environment.Topic;
import io.effectivelyonce.endtoend.environment.TopicWatch;
import io.effectivelyonce.endtoend.workload.LargeOrders;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/** Compares every topic, table and index with the shop's database, after all events were processed. */
public final class Audit {
    private final Environment environment;
    private final TopicWatch watch;
    private final SearchApi search;
    private final Set<String> poison;
    private final Set<String> redriven;
    private final List<AuditResult> interim;
    private final Map<AuditSection, List<AuditResult>> sections = new EnumMap<>(AuditSection.class);

    /**
     * Creates an audit of the whole environment.
     *
     * @param poison the keys of the invalid records
     * @param redriven the keys of valid events that were rejected on purpose, and must have their effects by now
     * @param interim the results of earlier audits, during the run
     */
    public Audit(Environment environment, Set<String> poison, Set<String> redriven, List<AuditResult> interim) {
        this.environment = environment;
        this.watch = environment.watch();
        this.search = environment.pipeline().search();
        this.poison = poison;
        this.redriven = redriven;
        this.interim = interim;
    }

    /** Compares everything. */
    public AuditReport report() throws SQLException, IOException {
        try (Connection shop = AuditedShop.connect(environment.pipeline());
                Connection business = environment.pipeline().business().connection()) {
            auditEffects(shop, business);
            add(
                    AuditSection.MAILS,
                    MailAudit.audit(
                            "mails accepted",
                            shop,
                            environment.pipeline().mail().accepted()));
            add(AuditSection.DOCUMENTS, ProductIndexAudit.audit(shop, search, ProductIndex.ALIAS));
            if (environment.sink(Connector.SINK_TABLES) != null) {
                FollowedOrders.audit(shop, business, search).forEach(result -> add(AuditSection.COPIES, result));
            }
            add(AuditSection.DEAD_LETTERS, DeadLetterAudit.audit(invalidKeys(shop), letters()));
            add(AuditSection.RECORDS, AuditQuery.CLAIMS.audit(shop, business));
            interim.forEach(result -> add(AuditSection.RECORDS, result));
            auditRecords(environment.sink(Connector.SINK_BUSINESS), ClaimedEvents.of(business, "business"));
            auditRecords(
                    environment.sink(Connector.SINK_EMAILS),
                    MailAudit.sent(environment.pipeline().mail().accepted()));
            auditRecords(
                    environment.sink(Connector.SINK_EMAILS_WITHOUT_KEYS),
                    MailAudit.sent(environment.mailWithoutKeys().accepted()));
            if (environment.sink(Connector.SINK_SMTP) != null) {
                auditSmtp(shop, business, environment.sink(Connector.SINK_SMTP));
            }
            Sink products = environment.sink(Connector.SINK_PRODUCTS);
            auditRecords(products, IndexedEvents.of(search, ProductIndex.ALIAS, watch.records(products.topic())));
            return new AuditReport(
                    sections, AuditQuery.CONTROL.audit(shop, business), auditMailsWithoutKeys(shop, business));
        }
    }

    private void add(AuditSection section, AuditResult result) {
        sections.computeIfAbsent(section, each -> new ArrayList<>()).add(result);
    }

    /**
     * Audits the e-mails of the sink without idempotency keys. In the demo it is a control. In a fault run it has a
     * delivery table, so its e-mails must fulfil the guarantees.
     */
    private Optional<AuditResult> auditMailsWithoutKeys(Connection shop, Connection business) throws SQLException {
        MailProvider provider = environment.mailWithoutKeys();
        if (environment.recordsUnknownRequests()) {
            add(AuditSection.MAILS, MailAudit.auditNoted("mails without keys", shop, business, provider));
            return Optional.empty();
        }
        return Optional.of(MailAudit.audit("mails without keys (control)", shop, provider.accepted()));
    }

    /** The keys of the records that some sink must reject. */
    private Set<String> invalidKeys(Connection shop) throws SQLException {
        Set<String> keys = new HashSet<>(poison);
        if (environment.sink(Connector.SINK_SMTP) != null) {
            Fact.query(shop, "select id, status from orders where id like '" + LargeOrders.ID_PREFIX + "%'")
                    .forEach(order -> keys.add(order.key()));
        }
        return keys;
    }

    private void auditSmtp(Connection shop, Connection business, Sink sink) throws SQLException {
        List<String> unknown = environment
                .command("unknown list " + sink.name() + " --json")
                .json()
                .findValuesAsText("id");
        SmtpAudit mails =
                SmtpAudit.of(business, environment.faultPoints().smtp().accepted(), unknown);
        add(AuditSection.MAILS, mails.audit(shop));
        auditRecords(sink, mails.acceptedOrUnknown());
    }

    private void auditEffects(Connection shop, Connection business) throws SQLException, IOException {
        TopicAudit topics = new TopicAudit(shop, watch);
        add(AuditSection.EFFECTS, topics.auditEvents(Topic.ORDERS, environment.repeatsEvents()));
        add(AuditSection.EFFECTS, topics.auditEvents(Topic.PRODUCTS, environment.repeatsEvents()));
        add(AuditSection.EFFECTS, AuditQuery.INVOICES.audit(shop, business));
        add(AuditSection.EFFECTS, AuditQuery.LEDGER.audit(shop, business));
        if (environment.recordsMovements()) {
            add(AuditSection.EFFECTS, AuditQuery.MOVEMENTS.audit(shop, business));
        }
        add(AuditSection.EFFECTS, InventoryAudit.audit(shop, business));
        add(AuditSection.EFFECTS, AuditQuery.EMAILS.audit(shop, business));
        add(AuditSection.EFFECTS, topics.auditEmails(environment.repeatsEmailCommands()));
    }

    /**
     * The dead letters of all sinks except for the control, which rejects fewer records because it needs no event id,
     * and for the ledger, whose statement lines show that all of its dead letters have had their effect.
     */
    private List<DeadLetterAudit.Letter> letters() {
        List<DeadLetterAudit.Letter> letters = new ArrayList<>();
        for (Sink sink : environment.sinks()) {
            if (sink != environment.sink(Connector.SINK_NAIVE) && sink != environment.sink(Connector.SINK_WALLETS)) {
                deadLetters(sink)
                        .forEach(record -> letters.add(new DeadLetterAudit.Letter(
                                String.valueOf(record.key()),
                                sink.deadLetters() + ", partition " + record.partition() + ", offset "
                                        + record.offset())));
            }
        }
        return letters;
    }

    private List<ConsumerRecord<String, String>> deadLetters(Sink sink) {
        return watch.records(sink.deadLetters()).stream()
                .filter(letter -> !redriven.contains(letter.key()))
                .toList();
    }

    private void auditRecords(Sink sink, Predicate<ConsumerRecord<String, String>> applied) {
        QuiescenceDetector quiescence = environment.quiescence();
        Collection<ConsumerRecord<String, String>> records = watch.records(sink.topic());
        Map<TopicPartition, Long> committed = quiescence.committed(sink);
        Map<TopicPartition, Long> ends = watch.ends(sink.topic());
        Map<TopicPartition, OffsetAudit.Range> due = new HashMap<>();
        quiescence.logEnds(ends.keySet()).forEach((partition, end) -> {
            due.put(partition, new OffsetAudit.Range(ends.get(partition), end));
        });
        add(AuditSection.RECORDS, OffsetAudit.audit(sink.name(), due, committed));
        // no sink may have stopped at a record, because all of them run at the end
        add(
                AuditSection.RECORDS,
                new RecordAudit(applied, deadLetters(sink), Set.of()).audit(sink.name(), records, committed));
    }
}
