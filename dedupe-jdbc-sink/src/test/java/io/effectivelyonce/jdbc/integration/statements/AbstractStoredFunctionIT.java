package io.effectivelyonce.jdbc.integration.statements;

import static io.effectivelyonce.sink.testing.SinkRecords.fields;
import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.jdbc.SteppedClock;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.localstack.DatabaseExtension;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.config.ManualPage;
import io.effectivelyonce.sink.json.JsonObjects;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Runs the SQL and the options of the recipe on stored functions as its page has them. */
abstract class AbstractStoredFunctionIT {
    static final String POSTGRES = "On PostgreSQL";
    static final String MYSQL = "On MySQL and MariaDB";

    private static final String PAGE = "recipes/stored-function.md";
    private static final TopicPartition CUSTOMERS = new TopicPartition("customers", 0);
    private static final int ORDERS_PER_TASK = 20;
    private static final String ADD_CREDIT =
            "update customers set credit_cents = credit_cents + 1, version = version + 1 where id = ?";

    private final DatabaseExtension database;
    private final String section;
    private JdbcSinkProperties sink;

    AbstractStoredFunctionIT(DatabaseExtension database, String section) {
        this.database = database;
        this.section = section;
    }

    @BeforeEach
    void followPage() throws IOException {
        String tables = section.equals(POSTGRES)
                ? ManualPage.blocks(PAGE, section, "sql").get(0)
                : Files.readString(
                        Path.of(System.getProperty("project.root"), "connect-configs/mysql/reserve-credit.sql"));
        // Only MySQL's own client knows the command delimiter.
        for (String sql : tables.split("(//\n)?delimiter .*\n", 0)) {
            database.run(sql.strip());
        }
        database.run("insert into customers values (1, 100, 0)");
        sink = JdbcSinkProperties.oneStatement(database)
                .without("errors.tolerance")
                .without("errors.deadletterqueue.topic.name")
                .set("foreign.key.wait.ms", "3600000");
        for (String heading : List.of(POSTGRES, section)) {
            JsonObjects.object("{" + ManualPage.blocks(PAGE, heading, "json").get(0) + "}")
                    .forEach((option, value) -> sink.set(option, value.toString()));
        }
    }

    @Test
    void passesValidation() {
        assertThat(sink.problems()).isEmpty();
    }

    /** All tasks reach the customer while the application has locked it, and the credit is enough for two orders. */
    @Test
    void reservesOnceWithFourTasks() throws SQLException {
        List<SinkTaskHarness> tasks = new ArrayList<>();
        try (Connection application = database.connection();
                Statement statement = application.createStatement()) {
            application.setAutoCommit(false);
            statement.execute("select * from customers for update");
            for (int task = 0; task < 4; task++) {
                tasks.add(sink.start().put(orders(task, 0, task)));
            }
            await().until(() -> database.blockedBackends().stream().distinct().count() == 4);
            application.commit();
            for (int task = 0; task < 4; task++) {
                tasks.get(task).put(orders(task, ORDERS_PER_TASK, (task + 1) % 4));
            }
            tasks.forEach(SinkTaskHarness::awaitOutcomes);

            assertThat(tasks).flatMap(SinkTaskHarness::deadLetters).isEmpty();
        } finally {
            tasks.forEach(SinkTaskHarness::close);
        }
        assertThat(database.rows("select concat(type, ' ', count(*)) from credit_outbox group by type"))
                .containsExactlyInAnyOrder("CreditReserved 2", "CreditRefused 78");
        assertThat(database.rows("select concat(credit_cents, ' ', version) from customers"))
                .containsExactly("20 2");
    }

    /**
     * All customers are in one partition, and the orders are for the last of them. The customers take more than twice
     * as long as an order may wait without progress.
     */
    @Test
    void outwaitsBacklogOfCustomers() throws SQLException {
        SteppedClock clock = new SteppedClock(Duration.ofHours(1).dividedBy(10));
        sink.waitingForRows(clock, 10);
        List<SinkTaskHarness> tasks = start(Integer.parseInt(sink.config().get("tasks.max")));
        try (Connection application = database.connection()) {
            for (int partition = 0; partition < 4; partition++) {
                tasks.get(partition % tasks.size()).put(backlog(partition, 5, () -> 25));
            }
            for (int customer = 2; customer <= 25; customer++) {
                SinkRecord created =
                        event(customer, 1_000 + customer, fields("customerId", customer, "creditCents", 100));
                tasks.get(0).put(SinkRecords.at(CUSTOMERS, created)).awaitOutcomes(CUSTOMERS);
                Sql.execute(application, ADD_CREDIT, customer);
                int step = customer;
                await().until(() -> step == 25 || clock.step() >= step);
            }

            assertThat(tasks)
                    .flatMap(task -> task.awaitOutcomes().deadLetters())
                    .isEmpty();
        } finally {
            tasks.forEach(SinkTaskHarness::close);
        }
        assertThat(database.count("credit_outbox where type = 'CreditReserved'"))
                .isEqualTo(50);
        assertThat(database.rows("select credit_cents from customers where id = 25"))
                .containsExactly("51");
    }

