package io.effectivelyonce.jdbc.postgres.statement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.jdbc.integration.Variants;
import io.effectivelyonce.jdbc.statement.StatementExplanation;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.localstack.Sampled;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares batches in a shared transaction with single events, on tables that have audit triggers. */
@Sampled
class AppendingTriggersIT {
    /** A batch has enough rows for COPY. */
    private static final int BATCH = 60;

    private static final long SEED = Long.getLong("seed", 22);
    private static final String INSERT = "INSERT INTO orders (id, n) VALUES (:key, :n)";
    private static final String APPEND = "INSERT INTO audit (what) VALUES (%s);";
    private static final String COUNT = "(SELECT count(*) FROM orders)";

    private static final String TABLE =
            "CREATE TABLE orders (id text PRIMARY KEY, n int CHECK (n >= 0), version bigint)";
    private static final String PARTITIONS = """
             PARTITION BY HASH (id);
            CREATE TABLE orders_0 PARTITION OF orders FOR VALUES WITH (MODULUS 2, REMAINDER 0);
            CREATE TABLE orders_1 PARTITION OF orders FOR VALUES WITH (MODULUS 2, REMAINDER 1)""";

    private static final String AUDIT = """
            ;
            CREATE TABLE audit (number bigserial, at timestamptz DEFAULT now(), what text, n int CHECK (n < 1000));
            CREATE FUNCTION counted() RETURNS bigint LANGUAGE sql AS 'SELECT count(*) FROM orders';
            CREATE FUNCTION audit() RETURNS trigger LANGUAGE plpgsql AS $$
            BEGIN
                IF TG_OP = 'DELETE' THEN
                    INSERT INTO audit (what) SELECT concat('DELETE ', OLD.*);
                    RETURN OLD;
                ELSIF OLD IS DISTINCT FROM NEW THEN
                    INSERT INTO public.audit (what, n) VALUES (concat(TG_OP, to_jsonb(OLD), to_jsonb(NEW)), NEW.n);
                END IF;
                RETURN NEW;
            END $$;
            CREATE TRIGGER audit AFTER INSERT OR UPDATE OR DELETE ON orders FOR EACH ROW EXECUTE FUNCTION audit();
            """;

    private static final String TRIGGER_ON_AUDIT = """
            CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN NEW.what = counted(); RETURN NEW; END';
            CREATE TRIGGER note BEFORE INSERT ON audit FOR EACH ROW EXECUTE FUNCTION note()""";

    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension();

    enum Sink {
        INSERT_STATEMENT,
        UPSERT_STATEMENT,
        TABLE_INSERT,
        TABLE_UPSERT,
        TABLE_VERSIONS;

        boolean upserts() {
            return this != INSERT_STATEMENT && this != TABLE_INSERT;
        }

        JdbcSinkProperties properties() {
            JdbcSinkProperties statements = JdbcSinkProperties.oneStatement(postgres);
            JdbcSinkProperties table = JdbcSinkProperties.rows(postgres)
                    .set("pk.mode", "record_key")
                    .set("pk.fields", "id");
            return switch (this) {
                case INSERT_STATEMENT -> statements.set("statements.one.sql", INSERT);
                case UPSERT_STATEMENT ->
                    statements
                            .set("statements", "one,remove,note")
                            .set("statements.one.sql", INSERT + " ON CONFLICT (id) DO UPDATE SET n = excluded.n")
                            .set("statements.one.when.in", "Changed,Noted")
                            .set("statements.remove.sql", "DELETE FROM orders WHERE id = :key")
                            .set("statements.remove.when.in", "Removed")
                            .set("statements.note.sql", "INSERT INTO audit (what) VALUES (:key)")
                            .set("statements.note.when.in", "Noted");
                case TABLE_INSERT -> table.set("insert.mode", "insert");
                case TABLE_UPSERT -> table.set("insert.mode", "upsert").set("delete.enabled", "true");
                case TABLE_VERSIONS ->
                    TABLE_UPSERT
                            .properties()
                            .set("version.from", "header.version")
                            .set("version.column", "version");
            };
        }
    }

    /** Holds everything that has to equal the result of single events. */
    record Result(List<String> orders, List<String> audit, List<Long> rejected) {}

