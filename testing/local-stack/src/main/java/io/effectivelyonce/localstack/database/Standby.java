package io.effectivelyonce.localstack.database;

import io.effectivelyonce.localstack.server.Folders;
import io.effectivelyonce.localstack.server.ServerFailedException;
import io.effectivelyonce.localstack.server.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;

/**
 * A read-only server that follows a primary by asynchronous replication. It has the primary's password, and the caller
 * closes it.
 */
public abstract class Standby implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    protected final DatabaseServer primary;
    private final DatabaseServer server;

    protected Standby(DatabaseServer primary, DatabaseServer server) {
        this.primary = primary;
        this.server = server;
    }

    /** The standby's own server, with its own port. */
    public final DatabaseServer server() {
        return server;
    }

    /**
     * Applies all that the primary has committed so far, and then stops receiving: a failover loses every later commit.
     */
    public abstract void fallBehind() throws SQLException;

    /** Makes the standby accept writes at its own port. The primary isn't touched. It can be repeated. */
    public abstract void promote() throws SQLException;

    /**
     * Kills the primary and promotes the standby, whose data are then served at the primary's port, as behind a
     * floating address.
     */
    public final void replacePrimary() throws SQLException, IOException {
        primary.kill();
        promote();
        server.stop();
        Folders.delete(primary.data());
        Files.move(server.data(), primary.data());
        primary.start();
    }

    /**
     * Runs a statement outside of the test's databases, and returns a column of its first row; empty text if there is
     * none.
     */
    protected static String ask(DatabaseServer on, String sql, int column) throws SQLException {
        try (Connection connection = on.connectToServer();
                Statement statement = connection.createStatement()) {
            if (!statement.execute(sql)) {
                return "";
            }
            ResultSet rows = statement.getResultSet();
            return rows.next() ? String.valueOf(rows.getString(column)) : "";
        }
    }

    protected final String ask(String sql) throws SQLException {
        return ask(server, sql, 1);
    }

    /** Waits until a query on the standby answers 1. */
    protected final void await(String query) {
        if (!Wait.until(LIMIT, () -> holds(query))) {
            throw new ServerFailedException(server + " never answered 1 to " + query, server.log());
        }
    }

    private boolean holds(String query) {
        try {
            return ask(query).equals("1");
        } catch (SQLException e) {
            throw new ServerFailedException(query + " failed", server.log(), e);
        }
    }

    /** Stops the standby and removes its data, so that its name can be used again. */
    @Override
    public final void close() throws IOException {
        server.kill();
        Folders.delete(server.folder());
    }
}
