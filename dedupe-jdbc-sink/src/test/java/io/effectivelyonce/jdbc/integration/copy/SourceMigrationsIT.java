package io.effectivelyonce.jdbc.integration.copy;

import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.reporting.Cases;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.math.BigDecimal;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A followed table changes, or its records lack something, and the copy is as it was. */
class SourceMigrationsIT {
    private static final SchemaAndValue MOMENT = micros("MicroTimestamp", 1_709_208_000_500_000L);

    private record Migration(String before, Object value, String after, String stored) {}

    private static final List<Migration> MIGRATIONS = List.of(
            new Migration("date", MOMENT, "timestamp without time zone", "2024-02-29 12:00:00.5"),
            new Migration("timestamp(0)", MOMENT, "timestamp without time zone", "2024-02-29 12:00:00.5"),
            new Migration("time", micros("MicroTime", 30 * 3_600_000_000L), "interval", "30:00:00"),
            new Migration("time", micros("MicroTime", -1_000_000), "interval", "-00:00:01"),
            new Migration("time", micros("MicroTime", 24 * 3_600_000_000L), "time without time zone", "24:00:00"),
            new Migration("int", "01067", "text", "01067"),
            new Migration("int", "1067", "integer", "1067"),
            new Migration("int", new SchemaAndValue(Schema.INT64_SCHEMA, 3_000_000_000L), "bigint", "3000000000"),
            new Migration("int", decimal("10.75"), "numeric", "10.75"),
            new Migration("int", decimal("-1.2"), "numeric", "-1.2"),
            new Migration("numeric(5,2)", decimal("-1234"), "numeric", "-1234"),
            new Migration("numeric(5,2)", decimal("1.2345"), "numeric", "1.2345"),
            new Migration("numeric(5,2)", decimal("1000"), "numeric", "1000"),
            new Migration("numeric(5,2)", decimal("999.990"), "numeric(5,2)", "999.99"),
            new Migration(
                    "real",
                    new SchemaAndValue(Schema.FLOAT64_SCHEMA, 0.123456789012),
                    "double precision",
                    "0.123456789012"),
            new Migration("varchar(3)", "abc ", "text", "abc "),
            new Migration("boolean", "yes", "text", "yes"),
            new Migration("uuid", "legacy-7", "text", "legacy-7"),
            new Migration(
                    "int[]",
                    new SchemaAndValue(SchemaBuilder.array(Schema.STRING_SCHEMA).build(), List.of("01")),
                    "text[]",
                    "{01}"));

    @RegisterExtension
    static final PostgresExtension postgres =
            new PostgresExtension("CREATE TABLE orders (id int PRIMARY KEY, zip int, kafka_offset bigint)");

    private final SourceRows orders = new SourceRows("orders");

    private static SchemaAndValue micros(String type, long value) {
        return new SchemaAndValue(
                SchemaBuilder.int64().name("io.debezium.time." + type).build(), value);
    }

    private static SchemaAndValue decimal(String text) {
        return new SchemaAndValue(Decimal.schema(new BigDecimal(text).scale()), new BigDecimal(text));
    }

    @Test
    @Tag("compatibility")
    void aColumnIsWidenedOnlyIfItWouldChangeOrRefuseTheValue() {
        try (SinkTaskHarness task = SourceRows.sink(postgres, "orders").start()) {
            for (Migration migration : Cases.sample(6, MIGRATIONS)) {
                String column = "c" + MIGRATIONS.indexOf(migration);
                postgres.run("ALTER TABLE orders ADD " + column + " " + migration.before());
                task.write(orders.put(1, column, migration.value()));
                assertThat(postgres.rows("SELECT format_type(atttypid, atttypmod), " + column
                                + "::text FROM orders, pg_attribute"
                                + " WHERE attrelid = orders.tableoid AND attname = '" + column + "'"))
                        .containsExactly(migration.after() + " " + migration.stored());
            }
        }
    }

    @Test
    void aSinkThatMayNotWidenWaitsAndNamesTheStatement() {
        assertThat(widenByHand("false", "orders"))
                .contains("auto.evolve is false", "with: ALTER TABLE public.orders ALTER COLUMN \"zip\" TYPE text");
    }

    @ParameterizedTest
    @CsvSource({
        "false, orders, auto.evolve is false",
        "true, orders, used by a view",
        "false, shown, auto.evolve is false"
    })
    void theAdviceForAColumnUnderViewsWorksAndRestoresThem(String evolve, String target, String reason) {
        postgres.run("""
                CREATE VIEW shown WITH (security_barrier) AS SELECT * FROM orders;
                CREATE MATERIALIZED VIEW "Zips" AS SELECT o.zip, E'a;  b\\nc' AS note FROM shown JOIN orders o USING (id);
                CREATE INDEX ON "Zips" (zip); COMMENT ON COLUMN shown.zip IS 'it''s short'; COMMENT ON VIEW shown IS E'all\\nof \\\\ it';
                GRANT SELECT ON shown TO PUBLIC; ALTER TABLE "Zips" OWNER TO pg_read_all_data""");
        String views =
                "SELECT relname, relowner, relacl, reloptions, relhasindex, pg_get_viewdef(oid), obj_description(oid),"
                        + " col_description(oid, 2) FROM pg_class WHERE relname IN ('shown', 'Zips') ORDER BY 1";
        List<String> before = postgres.rows(views);

        assertThat(widenByHand(evolve, target)).contains(reason);
        assertThat(postgres.rows(views)).isEqualTo(before);
    }

