package io.effectivelyonce.jdbc.writer;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.core.metrics.TaskMetrics;
import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.FailureCause;
import io.effectivelyonce.jdbc.change.StatementChangeWriter;
import io.effectivelyonce.jdbc.claims.TransactionStarter;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.dialect.SessionSource;
import io.effectivelyonce.jdbc.dialect.WriteSession;
import io.effectivelyonce.jdbc.statement.StatementRun;
import io.effectivelyonce.jdbc.statement.Statements;
import io.effectivelyonce.sink.ErrorTolerance;
import io.effectivelyonce.sink.OutcomeMetrics;
import io.effectivelyonce.sink.StartedSinkTask;
import io.effectivelyonce.sink.simulation.SimulatedScheduler;
import io.effectivelyonce.sink.testing.FakeSinkTaskContext;
import io.effectivelyonce.sink.testing.SinkRecords;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * What the writer does after each kind of failure, as the database sees it. The task gets the records a, b, c and d.
 *
 * <p>In a history, {@code ab} is a committed transaction, {@code ab!} one that failed, and {@code (c)} a trial that was
 * rolled back.
 */
class FailurePolicyTest {
    private static final int MAX_LENGTH = 18;

    private final SimulatedScheduler scheduler = new SimulatedScheduler(Long.getLong("seed", 22));
    private final List<String> history = new ArrayList<>();
    private final Map<String, String> options = new HashMap<>();
    private long lastStep;
    private Optional<FailureCause> cause = Optional.empty();
    private String refused = "";

