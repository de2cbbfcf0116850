package io.effectivelyonce.jdbc.integration.tables;

import static io.effectivelyonce.sink.testing.SinkRecords.fields;
import static io.effectivelyonce.sink.testing.SinkRecords.row;
import static io.effectivelyonce.sink.testing.SinkRecords.tombstone;
import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.database.IdentifierSyntax;
import io.effectivelyonce.database.PrintedSql;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import io.effectivelyonce.sink.testing.Waiting;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tables that the sink creates, columns that it adds, and tables that others alter in the meantime. */
class SchemaEvolutionIT {
    private static final Schema NARROW =
            SchemaBuilder.struct().field("v", Schema.OPTIONAL_STRING_SCHEMA).build();

    private static final Schema WIDE = SchemaBuilder.struct()
            .field("v", Schema.OPTIONAL_STRING_SCHEMA)
            .field("w", Schema.INT32_SCHEMA)
            .build();

    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension();

    private static JdbcSinkProperties upserts() {
        return JdbcSinkProperties.rows(postgres)
                .set("insert.mode", "upsert")
                .set("pk.mode", "record_key")
                .set("pk.fields", "id")
                .set("delete.enabled", "true");
    }

    private static Struct narrow(String v) {
        return new Struct(NARROW).put("v", v);
    }

    private static Struct wide(String v, int w) {
        return new Struct(WIDE).put("v", v).put("w", w);
    }

    @Test
    void manyTasksThatStartAtOnceCreateOneTableAndOneColumn() {
        List<SinkTaskHarness> tasks = new ArrayList<>();
        for (int n = 0; n < 4; n++) {
            tasks.add(upserts()
                    .set("auto.create", "true")
                    .set("auto.evolve", "true")
                    .set("version.from", "offset")
                    .set("version.column", "version")
                    .start());
        }
        for (int n = 0; n < 4; n++) {
            TopicPartition own = new TopicPartition("orders", n);
            tasks.get(n)
                    .put(
                            SinkRecords.at(own, row(n, n, narrow("a"))),
                            SinkRecords.at(own, row(10 + n, n, wide("b", n))));
        }
        tasks.forEach(SinkTaskHarness::awaitOutcomes);
        tasks.forEach(task -> assertThat(task.deadLetters()).isEmpty());
        tasks.forEach(SinkTaskHarness::close);
        assertThat(postgres.rows("SELECT id, v, w FROM orders ORDER BY id"))
                .containsExactly("0 b 0", "1 b 1", "2 b 2", "3 b 3");
        assertThat(postgres.rows(
                        "SELECT conname FROM pg_constraint WHERE conrelid = 'orders'::regclass AND contype = 'p'"))
                .containsExactly("orders_pkey");
    }

    @Test
    void printsSqlThatWorksForNameWithLineBreak() {
        String name = "a\n\"\\\u001b";
        postgres.run("CREATE TABLE orders (id int PRIMARY KEY, " + IdentifierSyntax.POSTGRES.quoted(name) + " real)");

        String printed = PrintedSql.of(
                "ALTER TABLE orders ALTER " + IdentifierSyntax.POSTGRES.quoted(name) + " TYPE double precision");
        assertThat(printed).doesNotContain("\n", "\u001b");
        postgres.run(printed);

        String literal = PrintedSql.literal(IdentifierSyntax.POSTGRES, name);
        assertThat(literal).doesNotContain("\n", "\u001b");
        assertThat(postgres.rows(
                        "SELECT atttypid::regtype FROM pg_attribute WHERE attrelid = 'orders'::regclass AND attname = "
                                + literal))
                .containsExactly("double precision");
    }

    @Test
    void refusesSchemaThatNoTableHolds() {
        SchemaBuilder fields = SchemaBuilder.struct();
        IntStream.range(0, 5_000).forEach(n -> fields.field("f" + n, Schema.OPTIONAL_INT32_SCHEMA));
        try (SinkTaskHarness task = upserts().set("auto.create", "true").start()) {
            assertThat(task.awaitFailureAt(row(0, 0, new Struct(fields.build()))))
                    .hasMessageContainingAll("more than 4096 fields", "fields.whitelist");
        }
    }

    /** A check of the whole record for each of its fields would take many minutes. */
    @Test
    void rejectsRecordWithVeryManyUnknownFields() {
        postgres.run("CREATE TABLE orders (id int PRIMARY KEY)");
        Map<String, Integer> fields =
                IntStream.range(0, 200_000).boxed().collect(Collectors.toMap(n -> "f" + n, n -> n));
        try (SinkTaskHarness task = upserts().start()) {
            assertThat(task.write(row(0, 0, fields)).deadLetters()).hasSize(1);
        }
    }

    @Test
    void keepsPrecisionOfColumnOutsideReplica() {
        postgres.run("CREATE TABLE orders (id int PRIMARY KEY, price real)");
        Schema schema =
                SchemaBuilder.struct().field("price", Schema.FLOAT64_SCHEMA).build();
        try (SinkTaskHarness task = upserts().set("auto.evolve", "true").start()) {
            task.write(row(0, 0, new Struct(schema).put("price", 1234567.89)));
        }
        assertThat(postgres.rows("SELECT price::text::numeric FROM orders")).containsExactly("1234567.9");
    }

