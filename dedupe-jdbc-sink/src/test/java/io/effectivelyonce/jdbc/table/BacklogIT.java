package io.effectivelyonce.jdbc.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.jdbc.statement.OptimisticWrites;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.localstack.Sampled;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Large batches of table mode, which are sent as COPY or without locks, have the result of their events one by one. */
@Sampled
class BacklogIT {
    private static final int BATCH = OptimisticWrites.BACKLOG;

    @RegisterExtension
    static final PostgresExtension postgres =
            new PostgresExtension("CREATE TABLE orders (id int PRIMARY KEY, amount bigint, version bigint)");

    private final Random random = new Random(Long.getLong("seed", 22));
    private final Map<Integer, Integer> amounts = new TreeMap<>();
    private final Map<Integer, Long> versions = new HashMap<>();
    private int offset;
    private int stale;

    private static JdbcSinkProperties properties(String mode) {
        return JdbcSinkProperties.rows(postgres)
                .set("insert.mode", mode)
                .set("pk.mode", "record_key")
                .set("pk.fields", "id")
                .set("batch.size", Integer.toString(BATCH))
                .set("linger.ms", "2000");
    }

    /** The next record, which is also applied to the model. Without an amount it is a deletion. */
    private SinkRecord change(int key, long version, Integer amount) {
        if (version > versions.getOrDefault(key, -1L)) {
            versions.put(key, version);
            amounts.compute(key, (same, before) -> amount);
        } else {
            stale++;
        }
        offset++;
        return SinkRecords.row(
                offset - 1, SinkRecords.id(offset), key, amount == null ? null : Map.of("amount", amount), version);
    }

    private SinkRecord newRow() {
        return change(offset, offset, random.nextInt());
    }

    private SinkRecord existingRow() {
        return change(random.nextInt(BATCH), offset, random.nextInt());
    }

    private static List<SinkRecord> batch(IntFunction<SinkRecord> record) {
        return IntStream.range(0, BATCH).mapToObj(record).toList();
    }

    private void assertEqualToModel(SinkTaskHarness task) {
        assertThat(task.deadLetters()).isEmpty();
        assertThat(task.count(Outcome.STALE)).isEqualTo(stale);
        assertThat(postgres.rows("SELECT id || '=' || amount FROM orders ORDER BY id"))
                .isEqualTo(amounts.entrySet().stream().map(Object::toString).toList());
    }

    @BeforeEach
    void logStatements() {
        postgres.logStatements();
    }

