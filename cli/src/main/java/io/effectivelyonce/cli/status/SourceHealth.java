package io.effectivelyonce.cli.status;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.effectivelyonce.cli.connect.ConfigFiles;
import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.connect.Plugins;
import io.effectivelyonce.cli.connect.WorkerConfig;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.core.config.OptionText;
import io.effectivelyonce.database.ConnectionConfig;
import io.effectivelyonce.database.OnDemandConnection;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.source.OutboxStatus;
import io.effectivelyonce.source.PollingOutboxSourceConnector;
import java.net.URLEncoder;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.types.Password;

/** The health of a connector that is none of our sinks. For the sources of an outbox, their database is asked. */
public final class SourceHealth {
    private static final Duration OVERDUE = Duration.ofMinutes(2);
    private static final String UNPUBLISHED = """
            SELECT string_agg(pattern, ', ') FROM unnest(?::text[]) AS pattern
            WHERE NOT EXISTS (SELECT FROM pg_publication_tables
                              WHERE pubname = ? AND schemaname || '.' || tablename ~* ('^(' || pattern || ')$'))""";

    private SourceHealth() {}

    public static Health of(Connector connector, WorkerConfig worker) {
        return ConnectHealth.of(connector).orElseGet(() -> inDatabase(connector, worker));
    }

    private static Health inDatabase(Connector connector, WorkerConfig worker) {
        try {
            if (Plugins.names(connector.className(), PollingOutboxSourceConnector.class, "Connector")) {
                return backlog(worker.resolve(connector.config()));
            }
            if (connector.className().contains("Postgres")
                    && "pgoutput".equals(connector.config().get("plugin.name"))) {
                return publication(worker.resolve(connector.config()));
            }
            return Health.of(Health.State.RUNNING, "", "");
        } catch (CommandException | KafkaException e) {
            return Health.of(
                    Health.State.RUNNING,
                    "its database could not be checked: " + e.getMessage(),
                    "check the database, or ask from a worker's machine");
        }
    }

    private static Health backlog(Map<String, String> config) {
        OutboxStatus outbox;
        try {
            outbox = OutboxStatus.read(config);
        } catch (SQLException e) {
            throw new CommandException(
                    SqlStateClassifier.beforeAnyRecord("reading the outbox", e).getMessage());
        }
        String advice = String.join(". ", outbox.advice());
        if (outbox.unpublished() == 0) {
            return Health.of(Health.State.IDLE, advice, "").withLag(0);
        }
        String line = outbox.line() + (advice.isEmpty() ? "" : ". " + advice);
        return outbox.oldest()
                .filter(age -> age.compareTo(OVERDUE) > 0)
                .map(age -> Health.of(Health.State.BEHIND, line, "if the lag doesn't fall, see the worker's log")
                        .beginning(Instant.now().minus(age)))
                .orElseGet(() -> Health.of(Health.State.RUNNING, line, ""))
                .withLag(outbox.unpublished());
    }

    private static Health publication(Map<String, String> debezium) {
        String name = debezium.getOrDefault("publication.name", "dbz_publication");
        try (OnDemandConnection database =
                new OnDemandConnection(connection(ConfigFiles.under("database.", debezium)))) {
            String missing = database.run("reading the publication", connection -> {
                try (PreparedStatement query = connection.prepareStatement(UNPUBLISHED)) {
                    query.setObject(
                            1, OptionText.list(debezium, "table.include.list").toArray(String[]::new));
                    query.setString(2, name);
                    ResultSet row = query.executeQuery();
                    return row.next() ? row.getString(1) : null;
                }
            });
            return missing == null
                    ? Health.of(Health.State.RUNNING, "", "")
                    : Health.of(
                            Health.State.STUCK,
                            missing + " is not in publication " + name,
                            "run ALTER PUBLICATION " + name + " ADD TABLE with it; earlier rows need a snapshot");
        }
    }

    private static ConnectionConfig connection(Map<String, String> database) {
        Map<String, String> tls = new HashMap<>(database);
        tls.keySet().removeIf(key -> !key.startsWith("ssl"));
        return new ConnectionConfig(
                "jdbc:postgresql://" + database.get("hostname") + ":" + database.getOrDefault("port", "5432") + "/"
                        + URLEncoder.encode(OptionText.text(database, "dbname"), UTF_8),
                Optional.ofNullable(database.get("user")),
                Optional.ofNullable(database.get("password")).map(Password::new),
                tls,
                "effectively-once");
    }
}