    @ParameterizedTest
    @CsvSource({
        "orders, V, quote.sql.identifiers=never",
        "orders, firstName, renames=firstName:first_name",
        "Orders, v, quote.sql.identifiers=never"
    })
    void refusesTwinOfTableOrColumn(String table, String field, String fix) {
        Schema schema =
                SchemaBuilder.struct().field(field, Schema.STRING_SCHEMA).build();
        postgres.run("CREATE TABLE orders (id int PRIMARY KEY, v text, first_name text)");
        try (SinkTaskHarness task = upserts()
                .set("auto.create", "true")
                .set("auto.evolve", "true")
                .set("table.name.format", table)
                .start()) {
            assertThat(task.awaitFailureAt(row(0, 1, new Struct(schema).put(field, "a"))))
                    .hasMessageContainingAll("beside", fix);
        }
        assertThat(postgres.count("information_schema.columns WHERE lower(table_name) = 'orders'"))
                .isEqualTo(3);
    }

    @Test
    void addsTwinColumnIfRecordHasBoth() {
        Schema schema = SchemaBuilder.struct()
                .field("v", Schema.STRING_SCHEMA)
                .field("V", Schema.STRING_SCHEMA)
                .build();
        postgres.run("CREATE TABLE orders (id int PRIMARY KEY, v text)");
        try (SinkTaskHarness task = upserts().set("auto.evolve", "true").start()) {
            task.write(row(0, 1, new Struct(schema).put("v", "a").put("V", "b")));
        }
        assertThat(postgres.rows("SELECT * FROM orders")).containsExactly("1 a b");
    }