    private static String serverLogOf(Runnable work) throws IOException {
        int before = Files.readString(postgres.server().log()).length();
        work.run();
        return Files.readString(postgres.server().log()).substring(before);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLateEventInABacklogNeitherReplacesNorRestoresARow(boolean deleted) throws IOException {
        try (SinkTaskHarness task = properties("upsert")
                .set("delete.enabled", "true")
                .set("version.from", "header.version")
                .set("version.column", "version")
                .start()) {
            task.write(batch(i -> i == 7 ? change(-1, 9, deleted ? null : 1) : newRow()));
            task.write(batch(i -> newRow()));
            assertThat(serverLogOf(() -> task.write(batch(i -> newRow()))))
                    .contains("COPY public.orders")
                    .doesNotContain("FOR UPDATE OF t");
            assertThat(serverLogOf(() -> task.write(batch(i -> existingRow()))))
                    .doesNotContain("COPY", "FOR UPDATE OF t");
            task.write(batch(i -> i == 500 ? change(-1, 8, 2) : newRow()));

            assertThat(stale).isOne();
            assertEqualToModel(task);
        }
    }

    @Test
    void anUpsertWithoutVersionsReplacesTheRowThatCopyFinds() {
        try (SinkTaskHarness task = properties("upsert").start()) {
            task.write(batch(i -> newRow()));
            task.write(batch(i -> i == 500 ? existingRow() : newRow()));

            assertEqualToModel(task);
        }
    }

    private static SinkTaskHarness startWithReturns() {
        return properties("upsert")
                .set("topics", "orders,returns")
                .set("delete.enabled", "true")
                .set("version.from", "header.version")
                .set("version.column", "version")
                .start()
                .assign(SinkRecords.PARTITION, new TopicPartition("returns", SinkRecords.PARTITION.partition()));
    }

    /** A change of the table {@code returns}, which the model doesn't have. Without an amount it is a deletion. */
    private SinkRecord changeOfReturn(int key, long version, Integer amount) {
        offset++;
        return SinkRecords.topic("returns")
                .offset(offset - 1)
                .id(SinkRecords.id(offset))
                .version(version)
                .key(key)
                .value(amount == null ? null : Map.of("amount", amount));
    }

    /** A batch in which each new order is followed by a return with the same key. */
    private List<SinkRecord> ordersAndReturns() {
        return batch(i -> i % 2 == 0 ? newRow() : changeOfReturn(offset - 1, offset, 1));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void copiesABacklogOfTwoTablesButNoLateEvent(boolean deleted) throws IOException {
        postgres.run("CREATE TABLE returns (LIKE orders INCLUDING ALL)");
        try (SinkTaskHarness task = startWithReturns()) {
            task.write(changeOfReturn(-1, 9, deleted ? null : 9));
            task.write(ordersAndReturns());
            assertThat(serverLogOf(() -> task.write(ordersAndReturns())))
                    .contains("COPY public.orders", "COPY public.returns")
                    .doesNotContain("FOR UPDATE OF t");
            task.write(batch(i -> i == 500 ? changeOfReturn(-1, 8, 8) : newRow()));
            stale++;

            assertEqualToModel(task);
            assertThat(postgres.rows("SELECT amount FROM returns WHERE id = -1"))
                    .isEqualTo(deleted ? List.of() : List.of("9"));
            assertThat(postgres.rows("SELECT id FROM returns WHERE id >= 0")).hasSize(BATCH);
        }
    }

    @Test
    void keepsTheOrderBetweenTablesThatShareASequence() {
        postgres.run("ALTER TABLE orders ADD place serial; CREATE TABLE returns (LIKE orders INCLUDING ALL)");
        try (SinkTaskHarness task = startWithReturns()) {
            task.write(ordersAndReturns());
            task.write(ordersAndReturns());
        }
        assertThat(postgres.rows("SELECT DISTINCT r.place - o.place FROM orders o JOIN returns r USING (id)"))
                .containsExactly("1");
    }

    @Test
    void keepsTheOrderBetweenTablesThatAreCaptured() throws IOException {
        postgres.run("CREATE TABLE returns (LIKE orders INCLUDING ALL); CREATE PUBLICATION shop FOR ALL TABLES");
        try (SinkTaskHarness task = startWithReturns()) {
            task.write(ordersAndReturns());

            assertThat(serverLogOf(() -> task.write(ordersAndReturns()))).doesNotContain("COPY public.returns");
        }
    }

    /** Returns the server's log of a second backlog, in which every fifth event deletes its row. */
    private String writeBacklogWithDeletes(JdbcSinkProperties sink) throws IOException {
        try (SinkTaskHarness task = sink.set("delete.enabled", "true").start()) {
            task.write(batch(i -> change(i, offset, i)));
            task.write(batch(i -> change(i, offset, i == 0 ? null : i)));
            String log = serverLogOf(() -> task.write(batch(i -> change(i, offset, i % 5 == 4 ? null : -i))));
            assertEqualToModel(task);
            return log;
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void deletesShareAStatementDespiteASecondUniqueKey(boolean versions) throws IOException {
        postgres.run("ALTER TABLE orders ADD UNIQUE (amount)");
        JdbcSinkProperties sink = versions
                ? properties("upsert").set("version.from", "header.version").set("version.column", "version")
                : properties("upsert");

        assertThat(writeBacklogWithDeletes(sink))
                .containsOnlyOnce("DELETE FROM public.orders ")
                .containsOnlyOnce("INSERT INTO public.orders ");
    }

    @Test
    void aDeleteStaysBeforeAnUpsertThatSpellsItsKeyDifferently() {
        postgres.run("ALTER TABLE orders ADD UNIQUE (amount)");
        try (SinkTaskHarness task = properties("upsert")
                .set("delete.enabled", "true")
                .set("accept.risks", "rounded-numbers")
                .start()) {
            task.write(batch(i -> change(i, offset, i == 0 ? null : i)));
            offset++;
            SinkRecord delete = SinkRecords.row(offset - 1, SinkRecords.id(offset), "007", null, offset);
            task.write(batch(i -> i == 0 ? delete : change(i, offset, -i)));

            assertEqualToModel(task);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"CREATE TABLE lines (id int REFERENCES orders ON DELETE CASCADE)", """
                CREATE TABLE audit (id int);
                CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN INSERT INTO audit (id) VALUES (old.id); RETURN NULL; END';
                CREATE TRIGGER note AFTER UPDATE OR DELETE ON orders FOR EACH ROW EXECUTE FUNCTION note()"""})
    void deletesThatReachAnotherTableKeepTheirPlacesAndNeedNoArrays(String reach) throws IOException {
        postgres.run("ALTER TABLE orders ADD UNIQUE (amount); " + reach);

        String log = writeBacklogWithDeletes(properties("upsert").set("transaction.per.event", "never"));

        assertThat(log.lines().filter(line -> line.contains("DELETE FROM public.orders ")))
                .hasSize(BATCH / 5)
                .noneMatch(line -> line.contains("unnest"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"double precision", "int", "numeric"})
    void insertsAreCopiedWithTheTypeThatAMigrationGivesTheColumn(String type) throws IOException {
        try (SinkTaskHarness task = properties("insert").start()) {
            assertThat(serverLogOf(() -> task.write(batch(i -> newRow())))).contains("COPY public.orders");
            postgres.run("ALTER TABLE orders ALTER amount TYPE " + type);
            task.write(batch(i -> newRow()));

            assertEqualToModel(task);
        }
    }

    @Test
    void aTriggerThatAMigrationAddsSeesTheEventsInTheirOrder() {
        try (SinkTaskHarness task = properties("upsert").start()) {
            task.write(batch(i -> newRow()));
            postgres.run("CREATE TABLE audit (place serial, amount bigint);"
                    + "CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN INSERT INTO audit (amount) VALUES (new.amount); RETURN new; END';"
                    + "CREATE TRIGGER note AFTER UPDATE ON orders FOR EACH ROW EXECUTE FUNCTION note()");
            task.write(batch(i -> change(random.nextInt(BATCH), offset, i)));
        }
        assertThat(postgres.rows("SELECT amount FROM audit ORDER BY place"))
                .isEqualTo(IntStream.range(0, BATCH).mapToObj(Integer::toString).toList());
    }

    /** The next record, which repeats an event of the first batch. */
    private SinkRecord duplicateOf(int position) {
        offset++;
        return SinkRecords.row(offset - 1, SinkRecords.id(position + 1), position, Map.of("amount", position), 1);
    }

    @Test
    void claimsTheFirstBacklogOfATableOnce() throws IOException {
        try (SinkTaskHarness task = properties("upsert").start()) {
            assertThat(serverLogOf(() -> task.write(batch(i -> newRow()))))
                    .containsOnlyOnce("INSERT INTO \"processed_events\"");
            assertEqualToModel(task);
        }
    }

    @Test
    void commitsTheFirstBacklogOfATableWithATriggerEventByEvent() {
        postgres.run(JdbcSinkProperties.triggerOn("orders"));
        try (SinkTaskHarness task = properties("upsert").start()) {
            task.write(batch(i -> newRow()));
        }
        assertThat(postgres.rows("SELECT DISTINCT xmin::text FROM orders")).hasSize(BATCH);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DROP TABLE orders",
                "ALTER TABLE orders DROP amount",
                "ALTER TABLE orders DROP CONSTRAINT orders_pkey"
            })
    void skipsABacklogOfDuplicatesWhoseTableNoLongerFits(String migration) {
        try (SinkTaskHarness task =
                properties("upsert").set("table.name.format", "${topic}").start()) {
            task.write(batch(i -> change(i, 1, i)));
        }
        postgres.run(migration);
        try (SinkTaskHarness task =
                properties("upsert").set("table.name.format", "${topic}").start()) {
            task.write(batch(this::duplicateOf));

            assertThat(task.count(Outcome.DUPLICATE)).isEqualTo(BATCH);
        }
    }
}
