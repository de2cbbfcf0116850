package io.effectivelyonce.jdbc.integration.copy;

import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.reporting.Cases;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.math.BigDecimal;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.sink.SinkRecord;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Widening a column of a copy on PostgreSQL changes none of the values that the column has. */
class WideningIT {

    private static final String SMALL = "-32768|32767";
    private static final String INTEGERS = "-2147483648|2147483647|16777217";
    private static final String LONGS = "-9223372036854775808|9223372036854775807|9007199254740993";
    private static final String REALS = "48.137154|3.4028235e38|1e-45|16777216|NaN|-Infinity";
    private static final String DOUBLES = "0.30000000000000004|1.7976931348623157e308|5e-324|NaN|Infinity";
    private static final String DAYS = "4713-01-01 BC|0001-01-01|2024-03-31|99999-12-31|infinity|-infinity";
    private static final String MOMENTS = "4713-01-01 00:00:00+00 BC|2024-03-31 02:30:00+00|infinity";

    private static final SchemaAndValue FRACTION =
            new SchemaAndValue(Decimal.schema(21), new BigDecimal("0." + "1".repeat(21)));
    private static final SchemaAndValue MOMENT = debezium(SchemaBuilder.int64(), "time.MicroTimestamp", 1L);
    private static final SchemaAndValue ZONED =
            debezium(SchemaBuilder.string(), "time.ZonedTimestamp", "2024-02-29T12:00:00.000001Z");
    private static final SchemaAndValue MILLIS =
            new SchemaAndValue(Timestamp.SCHEMA, Timestamp.toLogical(Timestamp.SCHEMA, 1));
    private static final SchemaAndValue TIME = debezium(SchemaBuilder.int64(), "time.MicroTime", 1L);

    /** @param stored the column's values, separated by bars */
    private record Widening(String before, String stored, Object sent, String after) {}

    private static final List<Widening> WIDENINGS = List.of(
            new Widening("int2", SMALL, 70_000, "int4"),
            new Widening("int2", SMALL, 1L << 40, "int8"),
            new Widening("int2", SMALL, 0.5, "float8"),
            new Widening("int4", INTEGERS, 1L << 40, "int8"),
            new Widening("int4", INTEGERS, 0.5, "float8"),
            new Widening("int4", INTEGERS, 0.5f, "numeric"),
            new Widening("int4", INTEGERS, "A-1", "text"),
            new Widening("int8", LONGS, 0.5, "numeric"),
            new Widening("int8", LONGS, FRACTION, "numeric"),
            new Widening("numeric(30,20)", "-9999999999.99999999999999999999|NaN", FRACTION, "numeric"),
            new Widening("numeric(30,20)", "-9999999999.99999999999999999999|NaN", "A-1", "text"),
            new Widening("float4", REALS, 0.123456789012, "float8"),
            new Widening("float4", REALS, 16_777_217, "numeric"),
            new Widening("float4", REALS, "A-1", "text"),
            new Widening("float8", DOUBLES, FRACTION, "numeric"),
            new Widening("float8", DOUBLES, "A-1", "text"),
            new Widening("float8[]", "{0.30000000000000004,NULL}", listOf(FRACTION), "_numeric"),
            new Widening(
                    "int4[]", "{-2147483648,NULL}|{}", listOf(new SchemaAndValue(Schema.STRING_SCHEMA, "a")), "_text"),
            new Widening("varchar(3)", "a  |😀😀😀|", "long", "text"),
            new Widening("varchar(3)", "a  |{", debezium(SchemaBuilder.string(), "data.Json", "[1, 2]"), "text"),
            new Widening("char(3)", "a|😀😀😀", "long", "text"),
            new Widening("bool", "true|false", "maybe", "text"),
            new Widening("uuid", "ffffffff-ffff-ffff-ffff-ffffffffffff", "A-1", "text"),
            new Widening("date", DAYS, "soon", "text"),
            new Widening("date", DAYS, MOMENT, "timestamp"),
            new Widening("date", DAYS, ZONED, "timestamptz"),
            new Widening("timestamp(0)", MOMENTS, MILLIS, "timestamp"),
            new Widening("timestamp(0)", MOMENTS, ZONED, "timestamp"),
            new Widening("timestamptz(3)", MOMENTS, MOMENT, "timestamptz"),
            new Widening("timestamptz(3)[]", "{infinity}", listOf(MOMENT), "_timestamptz"),
            new Widening("time(0)", "00:00|24:00", TIME, "time"),
            new Widening("timetz(0)", "00:00+15|24:00-15", TIME, "timetz"),
            new Widening(
                    "time",
                    "00:00|23:59:59.999999|24:00",
                    debezium(SchemaBuilder.int64(), "time.MicroTime", -1L),
                    "interval"));

    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension();

