package io.effectivelyonce.localstack.database;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** One database of a {@link DatabaseServer}. */
public final class Database {
    /** A broken connection fails at once, so the limit only has to exceed the response time of a slow server. */
    private static final int ALIVE_SECONDS = 60;

    private final DatabaseServer server;
    private final String name;

    /**
     * Reused for all statements, because a new connection costs the server more than most statements do, and tests run
     * many.
     */
    private Connection kept;

    Database(DatabaseServer server, String name) {
        this.server = server;
        this.name = name;
    }

    /** The database's name. */
    public String name() {
        return name;
    }

    /** The JDBC URL, without user and password. */
    public String jdbcUrl() {
        return server.jdbcUrl(server.port(), name);
    }

    /** Opens a connection as the superuser; the caller closes it. */
    public Connection connection() throws SQLException {
        return server.connect(name);
    }

    /** Runs statements, each in a transaction of its own, on a connection that stays open for the next ones. */
    public synchronized void run(String... statements) throws SQLException {
        try (Statement statement = kept().createStatement()) {
            for (String each : statements) {
                statement.execute(each);
            }
        } catch (SQLException e) {
            // the connection may be in a failed transaction
            disconnect();
            throw e;
        }
    }

    /** The rows of a query, with a space between columns. Uses the same connection. */
    public synchronized List<String> rows(String query) throws SQLException {
        try (Statement statement = kept().createStatement();
                ResultSet resultSet = statement.executeQuery(query)) {
            int columns = resultSet.getMetaData().getColumnCount();
            List<String> rows = new ArrayList<>();
            while (resultSet.next()) {
                List<String> values = new ArrayList<>();
                for (int column = 1; column <= columns; column++) {
                    values.add(resultSet.getString(column));
                }
                rows.add(String.join(" ", values));
            }
            return rows;
        }
    }

    /**
     * Closes the connection of {@link #run} and {@link #rows}, for callers that need the database without other
     * connections.
     */
    public synchronized void disconnect() throws SQLException {
        if (kept != null) {
            kept.close();
            kept = null;
        }
    }

    private Connection kept() throws SQLException {
        if (kept == null || !kept.isValid(ALIVE_SECONDS)) {
            disconnect();
            kept = connection();
        }
        return kept;
    }
}
