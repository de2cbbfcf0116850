package io.effectivelyonce.localstack;

import io.effectivelyonce.localstack.database.Database;
import io.effectivelyonce.localstack.database.DatabaseServer;
import io.effectivelyonce.localstack.server.Folders;
import io.effectivelyonce.localstack.server.Wait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A database server for the tests of one class, with a new database for each test. In a static field with {@code @RegisterExtension} it
 * needs no setup; tests of other test engines call {@link #start}, {@link #newDatabase} and {@link #close}.
 */
public abstract class DatabaseExtension
        implements BeforeAllCallback, BeforeEachCallback, AfterAllCallback, AutoCloseable {
    private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(60);

    private final String tables;
    private Path folder;
    private LocalStack stack;
    private Database database;
    private int databases;

    DatabaseExtension(String tables) {
        this.tables = tables;
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        start();
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        newDatabase();
    }

    @Override
    public void afterAll(ExtensionContext context) {
        close();
    }

    public DatabaseExtension start() {
        try {
            folder = Files.createTempDirectory("database-extension");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        stack = addServer(LocalStack.in(folder)).start();
        return this;
    }

    /** Creates a new database, which all methods use from now on. */
    public void newDatabase() {
        disconnect();
        databases++;
        database = server().database("test" + databases);
        if (!tables.isEmpty()) {
            run(tables);
        }
    }

    abstract LocalStackBuilder addServer(LocalStackBuilder builder);

    public abstract DatabaseServer server();

    final LocalStack stack() {
        return stack;
    }

    /** The JDBC URL of the test's database. */
    public String url() {
        return database.jdbcUrl();
    }

    /** The name of the test's database. */
    public String name() {
        return database.name();
    }

    public Connection connection() throws SQLException {
        return database.connection();
    }

    public void run(String sql) {
        try {
            database.run(sql);
        } catch (SQLException e) {
            throw new IllegalStateException(sql, e);
        }
    }

    /** The rows of a query, with a space between columns. */
    public List<String> rows(String sql) {
        try {
            return database.rows(sql);
        } catch (SQLException e) {
            throw new IllegalStateException(sql, e);
        }
    }

    public long count(String table) {
        return Long.parseLong(rows("SELECT count(*) FROM " + table).get(0));
    }

    /** The ids of the sessions that wait for a lock in the test's database. */
    public abstract List<String> blockedBackends();

    /** Waits until one session waits for a lock, and returns its id. */
    public String awaitBlockedBackend() {
        if (!Wait.until(LOCK_TIMEOUT, () -> blockedBackends().size() == 1)) {
            throw new AssertionError("waiting for a lock: " + blockedBackends());
        }
        return blockedBackends().get(0);
    }

    private void disconnect() {
        try {
            if (database != null) {
                database.disconnect();
            }
        } catch (SQLException e) {
            // the connection is no longer needed
        }
    }

    @Override
    public void close() {
        disconnect();
        if (stack != null) {
            stack.close();
        }
        try {
            Folders.delete(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
