package io.effectivelyonce.localstack;

import io.effectivelyonce.localstack.postgres.PostgresServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A PostgreSQL server for the tests of one class, with a new database for each test. Starting a server takes longer
 * than most tests, so the next class gets the same server if that can be reset.
 */
public final class PostgresExtension extends DatabaseExtension {
    private static final Queue<TemporaryStack> IDLE = new ConcurrentLinkedQueue<>();

    static {
        Runtime.getRuntime()
                .addShutdownHook(new Thread(() -> IDLE.forEach(TemporaryStack::close), "idle-postgres-end"));
    }

    /** Each database is empty at first. */
    public PostgresExtension() {
        this("");
    }

    /** Each database contains at first what these statements create. */
    public PostgresExtension(String tables) {
        super(tables);
    }

    @Override
    public PostgresExtension start() {
        super.start();
        return this;
    }

    @Override
    LocalStackBuilder addServer(LocalStackBuilder builder) {
        // The tests of whole pipelines keep the defaults of these settings.
        return builder.postgres(settings -> settings
                // Each provoked deadlock would take a second. The sink's lock timeout is the same with both values.
                .set("deadlock_timeout", "200ms")
                // A vacuum would change plans and statistics at a random moment.
                .set("autovacuum", "off")
                // Each checkpoint, and each table or database that is dropped, visits all buffers.
                .set("shared_buffers", "32MB")
                // These three cost time, and protect only against a crash of the machine, which no test causes.
                .set("fsync", "off")
                .set("full_page_writes", "off")
                .set("wal_init_zero", "off"));
    }

    /** The server's log then has only what this test causes. */
    @Override
    public void beforeEach(ExtensionContext context) {
        super.beforeEach(context);
        server().clearLog();
    }

    @Override
    TemporaryStack acquire() {
        return Objects.requireNonNullElseGet(IDLE.poll(), super::acquire);
    }

    @Override
    void release(TemporaryStack used) {
        if (server().isRunning() && !hasHadStandby(used) && server().reset()) {
            IDLE.add(used);
        } else {
            super.release(used);
        }
    }

    /**
     * A standby may leave its folder beside those of the server and the logs, where the next one of that name needs it.
     */
    private static boolean hasHadStandby(TemporaryStack used) {
        try (Stream<Path> folders = Files.list(used.folder())) {
            return folders.count() > 2;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Makes the server log the statements of sessions that connect to the test's database from now on. It always logs
     * errors.
     */
    public void logStatements() {
        run("ALTER DATABASE " + name() + " SET log_statement = 'all'");
    }

    @Override
    public PostgresServer server() {
        return stack().postgres();
    }

    /** The server's data folder. */
    public Path data() {
        return Path.of(rows("SHOW data_directory").get(0));
    }

    @Override
    public List<String> blockedBackends() {
        return rows("SELECT pid FROM pg_stat_activity"
                + " WHERE datname = current_database() AND wait_event_type = 'Lock'");
    }
}