    private static JdbcSinkProperties batches(Sink sink, String transactionPerEvent) {
        return sink.properties()
                .set("transaction.per.event", transactionPerEvent)
                .set("batch.size", Integer.toString(BATCH))
                .set("foreign.key.wait.ms", "0")
                .set("linger.ms", transactionPerEvent.equals("never") ? "20000" : "0");
    }

    private static Result run(String tables, Sink sink, String transactionPerEvent, Consumer<SinkTaskHarness> work) {
        postgres.run("DROP SCHEMA public CASCADE; CREATE SCHEMA public; " + tables);
        try (SinkTaskHarness task = batches(sink, transactionPerEvent).start()) {
            work.accept(task);
            return new Result(
                    postgres.rows("SELECT * FROM orders ORDER BY id"),
                    postgres.rows("SELECT what FROM audit ORDER BY number"),
                    task.deadLetters().stream()
                            .map(letter -> letter.record().kafkaOffset())
                            .sorted()
                            .toList());
        }
    }

    /** Returns the log of the batches, whose rows remain in the tables. */
    private static String assertSameAsSingleEvents(String tables, Sink sink, Consumer<SinkTaskHarness> work) {
        Result single = run(tables, sink, "always", work);
        assertThat(single.audit()).isNotEmpty();
        return LogCapture.during(() ->
                assertThat(run(tables, sink, "never", work)).as("seed %d", SEED).isEqualTo(single));
    }

    private static long maxRowsOfOneStatement() {
        return Long.parseLong(
                postgres.rows("SELECT count(*) FROM orders GROUP BY xmin::text, cmin::text ORDER BY 1 DESC")
                        .get(0));
    }

    private static SinkRecord event(int offset, int id, String type, int key, long version, int n) {
        return SinkRecords.topic("orders")
                .offset(offset)
                .id(SinkRecords.id(id))
                .header("eventType", type)
                .version(version)
                .key("k" + key)
                .value(type.equals("Removed") ? null : Map.of("n", n));
    }

    /** Returns a batch of valid events for new rows, which are not in the order of their keys. */
    private static List<SinkRecord> newRows(int batch) {
        List<Integer> keys = new ArrayList<>(IntStream.range(0, BATCH).boxed().toList());
        Collections.shuffle(keys, new Random(SEED));
        int first = batch * BATCH;
        return IntStream.range(0, BATCH)
                .mapToObj(i -> event(first + i, first + i, "Changed", first + keys.get(i), first + i, i))
                .toList();
    }

    /** Returns events with repeated keys, deletes, duplicates, old versions, and values that either table refuses. */
    private static List<SinkRecord> mixed(Sink sink, int fromBatch, int toBatch) {
        Random random = new Random(SEED);
        List<SinkRecord> records = new ArrayList<>();
        for (int offset = fromBatch * BATCH; offset < toBatch * BATCH; offset++) {
            int kind = random.nextInt(100);
            int key = sink.upserts() || kind == 0 ? random.nextInt(2 * BATCH) : offset;
            String type = kind < 4 && sink.upserts() ? "Removed" : kind < 8 ? "Noted" : "Changed";
            int id = kind > 94 ? random.nextInt(offset) : offset;
            int n = offset % 150 == 0 ? -1 : offset % 150 == 75 ? 1000 : random.nextInt(4);
            records.add(event(offset, id, type, key, offset - random.nextInt(BATCH), n));
        }
        return records;
    }

    static List<Arguments> sinksAndTables() {
        return Variants.ofEach(Stream.of(Sink.values())
                .map(sink -> List.of(arguments(sink, false), arguments(sink, true)))
                .toList());
    }

    @ParameterizedTest
    @MethodSource("sinksAndTables")
    void appendsSameRowsAsSingleEvents(Sink sink, boolean partitioned) {
        String log = assertSameAsSingleEvents(TABLE + (partitioned ? PARTITIONS : "") + AUDIT, sink, task -> {
            task.write(newRows(0));
            task.write(mixed(sink, 1, 8));
            task.write(newRows(8));
            assertThat(task.deadLetters()).isNotEmpty();
        });

        assertThat(maxRowsOfOneStatement()).isGreaterThan(1);
        assertThat(log).contains("because the table's triggers only append rows to other tables");
    }

    private static String body(String statements) {
        return "CREATE OR REPLACE FUNCTION audit() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN " + statements
                + " RETURN NEW; END$$";
    }