    @Test
    void aTombstoneThatComesFirstCreatesTheTableIfColumnsCanBeAdded() {
        try (SinkTaskHarness task =
                upserts().set("auto.create", "true").set("auto.evolve", "true").start()) {
            task.write(tombstone(0, 1));
            task.write(row(1, 2, wide("a", 1)));
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(postgres.rows("SELECT * FROM orders")).containsExactly("2 a 1");
    }

    @Test
    void createsFirstTableAfterPasswordWasRotated() {
        postgres.run("CREATE ROLE creator LOGIN PASSWORD 'first'; GRANT CREATE ON SCHEMA public TO creator");
        JdbcSinkProperties setup = upserts()
                .set("auto.create", "true")
                .set("connection.user", "creator")
                .set("connection.password", "first");
        SinkRecord first = row(0, 1, narrow("a"));
        try (SinkTaskHarness task = setup.start()) {
            task.assign(new TopicPartition(first.topic(), first.kafkaPartition()));
            Waiting.await()
                    .pollInSameThread()
                    .until(() -> !task.poll().preCommit().isEmpty());
            postgres.run("ALTER ROLE creator PASSWORD 'second'");
            task.context().configure(setup.set("connection.password", "second").config());

            task.write(first);
        }
        assertThat(postgres.count("orders")).isOne();
        postgres.run("DROP OWNED BY creator CASCADE; DROP ROLE creator");
    }

    @Test
    void aColumnIsAddedAlsoAfterThePasswordWasRotated() {
        postgres.run("CREATE ROLE maker LOGIN PASSWORD 'first'; GRANT CREATE ON SCHEMA public TO maker");
        JdbcSinkProperties setup = upserts()
                .set("auto.create", "true")
                .set("auto.evolve", "true")
                .set("connection.user", "maker")
                .set("connection.password", "first");
        try (SinkTaskHarness task = setup.start()) {
            task.write(row(0, 1, narrow("a")));
            postgres.run("ALTER ROLE maker PASSWORD 'second'");
            postgres.rows("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'maker'");
            task.context().configure(setup.set("connection.password", "second").config());
            task.write(row(1, 2, wide("b", 5)));
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(postgres.rows("SELECT id, v, w FROM orders ORDER BY id")).containsExactly("1 a null", "2 b 5");
        postgres.run("DROP OWNED BY maker CASCADE; DROP ROLE maker");
    }

    @Test
    void aMissingColumnIsWaitedForOnceSomethingWasWritten() {
        postgres.run("CREATE TABLE orders (id int PRIMARY KEY, v text)");
        try (SinkTaskHarness task = upserts().start()) {
            assertThatThrownBy(() -> task.write(row(0, 1, wide("a", 1))))
                    .hasMessageContaining("no column \"w\"")
                    .hasMessageContaining("auto.evolve");
            assertThat(task.deadLetters()).isEmpty();
        }
        try (SinkTaskHarness task = upserts().start()) {
            task.write(row(0, 1, narrow("a")));
            task.put(row(1, 2, narrow("b")), row(2, 3, wide("c", 3)), row(3, 4, narrow("d")));
            await().untilAsserted(() -> {
                task.put();
                assertThat(task.committable()).isEqualTo(2);
            });
            postgres.run("ALTER TABLE orders ADD w int");
            task.awaitOutcomes();
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(postgres.rows("SELECT id, v, coalesce(w, 0) FROM orders ORDER BY id"))
                .containsExactly("1 a 0", "2 b 0", "3 c 3", "4 d 0");
    }

    @Test
    void theLockForAColumnIsNotWaitedForAndNothingIsRejected() throws SQLException {
        postgres.run("CREATE TABLE orders (id int PRIMARY KEY, v text)");
        try (Connection reader = postgres.connection();
                Statement reading = reader.createStatement();
                SinkTaskHarness task = upserts().set("auto.evolve", "true").start()) {
            task.write(row(0, 1, narrow("a")));
            reader.setAutoCommit(false);
            reading.execute("SELECT * FROM orders");
            task.put(row(1, 2, wide("b", 2)));
            await().until(() -> postgres.rows("SELECT query FROM pg_stat_activity WHERE wait_event_type = 'Lock'"
                                    + " AND query LIKE 'ALTER TABLE%'")
                            .size()
                    == 1);
            reader.rollback();
            task.awaitOutcomes();
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(postgres.rows("SELECT id, v, coalesce(w, 0) FROM orders ORDER BY id"))
                .containsExactly("1 a 0", "2 b 2");
    }

    @Test
    void aTableThatIsAlteredInTheMeantimeIsReadAgain() {
        postgres.run("CREATE TABLE orders (id int PRIMARY KEY, v text, n int, p numeric(6,1), b bytea)");
        try (SinkTaskHarness task = upserts().start()) {
            // often enough for the server to cache plans
            for (int offset = 0; offset < 8; offset++) {
                task.write(row(offset, 1, fields("v", "a", "n", 1, "p", "1.5")));
            }
            postgres.run(
                    "ALTER TABLE orders ALTER n TYPE bigint, ALTER p TYPE numeric(10,4), ALTER b TYPE text USING 'x'");
            task.write(row(10, 1, fields("v", "b", "n", 3_000_000_000L, "p", "1.2345")));
            assertThat(task.deadLetters()).isEmpty();
            assertThat(postgres.rows("SELECT v, n, p FROM orders")).containsExactly("b 3000000000 1.2345");
            postgres.run("ALTER TABLE orders DROP COLUMN v, ADD COLUMN u int NOT NULL DEFAULT 5");
            task.write(row(11, 1, fields("n", 4, "u", 6)));
            postgres.run("ALTER TABLE orders DROP CONSTRAINT orders_pkey, ALTER id TYPE text, ADD PRIMARY KEY (id)");
            task.write(row(12, 1, fields("n", 5)), row(13, "x", fields("n", 6)));
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(postgres.rows("SELECT id, n, coalesce(p, 0), u FROM orders ORDER BY id"))
                .containsExactly("1 5 1.2345 6", "x 6 0 5");
    }

    @Test
    void recognisesDuplicateAfterDroppedColumn() {
        postgres.run("CREATE TABLE orders (id int PRIMARY KEY, v text, w int)");
        try (SinkTaskHarness task = upserts().start()) {
            task.write(row(0, 1, wide("a", 1)), row(1, 2, fields("v", "b", "w", 2)));
        }
        postgres.run("ALTER TABLE orders DROP w");
        try (SinkTaskHarness task = upserts().start()) {
            task.write(row(0, 1, wide("a", 1)), row(1, 2, fields("v", "b", "w", 2)), row(2, 3, narrow("c")));
            assertThat(task.deadLetters()).isEmpty();
            assertThat(task.count(Outcome.DUPLICATE)).isEqualTo(2);
        }
        assertThat(postgres.rows("SELECT * FROM orders ORDER BY id")).containsExactly("1 a", "2 b", "3 c");
    }

    @Test
    void aKeyWithoutNamedFieldsDoesNotDependOnTheirOrder() {
        postgres.run("CREATE TABLE orders (a int, b int, v text, version bigint, PRIMARY KEY (a, b))");
        Schema oneWay = SchemaBuilder.struct()
                .field("a", Schema.INT32_SCHEMA)
                .field("b", Schema.INT32_SCHEMA)
                .build();
        Schema otherWay = SchemaBuilder.struct()
                .field("b", Schema.INT32_SCHEMA)
                .field("a", Schema.INT32_SCHEMA)
                .build();
        try (SinkTaskHarness task = upserts()
                .without("pk.fields")
                .set("version.from", "header.version")
                .set("version.column", "version")
                .start()) {
            task.write(SinkRecords.versionedRow(
                    0, 3, new Struct(oneWay).put("a", 1).put("b", 2), null));
            task.write(SinkRecords.versionedRow(
                    1, 2, new Struct(otherWay).put("a", 1).put("b", 2), fields("v", "late")));
            assertThat(task.count(Outcome.STALE)).isEqualTo(1);
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(postgres.count("orders")).isZero();
    }
}