    /** Runs the SQL that the log advises, and returns the log. */
    private String widenByHand(String evolve, String target) {
        Pattern advice = Pattern.compile("(?s)widen it with: (BEGIN;.*?COMMIT|ALTER .*? TYPE text)");
        try (LogCapture log = new LogCapture();
                SinkTaskHarness task = SourceRows.sink(postgres, "orders")
                        .set("table.name.format", target)
                        .set("auto.evolve", evolve)
                        .start()) {
            task.put(orders.put(1, "zip", "01067")).awaitWaiting();
            Matcher found = await().until(() -> advice.matcher(log.text()), Matcher::find);
            postgres.run(found.group(1));
            task.awaitOutcomes();
            assertThat(postgres.rows("SELECT zip FROM orders")).containsExactly("01067");
            return log.text();
        }
    }

    @Test
    void aReplayOfValuesFromBeforeAMigrationWidensNothing() {
        postgres.run("INSERT INTO orders VALUES (1, 1067, 5)");
        // The offsets table doesn't show that the row comes from this partition.
        try (SinkTaskHarness task = SourceRows.sink(postgres, "orders")
                .set("behavior.on.too.old", "skip")
                .start()) {
            assertThat(task.write(orders.put(1, "zip", "unknown")).count(Outcome.STALE))
                    .isOne();
        }
        assertThat(postgres.rows("SELECT pg_typeof(zip) FROM orders")).containsExactly("integer");
    }

    @Test
    void whatTheRecordsLeaveOutOrAColumnConvertsIsLoggedOnce() {
        postgres.run("ALTER TABLE orders ADD due timestamp");
        try (LogCapture log = new LogCapture();
                SinkTaskHarness task = SourceRows.sink(postgres, "orders").start()) {
            task.write(orders.put(1, "note", "long", "total", 5, "due", "2024-02-29"));
            task.write(
                    orders.put(1, "note", "__debezium_unavailable_value"),
                    orders.put(1, "note", "__debezium_unavailable_value"));
            assertThat(log.text())
                    .containsOnlyOnce("Field total of topic orders is no longer in the records")
                    .containsOnlyOnce("REPLICA IDENTITY FULL")
                    .containsOnlyOnce("ALTER COLUMN \"due\" TYPE text");
        }
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void namesTableOfDebeziumsSink(String create) {
        postgres.run("CREATE TABLE depot_stock_crate (id int PRIMARY KEY, kafka_offset bigint)");
        SinkRecord crate = new SourceRows("depot.stock.crate").put(1, "id", 1);
        JdbcSinkProperties setup =
                SourceRows.sink(postgres, "depot.stock.box,depot.stock.crate").set("auto.create", create);
        assertThat(setup.problems().toString())
                .contains("RegexRouter with regex=(.*)[.](.*)[.](.*) and replacement=$1_$2_$3")
                .doesNotContain("=depot_stock_crate");

        String fix = "set table.name.format=depot_stock_crate";
        setup.set("topics", "depot.stock.crate");
        assertThat(setup.problems().toString()).contains(fix).doesNotContain("${topic");
        try (SinkTaskHarness task = setup.start()) {
            assertThatThrownBy(() -> task.write(crate)).hasMessageContaining(fix);
        }
        try (SinkTaskHarness task =
                setup.set("table.name.format", "depot_stock_crate").start()) {
            task.write(crate);
        }
        assertThat(postgres.count("depot_stock_crate")).isOne();
    }

    @Test
    void warnsOfTableBesideDebeziums() {
        postgres.run("CREATE TABLE depot_crate (id int PRIMARY KEY)");
        JdbcSinkProperties setup = SourceRows.sink(postgres, "depot.crate")
                .set("auto.create", "true")
                .set("table.name.format", "\"${topic}\"");

        String log = LogCapture.during(() -> assertThat(setup.problems()).isEmpty());

        assertThat(log).contains("creates a second table", "set table.name.format=depot_crate");
    }

    @Test
    void aTopicWhoseDotsMakeAMissingSchemaIsToldToQuoteThem() {
        SourceRows people = new SourceRows("crm.eu.person-hist");
        JdbcSinkProperties setup =
                SourceRows.sink(postgres, "crm.eu.person-hist").set("auto.create", "true");
        assertThat(setup.problems().toString()).contains("\"${topic}\" with the quotes");
        SinkRecord person = people.put(1, "id", 1);
        try (SinkTaskHarness task = setup.start()) {
            assertThatThrownBy(() -> task.write(person)).hasMessageContaining("\"${topic}\" with the quotes");
        }
        try (SinkTaskHarness task =
                setup.set("table.name.format", "\"${topic}\"").start()) {
            task.write(person);
        }
        assertThat(postgres.count("\"crm.eu.person-hist\"")).isOne();
    }
}
