package io.effectivelyonce.database;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.stream.Stream;

/** Opens connections to the database in addition to the one that writes. */
@FunctionalInterface
public interface ConnectionFactory {
    /**
     * The fetch size of all statements that write, whatever the URL says. With any other value the server would suspend a statement after
     * that number of rows, and would never process the others.
     */
    int ALL_ROWS = 0;

    /** How long a server has to report that it has ended a statement. */
    Duration REPLY = Duration.ofSeconds(30);

    /** A new connection, which the caller closes. */
    Connection open() throws SQLException;

    /**
     * Opens a connection with the driver itself, because {@link java.sql.DriverManager} doesn't find drivers in the class loaders of
     * plugins.
     */
    static Connection connect(ConnectionConfig config) throws SQLException {
        return config.database().connect(config);
    }

    /** Raises the socket timeout to the time that the server may work on a statement, unless the configuration sets the timeout. */
    static void waitFor(Connection connection, Duration statement, ConnectionConfig config) throws SQLException {
        boolean isDefault = Stream.of(config.driver(), config.database().propertiesIn(config.url()))
                .noneMatch(properties -> properties.containsKey("socketTimeout"));
        int millis = (int) Math.min(Integer.MAX_VALUE, statement.plus(REPLY).toMillis());
        if (isDefault && connection.getNetworkTimeout() < millis) {
            connection.setNetworkTimeout(Runnable::run, millis);
        }
    }

    /** A connection that also works through a pooler. */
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
