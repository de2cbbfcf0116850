package io.effectivelyonce.jdbc.integration;

import io.effectivelyonce.jdbc.DedupeJdbcSinkConnector;
import io.effectivelyonce.jdbc.DedupeJdbcSinkTask;
import io.effectivelyonce.jdbc.SteppedClock;
import io.effectivelyonce.jdbc.TestConnectors;
import io.effectivelyonce.localstack.DatabaseExtension;
import io.effectivelyonce.sink.testing.FakeCluster;
import io.effectivelyonce.sink.testing.FakeSinkTaskContext;
import io.effectivelyonce.sink.testing.ReadCommitted;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigValue;
import org.apache.kafka.connect.sink.SinkTask;

/** Configurations as users write them. */
public final class JdbcSinkProperties {
    /** Each payment is inserted as a row and added to its account, so a second execution would be wrong. */
    public static final String TABLES = """
            CREATE TABLE payments (event_id uuid PRIMARY KEY, amount int NOT NULL CHECK (amount < 1000));
            CREATE TABLE accounts (id int PRIMARY KEY, balance bigint NOT NULL, trail text NOT NULL DEFAULT '');
            INSERT INTO accounts VALUES (1, 0), (2, 0)""";

    /** Gives tables a trigger that changes nothing. It is enough to keep their events from sharing a transaction. */
    public static String triggerOn(String... tables) {
        return "CREATE FUNCTION unchanged() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NULL; END'"
                + Stream.of(tables)
                        .map(table -> "; CREATE TRIGGER unchanged AFTER INSERT OR UPDATE OR DELETE ON " + table
                                + " FOR EACH ROW EXECUTE FUNCTION unchanged()")
                        .collect(Collectors.joining());
    }

    private final Map<String, String> config = new LinkedHashMap<>();

    private Supplier<SinkTask> newTask = DedupeJdbcSinkTask::new;
    private UnaryOperator<SinkTaskHarness> checks = UnaryOperator.identity();

    private JdbcSinkProperties() {}

    /** The payments sink with rejects to a dead letter queue. */
    public static JdbcSinkProperties payments(DatabaseExtension database) {
        return new JdbcSinkProperties()
                .set("name", "payments")
                .set("connection.url", database.url())
                .set("connection.user", database.server().user())
                .set("connection.password", database.server().password())
                .set("errors.tolerance", "all")
                .set("errors.deadletterqueue.topic.name", "dead")
                .set("errors.deadletterqueue.context.headers.enable", "true")
                .set("retry.backoff.ms", "20")
                .set("retry.backoff.max.ms", "200")
                .set("statements", "payment,balance")
                .set("statements.payment.sql", "INSERT INTO payments VALUES (:event.id, :amount)")
                .set("statements.payment.when.in", "Paid")
                .set(
                        "statements.balance.sql",
                        "UPDATE accounts SET balance = balance + :amount, trail = trail || :amount::text || ' '"
                                + " WHERE id = :account")
                .set("statements.balance.when.in", "Paid");
    }

    /**
     * Has a single statement for every record instead of the payments' statements. Its {@code statements.one.sql} is
     * not yet set.
     */
    public static JdbcSinkProperties oneStatement(DatabaseExtension database) {
        JdbcSinkProperties setup = payments(database);
        setup.config.keySet().removeIf(key -> key.startsWith("statements"));
        return setup.set("statements", "one");
    }

    /** Table mode with rejects to a dead letter queue: the topic's name is the table's. */
    public static JdbcSinkProperties rows(DatabaseExtension database) {
        JdbcSinkProperties setup = payments(database).set("topics", SinkRecords.PARTITION.topic());
        setup.config.keySet().removeIf(key -> key.startsWith("statements"));
        return setup;
    }

    public JdbcSinkProperties set(String key, String value) {
        config.put(key, value);
        return this;
    }

    public JdbcSinkProperties without(String key) {
        config.remove(key);
        return this;
    }

    /** Lets records wait for other rows during this number of the clock's steps. */
    public JdbcSinkProperties waitingForRows(SteppedClock clock, int steps) {
        newTask = clock::newTask;
        return set("foreign.key.wait.ms", clock.millisOf(steps));
    }

    /** Starts each task with {@link SinkTaskHarness#failingOnUncheckedRejections}. */
    public JdbcSinkProperties failingOnUncheckedRejections() {
        checks = SinkTaskHarness::failingOnUncheckedRejections;
        return this;
    }

    /**
     * Unless the test says otherwise, the consumer name is the connector's, no key is held, and statements take any
     * number of rows.
     */
    public Map<String, String> config() {
        Map<String, String> whole = new LinkedHashMap<>(config);
        whole.putIfAbsent("dedupe.consumer", config.get("name"));
        whole.putIfAbsent("preserve.key.order", "false");
        for (String name : config.getOrDefault("statements", "").split(",", -1)) {
            if (config.containsKey("statements." + name + ".sql")) {
                whole.putIfAbsent("statements." + name + ".rows", "any");
            }
        }
        return Map.copyOf(whole);
    }

    /** The problems that validation finds, by option. */
    public Map<String, List<String>> problems() {
        return problems(TestConnectors.withLongTimeout());
    }

    /** The problems that this connector's validation finds, by option. */
    public Map<String, List<String>> problems(DedupeJdbcSinkConnector connector) {
        Map<String, List<String>> problems = new LinkedHashMap<>();
        for (ConfigValue value :
                connector.validate(ReadCommitted.addedTo(config())).configValues()) {
            if (!value.errorMessages().isEmpty()) {
                problems.put(value.name(), value.errorMessages());
            }
        }
        return problems;
    }

    public SinkTaskHarness start() {
        return checks.apply(SinkTaskHarness.start(newTask, config()));
    }

    /** A task that has the usual partition in this cluster, and continues from this offset. */
    public SinkTaskHarness start(FakeCluster cluster, long committed) {
        cluster.commit(SinkRecords.PARTITION, committed);
        return checks.apply(SinkTaskHarness.start(newTask, new FakeSinkTaskContext(config(), cluster)))
                .assign(SinkRecords.PARTITION);
    }
}
