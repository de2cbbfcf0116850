package io.effectivelyonce.jdbc.guarantees.crashes;

import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.jdbc.guarantees.support.ServerUnderTest;
import io.effectivelyonce.jdbc.guarantees.support.SuitePart;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.jdbc.statement.OptimisticWrites;
import io.effectivelyonce.localstack.proxy.CrashPointProxy;
import io.effectivelyonce.localstack.proxy.TcpProxy;
import io.effectivelyonce.reporting.Cases;
import io.effectivelyonce.sink.testing.DeadLetter;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The sink dies between any two calls to the database: before and after it claims, writes and commits. Another one
 * continues from the committed offset, and then receives everything again, as if no offset had been committed. In the
 * end, the tables contain the same as after a run without crashes, at every point and for every kind of statement.
 *
 * <p>Each run has its own partition, ids and rows, so that all of them share a database and several run in parallel. CI
 * tries a sample of the points, which is largest for the usual statements on PostgreSQL.
 */
@Tag("compatibility")
public abstract class AbstractCrashPointsIT extends SuitePart {
    /** After the last message. */
    private static final int NEVER = Integer.MAX_VALUE;

    private static final int SAMPLED_POINTS = 3;
    private static final int THREADS = Cases.count(3, 6);
    private static final int MAX_RUNS = 1_000;
    private static final int HOPELESS = 5_000;
    private static final String TABLES = """
            CREATE TABLE payments (run int NOT NULL, amount int NOT NULL, CONSTRAINT affordable CHECK (amount < 1000));
            CREATE TABLE accounts (run int PRIMARY KEY, balance bigint NOT NULL, trail text NOT NULL);
            CREATE TABLE stock (run int, sku varchar(9), pieces bigint NOT NULL, PRIMARY KEY (run, sku));
            CREATE TABLE orders (id int PRIMARY KEY, amount int CHECK (amount < 1000), version bigint, deleted boolean DEFAULT false);
            CREATE TABLE seen (id int PRIMARY KEY, amount int);
            INSERT INTO accounts VALUES""";

    private static final AtomicInteger RUNS = new AtomicInteger();

    private final ExecutorService threads = Executors.newFixedThreadPool(THREADS);
    private final ExecutorService clearing = Executors.newCachedThreadPool();

    protected AbstractCrashPointsIT(ServerUnderTest server) {
        super(server);
    }

    @BeforeEach
    void tables() {
        RUNS.set(0);
        db.run("DROP TABLE payments, accounts; " + TABLES
                + IntStream.range(0, MAX_RUNS)
                        .mapToObj(run -> "(" + run + ", 0, '')")
                        .collect(Collectors.joining(",")));
    }

