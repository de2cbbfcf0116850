package io.effectivelyonce.source;

import io.effectivelyonce.core.connector.ServerCheck;
import io.effectivelyonce.database.ConnectionFactory;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The backlog of an outbox, for operators.
 *
 * @param oldest the age of the oldest unpublished row; empty if there is none, or if no column tells it
 * @param advice what the table lacks for a certain order and fast polls, with the SQL
 */
public record OutboxStatus(String table, long unpublished, Optional<Duration> oldest, List<String> advice) {
    /** Asks the database of a connector's configuration, and changes nothing. */
    public static OutboxStatus read(Map<String, String> props) throws SQLException {
        SourceConfig config = SourceConfig.of(props);
        try (Connection connection =
                ConnectionFactory.connectThroughPooler(config.connection().within(ServerCheck.LIMIT_SECONDS))) {
            Sql.begin(connection);
            OutboxTable table = OutboxTable.read(connection, config);
            List<String> advice = TableAdvice.of(connection, table, config);
            return Sql.query(
                            connection,
                            "SELECT count(*), max(" + table.ageMs() + ") FROM "
                                    + table.name().sql() + " WHERE " + table.unpublished(),
                            row -> new OutboxStatus(
                                    table.name().toString(),
                                    row.getLong(1),
                                    Optional.ofNullable(row.getObject(2, Double.class))
                                            .map(age -> Duration.ofMillis(Math.max(0, age.longValue()))),
                                    advice))
                    .get(0);
        }
    }

    public String line() {
        return unpublished + " unpublished " + (unpublished == 1 ? "row" : "rows") + " in " + table
                + oldest.map(age -> ", the oldest for " + age.toSeconds() + " s")
                        .orElse("");
    }
}