    private final SourceRows orders = new SourceRows("orders");

    private static SchemaAndValue debezium(SchemaBuilder schema, String name, Object value) {
        return new SchemaAndValue(schema.name("io.debezium." + name).build(), value);
    }

    private static SchemaAndValue listOf(SchemaAndValue item) {
        return new SchemaAndValue(SchemaBuilder.array(item.schema()).build(), List.of(item.value()));
    }

    @Test
    @Tag("compatibility")
    void keepsStoredExtremes() {
        SoftAssertions softly = new SoftAssertions();
        postgres.run("SET TimeZone = 'UTC'");
        for (Widening widening : Cases.sample(6, WIDENINGS)) {
            try (SinkTaskHarness task = SourceRows.sink(postgres, "orders")
                    .set("offsets.mode", "none")
                    .set("retry.timeout.ms", "20000")
                    .set("db.timezone", "UTC")
                    .start()) {
                postgres.run("""
                        DROP TABLE IF EXISTS before, orders;
                        CREATE TABLE orders (id int PRIMARY KEY, v %1$s, kafka_offset bigint);
                        INSERT INTO orders SELECT n, text::%1$s FROM unnest(string_to_array('%2$s', '|')) WITH ORDINALITY t (text, n);
                        CREATE TABLE before AS TABLE orders""".formatted(widening.before(), widening.stored()));

                softly.assertThatCode(() -> task.write(orders.put(0, "v", widening.sent())))
                        .as("%s", widening)
                        .doesNotThrowAnyException();

                softly.assertThat(postgres.rows(
                                "SELECT typname, atttypmod FROM pg_attribute JOIN pg_type t ON t.oid = atttypid"
                                        + " WHERE attrelid = 'orders'::regclass AND attname = 'v'"))
                        .as("%s", widening)
                        .containsExactly(widening.after() + " -1");
                softly.assertThat(postgres.rows("SELECT b.v, o.v FROM before b JOIN orders o USING (id)"
                                + " WHERE b.v::text IS DISTINCT FROM o.v::text AND b.v IS DISTINCT FROM o.v::"
                                + widening.before()))
                        .as("%s", widening)
                        .isEmpty();
                softly.assertThat(task.deadLetters()).as("%s", widening).isEmpty();
            }
        }
        softly.assertAll();
    }

    @ParameterizedTest
    @CsvSource({"timestamp, SELECT 1", "date, SELECT 1", "date, CREATE VIEW shown AS TABLE orders"})
    void printsStatementThatKeepsTimesInAnyZone(String type, String view) {
        postgres.run("CREATE TABLE orders (id int PRIMARY KEY, v " + type + ", kafka_offset bigint);"
                + " INSERT INTO orders VALUES (1, '2024-07-01'); " + view);
        Pattern advice =
                Pattern.compile("(?s)(?:widen it with|restart the task): (BEGIN;.*?COMMIT|ALTER .*? TYPE \\w+)");

        try (LogCapture log = new LogCapture();
                SinkTaskHarness task = SourceRows.sink(postgres, "orders")
                        .set("auto.evolve", "false")
                        .start()) {
            task.put(orders.put(2, "v", ZONED));
            Matcher found = await().until(() -> advice.matcher(log.text()), Matcher::find);
            postgres.run("SET TimeZone = 'Europe/Berlin'");
            postgres.run(found.group(1));
        }

        assertThat(postgres.rows("SELECT pg_typeof(v), (v AT TIME ZONE 'UTC')::text FROM orders WHERE id = 1"))
                .containsExactly("timestamp with time zone 2024-07-01 00:00:00");
    }

    @Test
    void printsStatementThatKeepsDeletedKeys() {
        postgres.run("CREATE TABLE orders (id int PRIMARY KEY, v int, kafka_offset bigint)");
        SinkRecord old = orders.put(7, "v", 1);

        try (LogCapture log = new LogCapture();
                SinkTaskHarness task = SourceRows.sink(postgres, "orders").start()) {
            task.write(old, orders.delete(7));
            task.put(SinkRecords.topic("orders").offset(2).key("A-1").value(old.value()));
            await().until(() -> log.text().contains("then widen it with"));
            assertThat(postgres.rows("SELECT pg_typeof((NULL::orders).id)")).containsExactly("integer");
            postgres.run(log.text()
                    .replaceFirst(
                            "(?s).*?(INSERT INTO [^\n]*? DO NOTHING;) then widen it with:( ALTER .*? TYPE text).*",
                            "$1$2"));
            task.awaitOutcomes();
        }
        try (SinkTaskHarness task = SourceRows.sink(postgres, "orders").start()) {
            assertThat(task.write(old).count(Outcome.STALE)).isOne();
        }
    }
}
