package io.effectivelyonce.postgres;

import io.effectivelyonce.database.ConnectionConfig;
import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.ConnectionOptionNames;
import io.effectivelyonce.database.DatabaseCheck;
import io.effectivelyonce.database.Sql;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import java.util.Properties;
import org.postgresql.PGConnection;
import org.postgresql.PGProperty;
import org.postgresql.PGStatement;

/**
 * Detects a pooler between the sink and the server. A pooler in transaction mode may use another server connection for
 * each transaction, which lacks the statements that were prepared on the previous one. So statements are not kept
 * prepared on connections through a pooler, unless the configuration says otherwise.
 */
public final class PoolerDetector {
    private static final String THRESHOLD = PGProperty.PREPARE_THRESHOLD.getName();

    /**
     * This query finds itself among the prepared statements only under the name that the driver gave it. A pooler that
     * tracks prepared statements renames them.
     */
    private static final String FIND_ITSELF = "SELECT name FROM pg_prepared_statements WHERE starts_with(name, 'S_')"
            + " AND statement LIKE '%who keeps track of this%' /* who keeps track of this */";

    private final ConnectionConfig settings;

    public PoolerDetector(ConnectionConfig settings) {
        this.settings = settings;
    }

    /**
     * Turns off prepared statements if the connection goes through a pooler and the configuration doesn't set a
     * threshold.
     */
    public void adapt(Connection connection) throws SQLException {
        if (threshold().isEmpty() && isPooled(connection)) {
            connection.unwrap(PGConnection.class).setPrepareThreshold(0);
        }
    }

    /** Returns the driver's {@code prepareThreshold} if the URL or an option sets it. */
    private Optional<String> threshold() {
        Properties inUrl = PostgresDriver.parse(settings.url(), new Properties());
        return Optional.ofNullable(settings.driver().get(THRESHOLD))
                .or(() -> Optional.ofNullable(inUrl).map(properties -> properties.getProperty(THRESHOLD)));
    }

    /** Returns the option under which a problem with {@code prepareThreshold} is reported. */
    public String chosenBy(ConnectionOptionNames options) {
        return settings.driver().containsKey(THRESHOLD) ? options.driverPrefix() + THRESHOLD : DatabaseCheck.OF_SERVER;
    }

    /**
     * Returns a message if the configured {@code prepareThreshold} certainly can't work through this connection's
     * pooler. Must be called outside of a transaction, with auto-commit off.
     */
    public Optional<String> problem(Connection connection) throws SQLException {
        boolean prepares = threshold().filter(value -> !value.equals("0")).isPresent();
        return prepares && isPooled(connection) && sharesServers(connection) && isUntracked(connection)
                ? Optional.of(THRESHOLD + " above 0 doesn't work here: a pooler in transaction mode doesn't track"
                        + " prepared statements. Remove the setting, because the sink detects poolers itself, or have"
                        + " the pooler track them (PgBouncer 1.21 and newer with max_prepared_statements above 0)")
                : Optional.empty();
    }

    /**
     * Compares two process IDs. A pooler reports an invented ID when the connection is opened, while a query returns
     * the server's real ID.
     */
    public static boolean isPooled(Connection connection) throws SQLException {
        return backendPid(connection) != connection.unwrap(PGConnection.class).getBackendPID();
    }

    private static int backendPid(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SELECT pg_backend_pid()")) {
            rows.next();
            return rows.getInt(1);
        }
    }

    /**
     * Returns whether the pooler gave two transactions different server connections, or gave two clients the same
     * server connection.
     */
    private boolean sharesServers(Connection connection) throws SQLException {
        connection.rollback();
        int one = backendPid(connection);
        connection.rollback();
        int other = backendPid(connection);
        connection.rollback();
        if (one != other) {
            return true;
        }
        try (Connection another = ConnectionFactory.connect(settings)) {
            return backendPid(another) == other;
        }
    }

    /** Returns whether the pooler leaves prepared statements as they are, by preparing {@link #FIND_ITSELF}. */
    private static boolean isUntracked(Connection connection) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(FIND_ITSELF)) {
            statement.unwrap(PGStatement.class).setPrepareThreshold(1);
            Optional<String> name = Optional.empty();
            try (ResultSet rows = statement.executeQuery()) {
                if (rows.next()) {
                    name = Optional.of(rows.getString(1));
                }
            }
            if (name.isPresent()) {
                // Otherwise the next client that gets this server connection could not prepare a statement under this
                // name.
                Sql.run(connection, "DEALLOCATE \"" + name.get() + "\"");
            }
            return name.isPresent();
        } finally {
            connection.rollback();
        }
    }
}
