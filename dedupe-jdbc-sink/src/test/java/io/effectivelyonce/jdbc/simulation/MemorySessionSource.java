package io.effectivelyonce.jdbc.simulation;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.dialect.SessionSource;
import io.effectivelyonce.jdbc.dialect.WriteSession;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;

/** Opens the sessions of one writer on the {@link MemoryDatabase}. */
final class MemorySessionSource implements SessionSource {
    /** A writer that fails to connect this often within a second hasn't paused. */
    private static final int TOO_OFTEN = 25;

    private final Life life;
    private final String name;
    private final SimulatedScheduler.Jvm jvm;
    private final JdbcSinkConfig config;
    private final Deque<Long> failures = new ArrayDeque<>();
    private MemoryDatabase.Client client;
    private boolean stopped;

    MemorySessionSource(Life life, String name, SimulatedScheduler.Jvm jvm, JdbcSinkConfig config) {
        this.life = life;
        this.name = name;
        this.jvm = jvm;
        this.config = config;
    }

    @Override
    public WriteSession open(boolean connectedBefore) throws DatabaseException {
        client = life.database.connect(name, jvm);
        try {
            if (stopped) {
                client.close();
            }
            client.send("connects", "", () -> null);
            client.rollback();
            return new MemorySession(client, life.table, life.scheduler, config);
        } catch (SQLException e) {
            failures.add(life.scheduler.now());
            if (failures.size() > TOO_OFTEN && life.scheduler.now() - failures.remove() < MemoryDatabase.SECOND) {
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
            life.scheduler.start(jvm, () -> {
                if (cancels) {
                    running.cancel();
                    life.scheduler.sleep(life.scheduler.random().nextLong(MemoryDatabase.SECOND / 100));
                }
                running.close();
            });
        }
    }
}