    private static String trigger(String definition) {
        return "DROP TRIGGER audit ON orders; CREATE " + definition + " EXECUTE FUNCTION audit()";
    }

    private static List<Arguments> withBothModes(Arguments... cases) {
        return Variants.ofEach(Stream.of(cases)
                .map(each -> Stream.of(Sink.INSERT_STATEMENT, Sink.TABLE_UPSERT)
                        .map(sink -> arguments(each.get()[0], each.get()[1], sink))
                        .toList())
                .toList());
    }

    /** Each of these would have another result if the rows shared a statement. */
    static List<Arguments> triggersThatSeeLaterRows() {
        return withBothModes(
                arguments("it has a subquery", body(APPEND.formatted(COUNT))),
                arguments("it reads a table", body("INSERT INTO audit (what) SELECT count(*) FROM orders;")),
                arguments("it calls function counted", body(APPEND.formatted("counted()"))),
                arguments("audit has trigger note", TRIGGER_ON_AUDIT),
                arguments(
                        "which has a foreign key to the rows of the events",
                        "ALTER TABLE audit ADD FOREIGN KEY (what) REFERENCES orders; "
                                + body(APPEND.formatted(
                                        "CASE WHEN NEW.n > 0 THEN NEW.id WHEN NEW.id = 'k0' THEN 'k1' ELSE 'k0' END"))),
                arguments(
                        "use the same sequence",
                        "ALTER TABLE orders ALTER version SET DEFAULT nextval('audit_number_seq')"),
                arguments(
                        "it may use the sequence of its own table",
                        "ALTER TABLE orders ADD number int GENERATED ALWAYS AS IDENTITY; "
                                + body(APPEND.formatted("nextval('orders_number_seq')"))));
    }

    @ParameterizedTest(name = "{0}, {2}")
    @MethodSource("triggersThatSeeLaterRows")
    void sendsOtherTriggersRowByRow(String reason, String migration, Sink sink) {
        String log = assertSameAsSingleEvents(TABLE + AUDIT + migration, sink, task -> task.write(newRows(0)));

        assertThat(maxRowsOfOneStatement()).isOne();
        assertThat(log).contains("row by row", "orders has trigger audit, which may do more than append rows", reason);
    }

    static List<Arguments> migrations() {
        return withBothModes(
                arguments("it has a subquery", body(APPEND.formatted(COUNT))),
                arguments("audit has trigger note", TRIGGER_ON_AUDIT));
    }

    @ParameterizedTest(name = "{0}, {2}")
    @MethodSource("migrations")
    void noticesMigrationUnderRunningTask(String reason, String migration, Sink sink) {
        String log = assertSameAsSingleEvents(TABLE + AUDIT, sink, task -> {
            task.write(newRows(0));
            postgres.run(migration);
            task.write(newRows(1));
        });

        assertThat(maxRowsOfOneStatement()).isEqualTo(BATCH);
        assertThat(log).contains(reason);
    }

    private static StatementExplanation explainUpsert(String migration) {
        postgres.run("DROP SCHEMA public CASCADE; CREATE SCHEMA public; " + TABLE + AUDIT + migration);
        return Explanations.of(postgres, Sink.UPSERT_STATEMENT.properties().set("transaction.per.event", "never"))
                .get(0);
    }

