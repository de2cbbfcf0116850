package io.effectivelyonce.benchmarks.jdbc;

import io.effectivelyonce.localstack.Database;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.LocalStackBuilder;
import io.effectivelyonce.localstack.ProcessorTime;
import io.effectivelyonce.localstack.TcpProxy;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The servers that all candidates share, and the tables, which are empty for each candidate. */
final class BenchmarkEnvironment implements AutoCloseable {
    private static final String TABLES = """
            create table orders (
                id        uuid primary key,
                customer  bigint not null,
                status    text not null,
                total     numeric(12, 2) not null,
                placed_at timestamptz not null,
                lines     jsonb not null
            );
            create table orders_versioned (like orders including all, version bigint not null);
            create table stock (sku text primary key, reserved bigint not null) with (fillfactor = 50);
            create table processed_events (
                consumer     text        not null,
                event_id     uuid        not null,
                processed_at timestamptz not null default now(),
                primary key (event_id, consumer)
            )""";

    private final LocalStack stack;
    private final Database database;
    /** Kept open, because the server needs as long for a new connection as for writing a thousand events. */
    private final Connection own;

    private final Map<Integer, TcpProxy> proxies = new HashMap<>();

    private BenchmarkEnvironment(LocalStack stack) throws SQLException {
        this.stack = stack;
        this.database = stack.postgres().database("bench");
        this.own = database.connection();
    }

    /**
     * @param oneWorker and {@code recording} as in {@link BenchmarkWorkers#plan}
     */
    static BenchmarkEnvironment start(Path root, Path folder, boolean oneWorker, Optional<Path> recording)
            throws SQLException, IOException {
        LocalStackBuilder plan = LocalStack.in(folder)
                // commit timestamps show to the microsecond when each row became visible; commits remain durable
                .postgres(postgres -> postgres.set("track_commit_timestamp", "on")
                        .set("shared_buffers", "512MB")
                        .set("max_wal_size", "4GB"))
                // as in production, a group waits for its members; otherwise the first task would start with all
                // partitions
                .kafka(kafka -> kafka.jvm("-Xmx1g").set("group.initial.rebalance.delay.ms", 1000));
        BenchmarkWorkers.plan(plan, root, oneWorker, recording);
        LocalStack stack = plan.start();
        try {
            BenchmarkEnvironment environment = new BenchmarkEnvironment(stack);
            environment.execute(TABLES);
            return environment;
        } catch (SQLException | RuntimeException e) {
            stack.close();
            throw e;
        }
    }

    LocalStack stack() {
        return stack;
    }

    /** The URL of the database with this round-trip time. */
    String jdbcUrl(int roundTripMillis) throws IOException {
        if (roundTripMillis == 0) {
            return database.jdbcUrl();
        }
        TcpProxy proxy = proxies.computeIfAbsent(
                roundTripMillis,
                millis -> new TcpProxy(stack.postgres().port())
                        .delay(Duration.ofMillis(millis).dividedBy(2)));
        return "jdbc:postgresql://127.0.0.1:" + proxy.port() + "/" + database.name();
    }

    /** The processor time of the database server so far, in seconds. */
    double serversTime() {
        return ProcessorTime.of(stack.postgres().pid());
    }

    BenchmarkWorkers workers() {
        return new BenchmarkWorkers(stack);
    }

    Connection connection() throws SQLException {
        return database.connection();
    }

    Connection connection(int roundTripMillis) throws SQLException, IOException {
        return DriverManager.getConnection(
                jdbcUrl(roundTripMillis),
                stack.postgres().user(),
                stack.postgres().password());
    }

    void execute(String sql) throws SQLException {
        try (Statement statement = own.createStatement()) {
            statement.execute(sql);
        }
    }

    /** Empties the tables, and runs a checkpoint so that no earlier writes remain. */
    void clear() throws SQLException {
        execute("truncate orders, orders_versioned, stock, processed_events");
        execute("drop table if exists offset_claims");
        execute("checkpoint");
    }

    long number(String query) throws SQLException {
        try (Statement statement = own.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            rows.next();
            return rows.getLong(1);
        }
    }

    /**
     * Rows per second between the first and the last commit that wrote to the table, so that the start of a connector and its last poll
     * don't count. The rows of the first commit were written before this time, and don't count either.
     */
    double ratePerSecond(String table) throws SQLException {
        String query = """
                with commits as (select pg_xact_commit_timestamp(xmin) as at, count(*) as n from %s group by 1)
                select sum(n) filter (where at > (select min(at) from commits)) / extract(epoch from max(at) - min(at)) from commits""".formatted(table);
        try (Statement statement = own.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            rows.next();
            return rows.getDouble(1);
        }
    }

    @Override
    public void close() throws SQLException, IOException {
        own.close();
        stack.close();
        proxies.values().forEach(TcpProxy::close);
    }
}
