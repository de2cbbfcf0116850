package io.effectivelyonce.jdbc.postgres.statement;

import static io.effectivelyonce.sink.testing.Waiting.await;

import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.localstack.server.Signal;
import java.util.List;

/**
 * Freezes the process that writes the log of a test's server in the background, so that only a commit that waits for it
 * is durable.
 */
final class WalWriter implements AutoCloseable {
    private static final String PID = "SELECT pid FROM pg_stat_activity WHERE backend_type = 'walwriter'";

    private final PostgresExtension postgres;
    private final long pid;

    WalWriter(PostgresExtension postgres) {
        this.postgres = postgres;
        this.pid = Long.parseLong(postgres.rows(PID).get(0));
        // it must not hold a lock when it is frozen
        await().until(() -> {
            Signal.CONT.send(List.of(pid));
            Signal.STOP.send(List.of(pid));
            return postgres.count("pg_stat_activity WHERE wait_event = 'WalWriterMain' AND pid = " + pid) == 1;
        });
    }

    /** Kills it. The server then ends all sessions, and recovers from what is in the log's files. */
    @Override
    public void close() {
        Signal.KILL.send(List.of(pid));
        await().ignoreExceptions().until(() -> Long.parseLong(postgres.rows(PID).get(0)) != pid);
    }
}