    @Test
    void explainsWhatItCannotProve() {
        String row = "TRIGGER audit AFTER INSERT ON orders FOR EACH ROW";
        List<Map.Entry<String, String>> reasons = List.of(
                Map.entry(trigger(row.replace("AFTER", "BEFORE")), "not an ordinary AFTER ROW trigger"),
                Map.entry(trigger(row.replace("ROW", "STATEMENT")), "not an ordinary AFTER ROW trigger"),
                Map.entry(trigger("CONSTRAINT " + row), "not an ordinary AFTER ROW trigger"),
                Map.entry(trigger(row + " WHEN (counted() > 1)"), "it calls function counted"),
                Map.entry(
                        body("IF counted() > 1 THEN " + APPEND.formatted("1") + " END IF;"), "calls function counted"),
                Map.entry(body(APPEND.formatted("statement_timestamp()")), "calls function statement_timestamp"),
                Map.entry(body(APPEND.formatted("NEW.cmin")), "it reads a system column"),
                Map.entry(body(APPEND.formatted("(NEW).described")), "it may call a function as a field"),
                Map.entry(body("INSERT INTO audit VALUES (1) ON CONFLICT DO NOTHING;"), "it has ON CONFLICT"),
                Map.entry(body("INSERT INTO audit (what[" + COUNT + "]) VALUES (1);"), "it has a subquery"),
                Map.entry(body("INSERT INTO audit (SELECT count(*) FROM orders);"), "another form of INSERT"),
                Map.entry(body("UPDATE audit SET n = 1;"), "more than IF, INSERT and RETURN"),
                Map.entry(
                        body(APPEND.formatted("1") + " EXCEPTION WHEN OTHERS THEN"), "more than IF, INSERT and RETURN"),
                Map.entry(body(""), "it has no INSERT"),
                Map.entry(
                        trigger(row.replace("INSERT", "UPDATE")) + "; "
                                + body("INSERT INTO orders VALUES (NEW.id || '+');"),
                        "which the event itself may write"),
                Map.entry("ALTER FUNCTION audit SECURITY DEFINER", "names a table without its schema"),
                Map.entry("ALTER FUNCTION audit SET search_path = public", "names a table without its schema"),
                Map.entry("ALTER FUNCTION audit SET session_replication_role = replica", "it changes a setting"),
                Map.entry("ALTER TABLE audit ALTER n SET DEFAULT counted()", "calls function counted"),
                Map.entry("ALTER TABLE audit ENABLE ROW LEVEL SECURITY", "which has row security"),
                Map.entry("CREATE PUBLICATION two FOR TABLE orders, audit", "which logical decoding may read too"));

        for (Map.Entry<String, String> reason : reasons) {
            assertThat(explainUpsert(reason.getKey()).toString())
                    .as(reason.getKey())
                    .contains("row by row", reason.getValue());
        }
    }

    @Test
    void acceptsUsualVariants() {
        for (String migration : List.of(
                trigger("TRIGGER audit AFTER UPDATE ON orders FOR EACH ROW WHEN (OLD.* IS DISTINCT FROM NEW.*)"),
                body(
                                "INSERT INTO public.audit VALUES (nextval('audit_number_seq'), now(), current_user || txid_current());")
                        + " SECURITY DEFINER SET search_path = pg_catalog",
                "ALTER TABLE orders ADD number bigserial; CREATE PUBLICATION one FOR TABLE audit")) {
            assertThat(explainUpsert(migration).toString()).as(migration).contains("with arrays for many rows");
        }
    }

    /** Looking up a table in a schema that the role may not use would be an error. */
    @ParameterizedTest
    @EnumSource(names = {"INSERT_STATEMENT", "TABLE_UPSERT"})
    void goesOnAfterAuditSchemaIsHidden(Sink sink) {
        String role = sink.upserts() ? "upserter" : "inserter";
        postgres.run(TABLE + AUDIT + body("INSERT INTO hidden.audit (what) VALUES (NEW.id);") + """
                 SECURITY DEFINER; CREATE SCHEMA hidden; ALTER TABLE audit SET SCHEMA hidden;
                CREATE ROLE %1$s LOGIN PASSWORD 'secret'; GRANT ALL ON SCHEMA public, hidden TO %1$s;
                GRANT ALL ON orders TO %1$s""".formatted(role));

        try (LogCapture log = new LogCapture();
                SinkTaskHarness task = batches(sink, "never")
                        .set("connection.user", role)
                        .set("connection.password", "secret")
                        .start()) {
            task.write(newRows(0));
            postgres.run("REVOKE USAGE ON SCHEMA hidden FROM " + role);
            task.write(newRows(1));

            assertThat(log.text()).contains("only append rows", "the sink's role lacks USAGE on schema hidden");
        }
        assertThat(postgres.count("hidden.audit")).isEqualTo(2 * BATCH);
    }

    @ParameterizedTest
    @EnumSource(names = {"INSERT_STATEMENT", "TABLE_UPSERT"})
    void commitsEachEventByDefault(Sink sink) {
        String log = LogCapture.during(() -> run(TABLE + AUDIT, sink, "auto", task -> task.write(newRows(0))));

        assertThat(postgres.rows("SELECT count(DISTINCT xmin::text) FROM audit"))
                .containsExactly(Integer.toString(BATCH));
        assertThat(log).contains("orders has trigger audit. transaction.per.event=never is faster");
    }
}
