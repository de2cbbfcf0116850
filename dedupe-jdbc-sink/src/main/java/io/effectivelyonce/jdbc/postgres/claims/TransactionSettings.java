package io.effectivelyonce.jdbc.postgres.claims;

import io.effectivelyonce.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The PostgreSQL settings that each of the sink's transactions applies with SET LOCAL, because behind a pooler other
 * clients share the session.
 */
public final class TransactionSettings {
    /**
     * Transactions use READ COMMITTED, whatever the database's default is. At a higher level, a claim that waited for
     * another transaction's claim of the same event would fail instead of finding the duplicate.
     */
    private static final String ISOLATION = "SET TRANSACTION ISOLATION LEVEL READ COMMITTED";

    /**
     * This query returns each setting with its current value, and with the value to which it has to be changed, if any.
     * The timeouts end a transaction that hangs, because its locks block the task that took over its partitions. A
     * stricter timeout of the role or the server is kept. An existing statement timeout is never lowered, because a
     * statement that needs longer would never succeed. Without synchronous_commit, a crash of the server could lose a
     * transaction whose offsets were already committed to Kafka.
     *
     * <p>There is no lock timeout among them, because a user's function or trigger could catch its error and skip its
     * work. {@code WHEN OTHERS} doesn't catch a statement timeout.
     */
    private static final String SETTINGS = """
            SELECT name, setting, CASE
                WHEN name = 'synchronous_commit' THEN CASE setting WHEN 'off' THEN 'on' END
                WHEN setting = '0' OR name <> 'statement_timeout' AND setting::bigint > most THEN most::text END
            FROM (VALUES ('statement_timeout', 60000), ('idle_in_transaction_session_timeout', 60000),
                         ('synchronous_commit', NULL)) AS limits (name, most) JOIN pg_settings USING (name)
            ORDER BY name""";

    private final Map<String, String> values = new LinkedHashMap<>();
    private final String sql;
    private Duration statementLimit = Duration.ZERO;

    TransactionSettings(Connection connection, String timeZone, Map<String, String> moreSettings) throws SQLException {
        values.put("jit", "off");
        // The driver reads no notices while it sends statements, and a server that can't send its notices stops
        // reading.
        values.put("client_min_messages", "error");
        values.put("TimeZone", timeZone);
        Sql.forEach(connection, SETTINGS, row -> {
            String name = row.getString(1);
            Optional.ofNullable(row.getString(3)).ifPresent(value -> values.put(name, value));
            if (name.equals("statement_timeout")) {
                statementLimit = Duration.ofMillis(Long.parseLong(values.getOrDefault(name, row.getString(2))));
            }
        });
        values.putAll(moreSettings);
        this.sql = values.entrySet().stream()
                .map(setting -> "; SET LOCAL " + setting.getKey() + " = '" + setting.getValue() + "'")
                .collect(Collectors.joining("", ISOLATION, ""));
    }

    /** Returns how long a statement may take before the server cancels it. */
    public Duration statementLimit() {
        return statementLimit;
    }

    /** Returns the statements that set the isolation level and apply the settings. */
    public String sql() {
        return sql;
    }

    /** Returns the values by the names of their settings, without the isolation level. */
    public Map<String, String> byName() {
        return Collections.unmodifiableMap(values);
    }
}
