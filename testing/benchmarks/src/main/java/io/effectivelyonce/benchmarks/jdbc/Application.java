package io.effectivelyonce.benchmarks.jdbc;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import org.postgresql.PGConnection;

/** A shop whose transactions each update two articles. */
final class Application implements AutoCloseable {
    static final String TABLE = "articles";

    private static final int CLIENTS = 4;
    private static final long MILLIS_BETWEEN_UPDATES = 2;
    private static final String DEADLOCK = "40P01";

    private final ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
    private final List<Future<?>> clients = new ArrayList<>();
    private final AtomicLong commits = new AtomicLong();
    private final AtomicLong deadlocks = new AtomicLong();

    private final Set<Integer> sessions = ConcurrentHashMap.newKeySet();
    private final Kind kind;

    /** How the application locks its two rows. */
    enum Kind {
        /** No application runs. */
        NONE,
        /** It locks the lower id first, so its transactions don't deadlock with each other. */
        SORTED,
        /**
         * It locks them in the order of its request, as most applications do, and now and then deadlocks with itself.
         */
        ANY_ORDER
    }

    private Application(Kind kind) {
        this.kind = kind;
    }

    static Application start(BenchmarkEnvironment environment, Kind kind) {
        Application application = new Application(kind);
        for (int client = 0; kind != Kind.NONE && client < CLIENTS; client++) {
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

    /** The process ids of the application's sessions on the server. */
    Set<Integer> sessions() {
        return sessions;
    }

    private void runClient(BenchmarkEnvironment environment, Random random) throws SQLException, InterruptedException {
        try (Connection connection = environment.connection();
                PreparedStatement update =
                        connection.prepareStatement("update " + TABLE + " set sold = sold + 1 where id = ?")) {
            sessions.add(connection.unwrap(PGConnection.class).getBackendPID());
            connection.setAutoCommit(false);
            while (!threads.isShutdown()) {
                sell(connection, update, random.nextInt(StockEvents.ARTICLES), random.nextInt(StockEvents.ARTICLES));
            }
        }
    }

    private void sell(Connection connection, PreparedStatement update, int one, int other)
            throws SQLException, InterruptedException {
        try {
            update.setInt(1, kind == Kind.SORTED ? Math.min(one, other) : one);
            update.executeUpdate();
            Thread.sleep(MILLIS_BETWEEN_UPDATES);
            update.setInt(1, kind == Kind.SORTED ? Math.max(one, other) : other);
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