    /** The page allows several tasks if the customers exist. */
    @Test
    void catchesUpWithoutDeadlocks() throws SQLException {
        database.run(IntStream.range(100, 300)
                .mapToObj(id -> "(" + id + ", 1000, 0)")
                .collect(Collectors.joining(",", "insert into customers values ", "")));
        Random random = new Random(Long.getLong("seed", 22));
        IntSupplier anyCustomer = () -> random.nextInt(100, 300);
        AtomicInteger added = new AtomicInteger();
        List<SinkTaskHarness> tasks = start(4);
        try (Connection application = database.connection()) {
            for (int partition = 0; partition < 4; partition++) {
                tasks.get(partition).put(backlog(partition, 300, anyCustomer));
            }
            await().until(() -> {
                tasks.forEach(SinkTaskHarness::poll);
                added.addAndGet(Sql.execute(application, ADD_CREDIT, anyCustomer.getAsInt()));
                return database.count("credit_outbox") == 3_000;
            });

            assertThat(tasks).extracting(task -> task.metric("deadlocks-total")).containsOnly(0L);
        } finally {
            tasks.forEach(SinkTaskHarness::close);
        }
        assertThat(database.rows("select sum(1000 - credit_cents) from customers where id >= 100"))
                .containsExactly(Integer.toString(3_000 - added.get()));
    }

    private List<SinkTaskHarness> start(int tasks) {
        return Stream.generate(sink::start).limit(tasks).toList();
    }

    /** Returns orders of one cent. Each partition has this many more of them than the previous partition. */
    private static List<SinkRecord> backlog(int partition, int more, IntSupplier customer) {
        return IntStream.range(0, (partition + 1) * more)
                .mapToObj(offset -> order(offset, 4 * offset + partition, customer.getAsInt(), 1))
                .map(record -> SinkRecords.at(new TopicPartition("orders", partition), record))
                .toList();
    }

    @Test
    void rejectsInvalidOrders() {
        try (SinkTaskHarness task = sink.start()) {
            task.write(order(0, 1, -5), order(1, 1, null), order(2, null, 5), order(3, 1, 1.5), order(4, 1, 100));

            assertThat(task.count(Outcome.REJECTED)).isEqualTo(4);
            assertThat(task.deadLetters())
                    .anySatisfy(letter -> assertThat(letter.error()).hasMessageContaining("a positive amount"));
        }
        assertThat(replies()).containsExactly("o-4 CreditReserved");
    }

    @Test
    void waitsForCustomerFromOtherTopic() {
        try (SinkTaskHarness task = sink.start()) {
            task.put(order(0, 2, 30));
            task.write(SinkRecords.at(CUSTOMERS, event(0, 100, fields("customerId", 2, "creditCents", 30))));
        }
        assertThat(replies()).containsExactly("o-0 CreditReserved");
    }

    @Test
    void rejectsOrderOfCustomerThatNeverComes() {
        try (SinkTaskHarness task = sink.set("foreign.key.wait.ms", "100").start()) {
            task.write(order(0, 1, 30), order(1, 2, 30));

            assertThat(task.count(Outcome.REJECTED)).isOne();
        }
        assertThat(replies()).containsExactly("o-0 CreditReserved");
    }

    private List<String> replies() {
        return database.rows("select concat(aggregateid, ' ', type) from credit_outbox");
    }

    /** The same series has the same events, in whichever partition it is. */
    private static List<SinkRecord> orders(int partition, int firstOffset, int series) {
        return IntStream.range(0, ORDERS_PER_TASK)
                .mapToObj(i -> order(firstOffset + i, series * ORDERS_PER_TASK + i, 1, 40))
                .map(record -> SinkRecords.at(new TopicPartition("orders", partition), record))
                .toList();
    }

    private static SinkRecord order(int number, Integer customer, Number cents) {
        return order(number, number, customer, cents);
    }

    private static SinkRecord order(int offset, int number, Integer customer, Number cents) {
        return event(offset, number, fields("orderId", "o-" + number, "customerId", customer, "cents", cents));
    }

    private static SinkRecord event(int offset, int number, Map<String, Object> value) {
        return SinkRecords.event(offset, SinkRecords.id(number), "Created", value);
    }
}
