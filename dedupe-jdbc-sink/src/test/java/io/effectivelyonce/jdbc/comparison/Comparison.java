package io.effectivelyonce.jdbc.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.localstack.DatabaseExtension;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.connect.sink.SinkRecord;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;

/**
 * Applies the same events in two large batches, and with a transaction for each, and compares the rows and the dead
 * letters.
 */
public final class Comparison {

    /** More than a COPY or a combined message needs. */
    public static final int BATCH = 80;

    /**
     * A batch of this size has each key several times. That is enough where the sink's way to write doesn't depend on
     * the size.
     */
    static final int SMALL_BATCH = 30;

    private static final Duration LIMIT = Duration.ofMinutes(10);

    private static final String TABLES =
            """
            CREATE TABLE orders (n int PRIMARY KEY, k int, note text);
            CREATE TABLE stock (k int PRIMARY KEY, n int DEFAULT 0, moves int DEFAULT 0, note varchar(999) DEFAULT '');
            CREATE TABLE totals (k int PRIMARY KEY, n int DEFAULT 0, moves int DEFAULT 0, note varchar(999) DEFAULT '');
            INSERT INTO stock (k) VALUES\s""" + IntStream.range(0, 12).mapToObj(k -> "(" + k + ")").collect(Collectors.joining(", "));

    private final DatabaseExtension db;

    public Comparison(DatabaseExtension db) {
        this.db = db;
    }

    /** Asserts that the results are equal, and that the log of the batches says what the case expects. */
    public void check(Case given) {
        check(given, oneByOne(given));
    }

    /** Returns the result with a transaction for each event. */
    public List<String> oneByOne(Case given) {
        return result(given.with("set: transaction.per.event=always"), 1);
    }

    /** Asserts the same with a result that {@link #oneByOne} has returned. */
    public void check(Case given, List<String> oneByOne) {
        try (LogCapture log = new LogCapture()) {
            assertThat(result(given, batch(given)))
                    .as(String.join("\n", given.lines()))
                    .isEqualTo(oneByOne);
            String text = log.text().replace("\n", "$");
            given.values("log").forEach(part -> assertThat(text).contains(part));
            given.values("not").forEach(part -> assertThat(text).doesNotContain(part));
        }
    }

    /** Starts a task on new tables. It lingers, so that batches are full even on a busy machine. */
    public SinkTaskHarness start(Case given, int batchSize) {
        if (db instanceof PostgresExtension) {
            db.run("SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE slot_name = 's'");
            db.run("DROP PUBLICATION IF EXISTS p; DROP SCHEMA public CASCADE; CREATE SCHEMA public; "
                    + TABLES.replace("varchar(999)", "text"));
        } else {
            db.newDatabase();
            db.run(TABLES);
        }
        given.values("given").forEach(db::run);
        // Some events pad their keys with zeros.
        return given.configure(JdbcSinkProperties.rows(db).set("accept.risks", "rounded-numbers"))
                .set("batch.size", Integer.toString(batchSize))
                .set("linger.ms", batchSize > BATCH ? "20000" : "2000")
                .start();
    }

    private int batch(Case given) {
        return given.batch().orElse(db instanceof PostgresExtension ? BATCH : SMALL_BATCH);
    }

    private List<String> result(Case given, int batchSize) {
        int batch = batch(given);
        // Only PostgreSQL has optimistic writes, and never for the first backlog of a task.
        int count = batch > BATCH && !(db instanceof PostgresExtension) ? batch : 2 * batch;
        Events.Keys keys = given.value("keys").map(Events.Keys::valueOf).orElse(Events.Keys.FEW);
        boolean deletes = given.values("set").contains("delete.enabled=true");
        List<SinkRecord> events = given.value("table")
                .map(key -> Events.forTable(count, keys, key, deletes, batch > BATCH))
                .map(rows -> given.value("odd")
                        .map(odd -> Events.withOddValues(rows, odd, batch))
                        .orElse(rows))
                .orElseGet(() -> Events.forStatements(count, keys));
        List<String> result = new ArrayList<>();
        try (SinkTaskHarness task = start(given, batchSize);
                Connection listener = given.value("listen").isPresent() ? db.connection() : null) {
            for (String channel : given.values("listen")) {
                Sql.run(listener, "LISTEN " + channel);
            }
            task.put(events.subList(0, batch)).awaitOutcomes(LIMIT);
            // the loop that commits each event takes as many as it can in its time
            if (batchSize > BATCH && given.lines().stream().noneMatch(line -> line.contains("TRIGGER"))) {
                assertThat(task.metric("batches-total").intValue())
                        .as("a backlog is taken whole")
                        .isOne();
            }
            given.values("later").forEach(db::run);
            task.put(events.subList(batch, count)).awaitOutcomes(LIMIT);
            task.deadLetters()
                    .forEach(letter -> result.add(letter.record().originalKafkaOffset()
                            + letter.reason().replace(db.name(), "")));
            assertThat(result).as("dead letters").hasSizeLessThan(count / 2);
            for (String channel : given.values("listen")) {
                result.addAll(notifications(listener, channel));
            }
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
        for (String query : queries(given)) {
            List<String> rows = db.rows(query);
            if (given.value("read").isPresent()) {
                assertThat(rows).as(query).isNotEmpty();
            }
            result.addAll(rows);
        }
        return result;
    }

    /** The listener's own notification arrives with the answer, and after all earlier ones. */
    private static List<String> notifications(Connection listener, String channel) throws SQLException {
        Sql.run(listener, "NOTIFY " + channel);
        return Stream.of(listener.unwrap(PGConnection.class).getNotifications())
                .map(PGNotification::getParameter)
                .toList();
    }

    private static List<String> queries(Case given) {
        return given.value("read").isPresent()
                ? given.values("read")
                : Stream.of("orders", "stock", "totals")
                        .map(table -> "SELECT '" + table + "', t.* FROM " + table + " t ORDER BY 2, 3, 4")
                        .toList();
    }
}
