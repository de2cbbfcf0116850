package io.effectivelyonce.endtoend.manual;

import static org.awaitility.Awaitility.await;

import io.effectivelyonce.localstack.postgres.PostgresServer;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** The application of {@code examples/bakery}, which keeps placing orders, and its database. */
final class Bakery implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(3);

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final Connection connection;
    private String order = "call place_order()";
    private boolean paused;
    private SQLException failure;

    @SuppressWarnings("FutureReturnValueIgnored") // close() reports an order that has failed.
    Bakery(PostgresServer server) throws SQLException {
        connection = DriverManager.getConnection(
                "jdbc:postgresql://%s:%s/bakery".formatted(server.host(), server.port()),
                server.user(),
                server.password());
        timer.scheduleWithFixedDelay(this::placeOrder, 0, 250, TimeUnit.MILLISECONDS);
    }

    private synchronized void placeOrder() {
        try {
            if (!paused) {
                run(order);
            }
        } catch (SQLException e) {
            failure = e;
        }
    }

    /** From now on, each event has the fields of this JSON object beside those that never change. */
    synchronized void deploy(String fields) {
        order = "call place_order('" + fields + "')";
    }

    synchronized void pause() {
        paused = true;
    }

    synchronized void resume() {
        paused = false;
    }

    synchronized void run(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** Returns the first column of each row. */
    synchronized List<String> query(String sql) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            List<String> values = new ArrayList<>();
            while (rows.next()) {
                values.add(rows.getString(1));
            }
            return values;
        }
    }

    /** Waits for a row, also if a sink has yet to create its table. */
    void awaitRow(String tableAndCondition) {
        await(tableAndCondition)
                .atMost(LIMIT)
                .ignoreExceptionsInstanceOf(SQLException.class)
                .until(() -> !query("select 1 from " + tableAndCondition).isEmpty());
    }

    @Override
    public synchronized void close() throws SQLException {
        pause();
        timer.shutdown();
        connection.close();
        if (failure != null) {
            throw failure;
        }
    }
}
