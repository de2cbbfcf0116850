package io.effectivelyonce.benchmarks.jdbc;

import io.effectivelyonce.benchmarks.Build;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.LocalStackBuilder;
import io.effectivelyonce.localstack.database.Database;
import io.effectivelyonce.localstack.database.DatabaseServer;
import io.effectivelyonce.localstack.proxy.TcpProxy;
import io.effectivelyonce.localstack.server.ProcessorTime;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The servers that all candidates share, and the tables, which are empty for each candidate. */
final class BenchmarkEnvironment implements AutoCloseable {
    private final TargetDatabase target;
    private final LocalStack stack;
    private final Database database;
    /** Kept open, because the server needs as long for a new connection as for writing a thousand events. */
    private final Connection own;

    private final Map<Integer, TcpProxy> proxies = new HashMap<>();

    private BenchmarkWorkers workers;

    private BenchmarkEnvironment(TargetDatabase target, BenchmarkWorkers workers) throws SQLException {
        this.target = target;
        this.stack = workers.stack();
        this.workers = workers;
        this.database = server().database("bench");
        this.own = database.connection();
    }

    /**
     * @param oneWorker and {@code recording} as in {@link BenchmarkWorkers}
     * @param severalTasks whether a candidate has several tasks. A new consumer group then waits for its members,
     *     because the first task would otherwise start with all partitions.
     */
    static BenchmarkEnvironment start(
            TargetDatabase target,
            List<Build> builds,
            Path folder,
            boolean oneWorker,
            boolean severalTasks,
            Optional<Path> recording)
            throws SQLException, IOException {
        LocalStackBuilder plan = target.addTo(LocalStack.in(folder))
                .kafka(kafka -> kafka.jvm("-Xmx1g").set("group.initial.rebalance.delay.ms", severalTasks ? 500 : 0));
        BenchmarkWorkers.plan(plan, builds, recording);
        LocalStack stack = plan.start();
        try {
            BenchmarkEnvironment environment =
                    new BenchmarkEnvironment(target, new BenchmarkWorkers(stack, builds.get(0), oneWorker));
            for (String statement : target.tables()) {
                environment.execute(statement);
            }
            return environment;
        } catch (SQLException | RuntimeException e) {
            stack.close();
            throw e;
        }
    }

    LocalStack stack() {
        return stack;
    }

    DatabaseServer server() {
        return target.server(stack);
    }

    /** The URL of the database with this round-trip time. */
    String jdbcUrl(int roundTripMillis) throws IOException {
        if (roundTripMillis == 0) {
            return target.jdbcUrl(server().port(), database.name());
        }
        TcpProxy proxy = proxies.computeIfAbsent(
                roundTripMillis,
                millis -> new TcpProxy(server().port())
                        .delay(Duration.ofMillis(millis).dividedBy(2)));
        return target.jdbcUrl(proxy.port(), database.name());
    }

    /** The processor time of the database server so far, in seconds. */
    double serversTime() {
        return ProcessorTime.of(server().pid());
    }

    BenchmarkWorkers workers() {
        return workers;
    }

    /** Runs the following connectors on the workers of this build. */
    void use(Build build) {
        workers = new BenchmarkWorkers(stack, build, workers.one());
    }

    Connection connection() throws SQLException {
        return database.connection();
    }

    Connection connection(int roundTripMillis) throws SQLException, IOException {
        return DriverManager.getConnection(jdbcUrl(roundTripMillis), server().user(), server().password());
    }

    void execute(String sql) throws SQLException {
        try (Statement statement = own.createStatement()) {
            statement.execute(sql);
        }
    }

    void clear() throws SQLException {
        for (String statement : target.clearing()) {
            execute(statement);
        }
        flush();
    }

    void insertOldOrders(String table, List<String> ids) throws SQLException {
        for (String statement : target.oldOrders(table, ids)) {
            execute(statement);
        }
    }

    void createCheckedOrders(String table, String condition) throws SQLException {
        execute("drop table if exists " + table);
        for (String statement : target.checkedOrders(table, condition)) {
            execute(statement);
        }
    }

    void flush() throws SQLException {
        execute(target.flushing());
    }

    long growth() throws SQLException {
        return number(target.growthQuery());
    }

    long number(String query) throws SQLException {
        try (Statement statement = own.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            rows.next();
            return rows.getLong(1);
        }
    }

    /**
     * Rows per second between the first and the last commit that wrote to the table, so that the start of a connector
     * and its last poll don't count. The rows of the first commit were written before this time, and don't count
     * either.
     */
    double ratePerSecond(String table) throws SQLException {
        String query = target.rateQuery(table);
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
