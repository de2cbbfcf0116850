package io.effectivelyonce.database;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.stream.Stream;

/** Opens new connections to a database. The static methods do so for a given configuration. */
@FunctionalInterface
public interface ConnectionFactory {
    /**
     * The JDBC fetch size for all statements that write, whatever the URL says. With any other value the server would
     * suspend a statement after that number of rows, and would never process the remaining rows.
     */
    int ALL_ROWS = 0;

    /** How long the driver waits for a response after the server's statement timeout has expired. */
    Duration REPLY = Duration.ofSeconds(30);

    /** Returns a new connection, which the caller closes. */
    Connection open() throws SQLException;

    /**
     * Opens a connection with the driver itself, because {@link java.sql.DriverManager} doesn't find drivers in the
     * class loaders of plugins.
     */
    static Connection connect(ConnectionConfig config) throws SQLException {
        return config.database().connect(config);
    }

    /**
     * Raises the socket timeout to the time that the server may work on a statement, unless the configuration sets the
     * timeout.
     */
    static void waitFor(Connection connection, Duration statement, ConnectionConfig config) throws SQLException {
        boolean isDefault = Stream.of(config.driver(), config.database().propertiesIn(config.url()))
                .noneMatch(properties -> properties.containsKey("socketTimeout"));
        int millis = (int) Math.min(Integer.MAX_VALUE, statement.plus(REPLY).toMillis());
        if (isDefault && connection.getNetworkTimeout() < millis) {
            connection.setNetworkTimeout(Runnable::run, millis);
        }
    }

    /** Opens a connection, and adapts it if it goes through a connection pooler such as PgBouncer. */
    static Connection connectThroughPooler(ConnectionConfig config) throws SQLException {
        Connection connection = connect(config);
        try {
            config.database().adaptToPooler(connection, config);
            return connection;
        } catch (SQLException | RuntimeException e) {
            try (connection) {
                throw e;
            }
        }
    }
}
