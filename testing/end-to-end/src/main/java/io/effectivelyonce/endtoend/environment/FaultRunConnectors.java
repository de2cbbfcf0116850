package io.effectivelyonce.endtoend.environment;

import io.effectivelyonce.endtoend.setup.Setup;
import io.effectivelyonce.endtoend.setup.ShopDatabase;
import io.effectivelyonce.localstack.postgres.PostgresServer;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The connectors of connect-configs with the changes of a fault run: other addresses, more tasks, small batches and
 * short timeouts.
 */
final class FaultRunConnectors {
    private static final String TASKS = "3";

    private final Pipeline pipeline;
    private final Setup setup;
    private final FaultPoints points;
    private final MailProvider mailWithoutKeys;

    FaultRunConnectors(Pipeline pipeline, Setup setup, FaultPoints points, MailProvider mailWithoutKeys) {
        this.pipeline = pipeline;
        this.setup = setup;
        this.points = points;
        this.mailWithoutKeys = mailWithoutKeys;
    }

    /** The configuration of each connector of a fault run, in the order in which they are registered. */
    Map<Connector, Map<String, String>> all() {
        Map<Connector, Map<String, String>> all = new LinkedHashMap<>();
        all.put(Connector.SOURCE_OUTBOX, source(setup.shop(), Connector.SOURCE_OUTBOX));
        all.put(Connector.SOURCE_EMAIL_OUTBOX, emailOutbox());
        all.put(Connector.SINK_BUSINESS, business());
        all.put(Connector.SINK_WALLETS, WalletTables.config(jdbc(Connector.SINK_BUSINESS)));
        all.put(Connector.SINK_NAIVE, naive());
        all.put(Connector.SINK_PRODUCTS, products());
        all.put(Connector.SINK_EMAILS, emails(pipeline.checkout().config(Connector.SINK_EMAILS)));
        all.put(Connector.SINK_EMAILS_WITHOUT_KEYS, emailsWithoutKeys());
        if (Connector.eventSinks().contains(Connector.SINK_SMTP)) {
            all.put(Connector.SINK_SMTP, smtp());
        }
        return all;
    }

    private Map<String, String> smtp() {
        Map<String, String> config = sink(Connector.SINK_SMTP);
        // One audit reads the mails of all sinks, so these have the words of the HTTP sink's sample.
        config.put("template.text", "Thank you. The invoice for order {{orderId}} comes to {{amountCents}} cents.");
        config.put("template.html", sink(Connector.SINK_EMAILS).get("template.html"));
        config.put("smtp.host", points.smtp().mailpit().host());
        config.put("smtp.port", Integer.toString(points.smtp().proxy().port()));
        config.put("smtp.security", "none");
        config.putAll(UnknownRequests.table(pipeline.businessServer(), pipeline.business()));
        config.put("delivery.consumer", SmtpServer.CONSUMER);
        return config;
    }

    private Map<String, String> business() {
        Map<String, String> config = jdbc(Connector.SINK_BUSINESS);
        config.putAll(points.sinkLogin().options());
        MovementsTable.recordMovements(config);
        // checks that the sink doesn't replace a missing claims table by an empty one
        config.put("dedupe.table.create", "true");
        // a large request must not fit into the buffers of a server that has stopped reading
        config.put("connection.sendBufferSize", "65536");
        return config;
    }

    private Map<String, String> naive() {
        Map<String, String> config = jdbc(Connector.SINK_NAIVE);
        // it shares the offsets table, which must not be replaced by an empty one either
        config.put("offsets.table.create", "false");
        return config;
    }

    private Map<String, String> jdbc(Connector connector) {
        Map<String, String> config = sink(connector);
        config.put(
                "connection.url",
                "jdbc:postgresql://127.0.0.1:" + points.databaseProxy().port() + "/"
                        + pipeline.business().name());
        config.put("connection.user", pipeline.businessServer().user());
        config.put("connection.password", pipeline.businessServer().password());
        // the sink gives up a connection whose server is frozen for longer, even in the middle of a request
        config.put("connection.socketTimeout", "4");
        config.put("batch.size", "100");
        return config;
    }

    private Map<String, String> products() {
        Map<String, String> config = sink(Connector.SINK_PRODUCTS);
        config.put("connection.url", points.searchProxy().url());
        config.put("read.timeout.ms", "4000");
        config.put("batch.size", "100");
        config.put("delete.when.from", "header.eventType");
        config.put("delete.when.in", "ProductWithdrawn");
        return config;
    }

    private Map<String, String> emails(Map<String, String> shipped) {
        Map<String, String> config = hurried(shipped);
        config.put("http.request.timeout.ms", "4000");
        config.putAll(UnknownRequests.table(pipeline.businessServer(), pipeline.business()));
        return config;
    }

    private Map<String, String> emailsWithoutKeys() {
        Map<String, String> config = emails(EmailsWithoutKeys.config(pipeline.checkout(), mailWithoutKeys));
        config.putAll(UnknownRequests.options(pipeline.businessServer(), pipeline.business()));
        return config;
    }

    private Map<String, String> sink(Connector connector) {
        return hurried(pipeline.checkout().config(connector));
    }

    private static Map<String, String> hurried(Map<String, String> config) {
        config.put("tasks.max", TASKS);
        config.put("retry.backoff.ms", "50");
        config.put("retry.backoff.max.ms", "500");
        // faults reconfigure connectors while their server is starting, or too busy to answer within the ten seconds of
        // a validation
        config.put("connection.validate", "false");
        return config;
    }

    private Map<String, String> emailOutbox() {
        PostgresServer server = pipeline.businessServer();
        Map<String, String> config = source(ShopDatabase.POSTGRESQL, Connector.SOURCE_EMAIL_OUTBOX);
        config.put("database.hostname", server.host());
        config.put("database.port", Integer.toString(server.port()));
        config.put("database.user", server.user());
        config.put("database.password", server.password());
        return config;
    }

    private Map<String, String> source(ShopDatabase database, Connector connector) {
        Map<String, String> config = pipeline.checkout().config(database.sample(connector.title()));
        if (!setup.resumeAtSlot()) {
            config.put("snapshot.mode", "initial");
        }
        config.put("retriable.restart.connector.wait.ms", "500");
        // about four transactions a second with several events each, instead of one per event, because a fault run must
        // work on two processors
        config.put("poll.interval.ms", "250");
        config.put("topic.creation.default.partitions", Integer.toString(Environment.PARTITIONS));
        return config;
    }
}
