package io.effectivelyonce.localstack;

import io.effectivelyonce.localstack.database.Database;
import io.effectivelyonce.localstack.database.DatabaseServer;
import io.effectivelyonce.localstack.server.Wait;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A database server for the tests of one class and its nested classes, with a new database for each test. In a static
 * field with {@code @RegisterExtension} it needs no setup; tests of other test engines call {@link #start},
 * {@link #newDatabase} and {@link #close}.
 */
public abstract class DatabaseExtension
        implements BeforeAllCallback, BeforeEachCallback, AfterAllCallback, AutoCloseable {
    private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(60);

    /**
     * The previous database is kept too, because its sessions may still be ending, and dropping it would wait for them.
     */
    private static final int DATABASES_KEPT = 2;

    private final String tables;
    private final Deque<String> names = new ArrayDeque<>();
    private TemporaryStack stack;
    private Database database;
    private int openClasses;

    DatabaseExtension(String tables) {
        this.tables = tables;
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        // JUnit also calls this for each nested class, which uses the server of the enclosing class.
        if (openClasses++ == 0) {
            start();
        }
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        newDatabase();
    }

    @Override
    public void afterAll(ExtensionContext context) {
        if (--openClasses == 0) {
            close();
        }
    }

    public DatabaseExtension start() {
        stack = acquire();
        return this;
    }

    /** Returns a running server without the data of other tests. */
    TemporaryStack acquire() {
        return TemporaryStack.start(this::addServer);
    }

    /** Disposes of a server that this extension no longer needs. */
    void release(TemporaryStack used) {
        used.close();
    }

    /**
     * Creates a new database, which all methods use from now on. Older ones are dropped, before the system has written
     * their files to the disk and before they slow down the server's catalog.
     */
    public void newDatabase() {
        disconnect();
        if (names.size() == DATABASES_KEPT) {
            server().drop(names.remove());
        }
        database = server().database("test" + stack.databases().incrementAndGet());
        names.add(database.name());
        if (!tables.isEmpty()) {
            run(tables);
        }
    }

    abstract LocalStackBuilder addServer(LocalStackBuilder builder);

    public abstract DatabaseServer server();

    final LocalStack stack() {
        return stack.servers();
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
        // The wait may be over by the time of another query, so the last answer is kept.
        List<String> blocked = new ArrayList<>();
        boolean found = Wait.until(LOCK_TIMEOUT, () -> {
            blocked.clear();
            blocked.addAll(blockedBackends());
            return blocked.size() == 1;
        });
        if (!found) {
            throw new AssertionError("waiting for a lock: " + blocked);
        }
        return blocked.get(0);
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
        names.clear();
        if (stack != null) {
            release(stack);
            stack = null;
        }
    }
}
