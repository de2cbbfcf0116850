package io.effectivelyonce.benchmarks.jdbc;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A shop whose transactions each update two articles. They lock the lower id first, so they deadlock neither with each
 * other nor with a transaction that changes one row.
 */
final class Application implements AutoCloseable {
    static final String TABLE = "articles";

    private static final int CLIENTS = 4;
    private static final long MILLIS_BETWEEN_UPDATES = 2;
    private static final String DEADLOCK = "40P01";

    private final ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
    private final List<Future<?>> clients = new ArrayList<>();
    private final AtomicLong commits = new AtomicLong();
    private final AtomicLong deadlocks = new AtomicLong();

    private Application() {}

    static Application start(BenchmarkEnvironment environment) {
        Application application = new Application();
        for (int client = 0; client < CLIENTS; client++) {
            Random random = new Random(client);
            application.clients.add(application.threads.submit(() -> {
                application.runClient(environment, random);
                return null;
            }));
        }
        return application;
    }

    long commits() {
        return commits.get();
    }

    /** The number of the application's transactions that the server has ended because of a deadlock. */
    long deadlocks() {
        return deadlocks.get();
    }

    private void runClient(BenchmarkEnvironment environment, Random random) throws SQLException, InterruptedException {
        try (Connection connection = environment.connection();
                PreparedStatement update =
                        connection.prepareStatement("update " + TABLE + " set sold = sold + 1 where id = ?")) {
            connection.setAutoCommit(false);
            while (!threads.isShutdown()) {
                sell(connection, update, random.nextInt(StockEvents.ARTICLES), random.nextInt(StockEvents.ARTICLES));
            }
        }
    }

    private void sell(Connection connection, PreparedStatement update, int one, int other)
            throws SQLException, InterruptedException {
        try {
            update.setInt(1, Math.min(one, other));
            update.executeUpdate();
            Thread.sleep(MILLIS_BETWEEN_UPDATES);
            update.setInt(1, Math.max(one, other));
            update.executeUpdate();
            connection.commit();
            commits.incrementAndGet();
        } catch (SQLException e) {
            if (!DEADLOCK.equals(e.getSQLState())) {
                throw e;
            }
            connection.rollback();
            deadlocks.incrementAndGet();
        }
    }

    /** Lets the clients finish their transactions, and throws if one of them has failed. */
    @Override
    public void close() throws ExecutionException, InterruptedException {
        threads.shutdown();
        for (Future<?> client : clients) {
            client.get();
        }
    }
}