    @AfterEach
    void stop() throws InterruptedException {
        threads.shutdownNow();
        clearing.shutdown();
        assertThat(clearing.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
    }

    /** The points begin with the first transaction, because earlier messages write nothing. */
    private CrashPointProxy crashingAt(int point, int serverPort) {
        String beginning = server.pick("SET TRANSACTION", "(topic, `partition`) IN");
        return new CrashPointProxy(serverPort, beginning, new DistinctCrashPoints(), point);
    }

    /**
     * A kind of statement or row that the sink handles in its own way, with its events in two batches. Of the usual
     * six, the third one can't be applied, and the fifth is a duplicate of the second.
     */
    public interface Kind {
        default int events() {
            return 6;
        }

        default int claims() {
            return 4;
        }

        default Set<Long> rejected() {
            return Set.of(2L);
        }

        default UUID id(int run, int n) {
            return SinkRecords.id(run * 10_000 + (n == 4 ? 1 : n));
        }

        /** Patterns for what a run without a crash sends, which show that it takes the way that is meant. */
        default List<String> sends() {
            return List.of();
        }

        JdbcSinkProperties setup(ServerUnderTest server);

        SinkRecord event(int run, int n);

        /** The queries for the result of a run. They return the same for equal runs. */
        List<String> questions(int run);

        default SinkTaskHarness start(ServerUnderTest server, int port) {
            return setup(server)
                    .set("connection.url", server.url(port))
                    .set("connection.socketTimeout", server.pick("5", "15000"))
                    .set("batch.size", Integer.toString(events() / 2))
                    .start();
        }
    }

    /** Several statements, with their order, which is empty for the default, and the number of writers. */
    private record Statements(String statements, String order, int writers) implements Kind {
        @Override
        public JdbcSinkProperties setup(ServerUnderTest server) {
            JdbcSinkProperties setup = server.payments()
                    .set("writers", Integer.toString(writers))
                    .set("statements", statements)
                    .set("statements.payment.sql", "INSERT INTO payments VALUES (:run, :amount)");
            if (!order.isEmpty()) {
                setup.set("batch.order", order);
            }
            setup.without("statements.balance.sql").without("statements.balance.when.in");
            if (statements.contains("balance")) {
                setup.set("statements.balance.when.in", "Paid")
                        .set(
                                "statements.balance.sql",
                                "UPDATE accounts SET balance = balance + :amount, trail = concat(trail, cast(:amount as decimal), ' ')"
                                        + " WHERE run = :run");
            }
            if (statements.contains("stock")) {
                setup.set("statements.stock.when.in", "Paid")
                        .set("statements.stock.for.each", "value.lines")
                        .set(
                                "statements.stock.sql",
                                "INSERT INTO stock VALUES (:run, :item.sku, :item.pieces) "
                                        + server.pick(
                                                "ON CONFLICT (run, sku) DO UPDATE SET pieces = stock.pieces + excluded.pieces",
                                                "ON DUPLICATE KEY UPDATE pieces = pieces + VALUES(pieces)"));
            }
            return setup;
        }

        @Override
        public SinkRecord event(int run, int n) {
            int number = n == 4 ? 1 : n;
            SinkRecord event = SinkRecords.event(
                    n,
                    id(run, n),
                    "Paid",
                    Map.of(
                            "run",
                            run,
                            "amount",
                            n == 2 ? HOPELESS : number + 1,
                            "lines",
                            List.of(
                                    Map.of("sku", "lamp", "pieces", number),
                                    Map.of("sku", "bulb", "pieces", 2 * number))));
            return SinkRecords.keyed("key " + number, event);
        }

        @Override
        public List<String> questions(int run) {
            return List.of(
                    "SELECT amount FROM payments WHERE run = " + run + " ORDER BY amount",
                    "SELECT balance, trail FROM accounts WHERE run = " + run,
                    "SELECT sku, pieces FROM stock WHERE run = " + run + " ORDER BY sku");
        }
    }

    /** The third event is declined instead of rejected. Its fallback leaves a mark in the order of the events. */
    private record Declining() implements Kind {
        private static final Kind PAYMENTS = new Statements("payment,balance", "", 1);

        @Override
        public int claims() {
            return 5;
        }

        @Override
        public Set<Long> rejected() {
            return Set.of();
        }

        @Override
        public JdbcSinkProperties setup(ServerUnderTest server) {
            return PAYMENTS.setup(server)
                    .set("statements", "payment,balance,decline")
                    .set("statements.decline.on.constraint", "affordable")
                    .set(
                            "statements.decline.sql",
                            "UPDATE accounts SET trail = concat(trail, 'declined ') WHERE run = :run");
        }

        @Override
        public SinkRecord event(int run, int n) {
            return PAYMENTS.event(run, n);
        }

        @Override
        public List<String> questions(int run) {
            return PAYMENTS.questions(run);
        }
    }

    /** Table mode with versions: one row is written and deleted, the other is written again. */
    private record Rows(String deleteMode) implements Kind {
        @Override
        public JdbcSinkProperties setup(ServerUnderTest server) {
            return server.rows()
                    // the sink creates the guard table only for a consumer that has never written
                    .set("dedupe.consumer", "rows")
                    .set("insert.mode", "upsert")
                    .set("pk.mode", "record_key")
                    .set("pk.fields", "id")
                    .set("delete.enabled", "true")
                    .set("delete.mode", deleteMode)
                    .set("version.from", "header.version")
                    .set("version.column", "version");
        }

        @Override
        public SinkRecord event(int run, int n) {
            // the event that can't be applied has its own row: after a newer version it would be stale, not invalid
            int row = n == 2 ? 2 : n % 3 == 0 ? 0 : 1;
            return SinkRecords.row(
                    n,
                    id(run, n),
                    3 * run + row,
                    n == 3 ? null : SinkRecords.fields("amount", n == 2 ? HOPELESS : n == 4 ? 1 : n),
                    n == 4 ? 1L : n);
        }

        @Override
        public List<String> questions(int run) {
            String rows = "SELECT id %% 3, amount, version, deleted FROM orders WHERE floor(id / 3) = %d ORDER BY id"
                    .formatted(run);
            return deleteMode.equals("soft")
                    ? List.of(rows)
                    : List.of(
                            rows,
                            "SELECT version FROM deleted_rows WHERE replace(concat(row_key), '\"', '') = '[%d]'"
                                    .formatted(3 * run));
        }
    }

    /** Two batches of new events, large enough for the fast ways. The second is written optimistically. */
    protected interface Backlog extends Kind {
        String OPTIMISTIC_CLAIM = "INTO \\S*processed_events(?![^\0]*ON CONFLICT)";

        @Override
        default int events() {
            return 2 * OptimisticWrites.BACKLOG;
        }

        @Override
        default int claims() {
            return events();
        }

        @Override
        default Set<Long> rejected() {
            return Set.of();
        }

        @Override
        default UUID id(int run, int n) {
            return SinkRecords.id(run * 10_000 + n);
        }
    }

    /** An insert as COPY, an upsert as arrays and then as COPY, and an increment as a sum. */
    public record BacklogOfStatements() implements Backlog {
        @Override
        public JdbcSinkProperties setup(ServerUnderTest server) {
            return server.statement("INSERT INTO payments (run, amount) VALUES (:run, :amount)")
                    .set("statements", "one,seen,sum")
                    .set(
                            "statements.seen.sql",
                            "INSERT INTO seen (id, amount) VALUES (:id, :amount) ON CONFLICT (id) DO UPDATE SET amount = excluded.amount")
                    .set("statements.sum.sql", "UPDATE accounts SET balance = balance + :amount WHERE run = :run");
        }

        @Override
        public SinkRecord event(int run, int n) {
            return SinkRecords.event(
                    n, id(run, n), "Paid", Map.of("run", run, "id", run * 10_000 + n, "amount", n % 100));
        }

        @Override
        public List<String> questions(int run) {
            return List.of(
                    "SELECT count(*), sum(amount) FROM payments WHERE run = " + run,
                    "SELECT count(*), sum(amount) FROM seen WHERE id / 10000 = " + run,
                    "SELECT balance FROM accounts WHERE run = " + run);
        }

        @Override
        public List<String> sends() {
            // 49500 is the sum of a batch
            return List.of(
                    "COPY \\S*payments",
                    "INTO \\S*seen[^\0]*unnest",
                    "COPY \\S*seen",
                    "\0\5" + "49500",
                    OPTIMISTIC_CLAIM);
        }
    }

    /** A statement whose result depends on the order, in a loop on the server. */
    public record BacklogInALoop() implements Backlog {
        @Override
        public int events() {
            return 120;
        }

        @Override
        public JdbcSinkProperties setup(ServerUnderTest server) {
            return server.statement(
                    "UPDATE accounts SET trail = concat(trail, cast(:amount as decimal), ' ') WHERE run = :run");
        }

        @Override
        public SinkRecord event(int run, int n) {
            return SinkRecords.event(n, id(run, n), "Paid", Map.of("run", run, "amount", n));
        }

        @Override
        public List<String> questions(int run) {
            return List.of("SELECT trail FROM accounts WHERE run = " + run);
        }

        @Override
        public List<String> sends() {
            // the block is also sent to try it, but only a run of it gets an array with the last amounts
            return List.of("DO \\$loop", "\\{[^\0]*118[^\0]*119");
        }
    }

    /**
     * Upserts with versions, as arrays and then as COPY.
     *
     * @param rows if the second batch has the rows of the first, its COPY fails, and it is written without locking them
     *     first
     */
    public record BacklogOfRows(int rows) implements Backlog {
        @Override
        public JdbcSinkProperties setup(ServerUnderTest server) {
            return new Rows("hard").setup(server);
        }

        @Override
        public SinkRecord event(int run, int n) {
            return SinkRecords.row(
                    n, id(run, n), run * 10_000 + n % rows, SinkRecords.fields("amount", n % 99), 1L + n / rows);
        }

        @Override
        public List<String> questions(int run) {
            return List.of("SELECT count(*), sum(amount), sum(version) FROM orders WHERE id / 10000 = " + run);
        }

        @Override
        public List<String> sends() {
            String arrays = "INTO \\S*orders[^\0]*unnest";
            String afterCopy = rows == events() ? "" : "(?!.*UPDATE OF).*" + arrays;
            return List.of(arrays, "UPDATE OF", "(?s)COPY \\S*orders" + afterCopy, OPTIMISTIC_CLAIM);
        }
    }

    /** PostgreSQL commits each of these events in its loop, once their tables have triggers. */
    static Stream<Kind> kindsWithTriggers() {
        return Stream.of(
                new CommittedEach(new Statements("payment,balance,stock", "", 1)),
                new CommittedEach(new Rows("hard")),
                new CommittedEach(new Declining()));
    }

    private record CommittedEach(Kind plain) implements Kind {
        @Override
        public int claims() {
            return plain.claims();
        }

        @Override
        public Set<Long> rejected() {
            return plain.rejected();
        }

        @Override
        public JdbcSinkProperties setup(ServerUnderTest server) {
            // the writer waits for a whole batch, because a single event doesn't take the loop
            return plain.setup(server).set("linger.ms", "50");
        }

        @Override
        public SinkRecord event(int run, int n) {
            return plain.event(run, n);
        }

        @Override
        public List<String> questions(int run) {
            return plain.questions(run);
        }

        @Override
        public List<String> sends() {
            return List.of(",commit,end}");
        }
    }

    static Stream<Kind> furtherKinds() {
        return Stream.of(
                new Statements("payment,stock", "statement", 1),
                new Statements("payment,stock", "statement", 2),
                new Rows("hard"),
                new Rows("soft"));
    }

    /** One run through the log, with or without a crash. */
    private record Run(Kind kind, int number, TopicPartition partition, List<SinkRecord> log) {
        static Run of(Kind kind) {
            int number = RUNS.incrementAndGet();
            TopicPartition partition = new TopicPartition(SinkRecords.PARTITION.topic(), number);
            List<SinkRecord> log = IntStream.range(0, kind.events())
                    .mapToObj(n -> SinkRecords.at(partition, kind.event(number, n)))
                    .toList();
            return new Run(kind, number, partition, log);
        }

        List<String> state(ServerUnderTest server) {
            String ids = IntStream.range(0, kind.events())
                    .mapToObj(n -> server.literal(kind.id(number, n)))
                    .collect(Collectors.joining(","));
            List<String> questions = new ArrayList<>(kind.questions(number));
            questions.add("SELECT count(*), 'claims' FROM processed_events WHERE event_id IN (" + ids + ")");
            questions.add(
                    "SELECT next_offset FROM processed_offsets WHERE topic NOT LIKE '% (%' AND processed_offsets.partition = "
                            + number);
            return questions.stream()
                    .map(question -> String.join(", ", server.db().rows(question)))
                    .toList();
        }
    }

    @Test
    void aCrashBetweenAnyTwoCallsHasTheSameResultAsNoCrash() throws Exception {
        crashAtPoints(new Statements("payment,balance", "", 1), server.pick(5 * SAMPLED_POINTS, SAMPLED_POINTS));
    }

    @Test
    void exactlyOneBranchOfADeclinedEventCommitsAfterACrash() throws Exception {
        crashAtEachPoint(new Declining());
    }

    protected void crashAtEachPoint(Kind kind) throws Exception {
        crashAtPoints(kind, SAMPLED_POINTS);
    }

    private void crashAtPoints(Kind kind, int sampleSize) throws Exception {
        Run honest = Run.of(kind);
        int points;
        try (SinkTaskHarness successor = successor(kind)) {
            points = points(honest, successor);
        }
        List<String> expected = honest.state(server);
        assertThat(points).isGreaterThan(6);
        assertThat(expected).contains(kind.claims() + " claims", Integer.toString(kind.events()));

        List<Integer> chosen =
                Cases.sample(sampleSize, IntStream.range(0, points).boxed().toList());
        List<Future<?>> all = IntStream.range(0, THREADS)
                .<Future<?>>mapToObj(thread -> threads.submit(() -> crash(kind, thread, chosen, expected)))
                .toList();
        for (Future<?> each : all) {
            each.get();
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("furtherKinds")
    void survivesCrashWithWritersOrderOrDeletes(Kind kind) throws Exception {
        crashAtEachPoint(kind);
    }

    /** Runs the crash points of one thread, one after the other. */
    private void crash(Kind kind, int thread, List<Integer> points, List<String> expected) {
        try (SinkTaskHarness successor = successor(kind)) {
            for (int turn = thread; turn < points.size(); turn += THREADS) {
                int point = points.get(turn);
                Run run = Run.of(kind);
                Set<Long> rejected = crash(run, point, successor);
                assertThat(run.state(server))
                        .as("%s after a crash at point %d", kind, point)
                        .isEqualTo(expected);
                assertThat(rejected)
                        .as("%s, rejected after a crash at point %d", kind, point)
                        .isEqualTo(kind.rejected());
            }
        }
    }

    private SinkTaskHarness successor(Kind kind) {
        return kind.start(server, db.server().port());
    }

    /** Returns how many points there are in a run without a crash. */
    private int points(Run run, SinkTaskHarness successor) {
        ByteArrayOutputStream sent = new ByteArrayOutputStream();
        TcpProxy.Filter listener = new TcpProxy.Filter() {
            @Override
            public boolean passesRequest(byte[] bytes, int length) {
                sent.write(bytes, 0, length);
                return true;
            }
        };
        try (TcpProxy listening = new TcpProxy(db.server().port(), client -> listener);
                CrashPointProxy wire = crashingAt(NEVER, listening.port());
                SinkTaskHarness task = run.kind().start(server, wire.port())) {
            deliverUntilTheEnd(run, task, wire);
            int points = wire.points();
            String text = sent.toString(StandardCharsets.ISO_8859_1);
            assertThat(run.kind().sends())
                    .allMatch(pattern -> Pattern.compile(pattern).matcher(text).find());
            goOn(run, 0, successor);
            Set<Long> rejected = new TreeSet<>();
            collect(run, task, rejected);
            collect(run, successor, rejected);
            assertThat(rejected).isEqualTo(run.kind().rejected());
            return points;
        }
    }

    /** Returns the offsets of rejected records. */
    private Set<Long> crash(Run run, int point, SinkTaskHarness successor) {
        Set<Long> rejected = new TreeSet<>();
        try (CrashPointProxy wire = crashingAt(point, db.server().port())) {
            SinkTaskHarness task = run.kind().start(server, wire.port());
            int committed = deliverUntilTheEnd(run, task, wire);
            collect(run, task, rejected);
            // the process is dead; its remaining objects are closed while its successor works
            clearing.execute(task::stop);
            goOn(run, committed, successor);
            collect(run, successor, rejected);
        }
        return rejected;
    }

    private void goOn(Run run, int committed, SinkTaskHarness successor) {
        if (committed < run.log().size()) {
            successor.write(run.log().subList(committed, run.log().size()));
            successor.revokeAll();
        }
        successor.write(run.log());
        successor.revokeAll();
    }

    /** Polls and commits like a worker. Returns the committed offset when the sink died or had written everything. */
    private int deliverUntilTheEnd(Run run, SinkTaskHarness task, CrashPointProxy wire) {
        int all = run.log().size();
        long[] committed = new long[1];
        task.put(run.log());
        await().pollInterval(Duration.ofMillis(5)).until(() -> {
            boolean over = wire.crashed();
            task.put(List.of());
            committed[0] = Math.max(committed[0], task.committable(run.partition()));
            return over || committed[0] == all;
        });
        return (int) committed[0];
    }

    private void collect(Run run, SinkTaskHarness task, Set<Long> rejected) {
        synchronized (task.deadLetters()) {
            task.deadLetters().stream()
                    .map(DeadLetter::record)
                    .filter(record -> record.originalKafkaPartition() == run.number())
                    .forEach(record -> rejected.add(record.originalKafkaOffset()));
        }
    }
}