    @ParameterizedTest(name = "{0} for {1}, worked: {2}")
    @CsvFileSource(resources = "failure-policy.csv", delimiter = '|', numLinesToSkip = 1)
    void eachFailureHasItsConsequence(String causes, String refuses, boolean worked, String expected) {
        for (String name : causes.split(" ", -1)) {
            assertThat(new FailurePolicyTest().historyOf(FailureCause.valueOf(name), refuses, worked))
                    .as(name)
                    .isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @CsvSource({"all, dead, '..., rejects a'", "none, '', ..."})
    void rejectsRecordFollowedByOtherStatements(String tolerance, String queue, String end) {
        options.putAll(Map.of(
                "errors.tolerance", tolerance,
                "errors.deadletterqueue.topic.name", queue,
                "statements.one.when.from", "key",
                "statements.other.when.from", "key",
                "statements", "one,other",
                "statements.one.when.in", "a",
                "statements.other.when.in", "b,c,d",
                "statements.other.sql", "INSERT INTO other VALUES (:name)"));

        assertThat(historyOf(FailureCause.RECORD_OR_TABLE, "a", false))
                .contains("a! pause connect a! pause connect a!")
                .endsWith(end);
    }

    @Test
    void aDuplicateKeyMayWaitOnlyIfRecordsReplaceTheirOwnRows() {
        DatabaseException duplicate = new DatabaseException(FailureCause.DUPLICATE_KEY, "23505", "refused");
        assertThat(FailurePolicy.withReplacedRows(duplicate)).isInstanceOf(TransactionResult.WaitsForRow.class);
        assertThat(FailurePolicy.withRecords(duplicate)).isInstanceOf(TransactionResult.RecordFailed.class);
    }

    /** @param refuses the records that the database refuses, or {@code connect} */
    private String historyOf(FailureCause failure, String refuses, boolean worked) {
        Map<String, String> props = new HashMap<>(Map.of(
                "name", "verdicts",
                "connection.url", "jdbc:postgresql:unused",
                "dedupe.mode", "none",
                "offsets.mode", "none",
                "errors.tolerance", "all",
                "errors.deadletterqueue.topic.name", "dead",
                "foreign.key.wait.ms", "20",
                "statements", "one",
                "statements.one.sql", "INSERT INTO t VALUES (:name)"));
        props.putAll(options);
        FakeSinkTaskContext context = new FakeSinkTaskContext(props).assign(List.of(SinkRecords.PARTITION));
        StringBuilder end = new StringBuilder();
        scheduler.run(() -> {
            StartedSinkTask<JdbcEvent> task = start(props, context);
            if (worked) {
                task.put(records(0, "z"));
                scheduler.sleep(1_000_000);
                history.clear();
            }
            cause = Optional.of(failure);
            refused = refuses;
            try {
                task.put(records(1, "abcd"));
                scheduler.sleep(Duration.ofMinutes(5).toNanos());
                task.put(List.of());
            } catch (ConnectException e) {
                end.append(", the task fails");
            }
        });
        context.deadLetters()
                .forEach(letter ->
                        end.append(", rejects ").append(letter.record().key()));
        return String.join(" ", history.subList(0, Math.min(MAX_LENGTH, history.size())))
                + (history.size() > MAX_LENGTH ? " ..." : "")
                + end;
    }

    private StartedSinkTask<JdbcEvent> start(Map<String, String> props, FakeSinkTaskContext context) {
        JdbcSinkConfig config = JdbcSinkConfig.of(props);
        ErrorTolerance tolerance = ErrorTolerance.of(props, context);
        JdbcSinkWriter writer = new JdbcSinkWriter(
                config,
                () -> new Source(config),
                Optional.empty(),
                scheduler,
                tolerance,
                "verdicts",
                TaskMetrics.detached());
        StartedSinkTask<JdbcEvent> task = new StartedSinkTask<>(
                context, new JdbcRecordConverter(config), writer, tolerance, writer.limits(), new OutcomeMetrics());
        task.open(List.of(SinkRecords.PARTITION));
        return task;
    }

    private static List<SinkRecord> records(int offset, String names) {
        SinkRecords topic = SinkRecords.topic("orders").offset(offset);
        return names.chars()
                .mapToObj(Character::toString)
                .map(name -> topic.key(name).value(Map.of("name", name)))
                .toList();
    }

    private void note(String step) {
        if (scheduler.nanoTime() - lastStep > 10_000_000) {
            history.add("pause");
        }
        lastStep = scheduler.nanoTime();
        history.add(step);
    }

    private DatabaseException databaseError(String step) {
        note(step + "!");
        return new DatabaseException(cause.orElseThrow(), "XX000", "refused");
    }

    private final class Source implements SessionSource {
        private final JdbcSinkConfig config;

        Source(JdbcSinkConfig config) {
            this.config = config;
        }

        @Override
        public WriteSession open(boolean connectedBefore) throws DatabaseException {
            if (refused.equals("connect")) {
                throw databaseError("connect");
            }
            note("connect");
            return session(config);
        }

        @Override
        public void cancelStatement() {}

        @Override
        public void stop(boolean finishStatement) {}
    }

    /** One handler is the session, its statements and the start of its transactions. */
    @SuppressWarnings("ReferenceEquality") // implements equals
    private WriteSession session(JdbcSinkConfig config) {
        StringBuilder open = new StringBuilder();
        AtomicBoolean closed = new AtomicBoolean();
        InvocationHandler handler = (self, method, arguments) -> switch (method.getName()) {
            case "transactionStarter" -> proxy(TransactionStarter.class, Proxy.getInvocationHandler(self));
            case "changes" ->
                new StatementChangeWriter(proxy(Statements.class, Proxy.getInvocationHandler(self)), config);
            case "equals" -> self == arguments[0];
            case "begin" -> null;
            case "isCurrent" -> true;
            case "altered" -> false;
            case "explain" -> List.of();
            case "changeToken" -> Optional.empty();
            case "closed" -> closed.get() || refused.equals("connect");
            case "close" -> closed.getAndSet(true);
            case "run" -> open.append(run((List<?>) arguments[0]));
            case "commit" -> end(open, "%s");
            case "rollback" -> end(open, "(%s)");
            default -> InvocationHandler.invokeDefault(self, method, arguments);
        };
        return proxy(WriteSession.class, handler);
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private String run(List<?> runs) throws DatabaseException {
        String names = runs.stream()
                .map(run -> (String) ((StatementRun) run).arguments().get(0).value())
                .collect(Collectors.joining());
        if (names.chars().anyMatch(name -> refused.indexOf(name) >= 0)) {
            throw databaseError(names);
        }
        return names;
    }

    private boolean end(StringBuilder open, String format) {
        if (!open.isEmpty()) {
            note(format.replace("%s", open));
            open.setLength(0);
        }
        return true;
    }
}
