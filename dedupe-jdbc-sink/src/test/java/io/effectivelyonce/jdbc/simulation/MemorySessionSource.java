package io.effectivelyonce.jdbc.simulation;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.dialect.SessionSource;
import io.effectivelyonce.jdbc.dialect.WriteSession;
import io.effectivelyonce.sink.simulation.SimulatedScheduler;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;

/** Opens the sessions of one writer on the {@link MemoryDatabase}. */
final class MemorySessionSource implements SessionSource {
    /** A writer that fails to connect this often within a second hasn't paused. */
    private static final int TOO_OFTEN = 25;

    private final Run run;
    private final String name;
    private final SimulatedScheduler.Jvm jvm;
    private final JdbcSinkConfig config;
    private final Deque<Long> failures = new ArrayDeque<>();
    private MemoryDatabase.Client client;
    private boolean stopped;

    MemorySessionSource(Run run, String name, SimulatedScheduler.Jvm jvm, JdbcSinkConfig config) {
        this.run = run;
        this.name = name;
        this.jvm = jvm;
        this.config = config;
    }

    @Override
    public WriteSession open(boolean connectedBefore) throws DatabaseException {
        client = run.database.connect(name, jvm);
        try {
            if (stopped) {
                client.close();
            }
            client.send("connects", "", () -> null);
            client.rollback();
            return new MemorySession(client, run.table, run.scheduler, config);
        } catch (SQLException e) {
            failures.add(run.scheduler.now());
            if (failures.size() > TOO_OFTEN && run.scheduler.now() - failures.remove() < MemoryDatabase.SECOND) {
                throw new AssertionError(name + " tries to connect again and again without a pause");
            }
            throw SqlStateClassifier.beforeAnyRecord(DatabaseKind.POSTGRES, "connecting to the database", e);
        }
    }

    @Override
    public void cancelStatement() {
        inBackground(true);
    }

    @Override
    public void stop(boolean finishStatement) {
        stopped = true;
        inBackground(!finishStatement);
    }

    private void inBackground(boolean cancels) {
        MemoryDatabase.Client running = client;
        if (running != null) {
            run.scheduler.start(jvm, () -> {
                if (cancels) {
                    running.cancel();
                    run.scheduler.sleep(run.scheduler.random().nextLong(MemoryDatabase.SECOND / 100));
                }
                running.close();
            });
        }
    }
}
