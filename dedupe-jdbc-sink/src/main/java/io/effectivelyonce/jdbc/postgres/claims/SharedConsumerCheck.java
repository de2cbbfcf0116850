package io.effectivelyonce.jdbc.postgres.claims;

import io.effectivelyonce.database.ConnectionConfig;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds other connectors that claim events under the same consumer name, usually because a configuration was copied. An
 * event that two such connectors read is applied by only one of them. The connectors are found by their sessions'
 * application names, which contain the consumer and the connector.
 */
public final class SharedConsumerCheck {
    /** The session's own name is read from the server, which shortens it and replaces the bytes outside of ASCII. */
    private static final String OTHERS = """
            SELECT DISTINCT application_name FROM pg_stat_activity
            WHERE datname = current_database() AND application_name <> current_setting('application_name')
                AND (application_name = ? OR starts_with(application_name, ? || ' by '))""";

    private final String name;
    private final String shared;
    private Set<String> lastFound = Set.of();

    /** Returns the check, or nothing if the connector claims no events. */
    public static Optional<SharedConsumerCheck> of(JdbcSinkConfig config) {
        return config.claims().map(claims -> new SharedConsumerCheck(config.connection(), claims.consumer()));
    }

    private SharedConsumerCheck(ConnectionConfig config, String consumer) {
        this.name = config.applicationName();
        this.shared = JdbcSinkConfig.applicationName(consumer, consumer);
    }

    /**
     * Returns a warning if there are connectors that the previous check didn't find. Must be called between
     * transactions.
     */
    public Optional<String> warning(Connection connection) throws SQLException {
        Set<String> others = new TreeSet<>(Sql.texts(connection, OTHERS, shared, shared));
        boolean known = lastFound.containsAll(others);
        lastFound = others;
        return known
                ? Optional.empty()
                : Optional.of(
                        "Two connectors claim events under one dedupe.consumer; in pg_stat_activity they are '" + name
                                + "' and '" + String.join("', '", others)
                                + "'. An event that both read is applied by only one of them."
                                + " If they write different rows, give each a dedupe.consumer of its own");
    }
}
