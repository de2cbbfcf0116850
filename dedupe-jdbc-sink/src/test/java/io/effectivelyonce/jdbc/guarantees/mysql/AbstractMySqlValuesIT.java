package io.effectivelyonce.jdbc.guarantees.mysql;

import static io.effectivelyonce.sink.testing.SinkRecords.fields;
import static io.effectivelyonce.sink.testing.SinkRecords.row;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.jdbc.guarantees.support.ServerUnderTest;
import io.effectivelyonce.jdbc.guarantees.support.TableModePart;
import io.effectivelyonce.jdbc.integration.copy.SourceRows;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Date;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TimeZone;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.ConnectSchema;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Timestamp;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A value is stored as it is, or its record is rejected, or the log names the column that has too few digits. */
public abstract class AbstractMySqlValuesIT extends TableModePart {
    protected AbstractMySqlValuesIT(ServerUnderTest server) {
        super(server);
    }

    @BeforeEach
    void makeTheServerLenient() {
        db.run("SET GLOBAL sql_mode = '', GLOBAL time_zone = '+08:00', GLOBAL max_allowed_packet = 1048576");
    }

    @AfterEach
    void restoreTheServer() {
        db.run("SET GLOBAL sql_mode = DEFAULT, GLOBAL time_zone = '+00:00', GLOBAL max_allowed_packet = DEFAULT");
    }

    /**
     * A value for a column.
     *
     * @param expected a condition on the column {@code #}, or a part of the error
     */
    record Sample(String type, Object value, String expected) {}

    static SchemaAndValue debezium(String name, Object value) {
        return new SchemaAndValue(
                SchemaBuilder.type(ConnectSchema.schemaType(value.getClass()))
                        .name("io.debezium." + name)
                        .build(),
                value);
    }

    private static List<Sample> exact() {
        Schema point = SchemaBuilder.struct()
                .name("io.debezium.data.geometry.Geometry")
                .field("wkb", Schema.BYTES_SCHEMA)
                .field("srid", Schema.INT32_SCHEMA)
                .build();
        byte[] wkb = HexFormat.of().parseHex("0101000000000000000000f03f0000000000000040");
        return List.of(
                new Sample("bigint", "9007199254740993", "# = 9007199254740993"),
                new Sample(
                        "bigint unsigned",
                        new SchemaAndValue(Decimal.schema(0), new BigDecimal("18446744073709551615")),
                        "# = ~0"),
                new Sample("decimal(19,2)", "12345678901234567.89", "# = 12345678901234567.89"),
                new Sample("decimal(3,2)", new SchemaAndValue(Decimal.schema(2), new BigDecimal("1.55")), "# = 1.55"),
                new Sample("int", -12.0, "# = -12"),
                new Sample("tinyint", "-128", "# = -128"),
                new Sample("decimal(3,2)", new SchemaAndValue(Decimal.schema(2), new BigDecimal("-1.20")), "# = -1.2"),
                new Sample("float", 0.1f, "# = 0.10000000149011612"),
                new Sample("double", Double.MAX_VALUE, "# = 1.7976931348623157e308"),
                new Sample("boolean", "true", "# = 1"),
                new Sample("boolean", (short) 1, "# = 1"),
                new Sample("bit(1)", true, "# = 1"),
                new Sample("bit(8)", "1", "# = 1"),
                new Sample(
                        "bit(64)",
                        debezium("data.Bits", new byte[] {1, 0, 0, 0, 0, 0, 0, -128}),
                        "hex(#) = '8000000000000001'"),
                new Sample("year", debezium("time.Year", 2026), "# = 2026"),
                new Sample("enum('2','1')", 1, "concat(#) = '1'"),
                new Sample("set('a','b')", debezium("data.EnumSet", "b,a"), "# = 'a,b'"),
                new Sample(
                        "binary(16)",
                        "3f2504e0-4f89-41d3-9a0c-0305e82c3301",
                        "hex(#) = '3F2504E04F8941D39A0C0305E82C3301'"),
                new Sample("varbinary(9)", new byte[] {0, -1, '\\', '\''}, "hex(#) = '00FF5C27'"),
                new Sample("varchar(2)", "😀\0", "hex(#) = 'F09F988000'"),
                new Sample("varchar(2) CHARACTER SET latin1", "é€", "hex(#) = 'E980'"),
                new Sample("date", debezium("time.Date", 20125), "# = '2025-02-06'"),
                new Sample("time(6)", debezium("time.MicroTime", -90_000_000_001L), "# = '-25:00:00.000001'"),
                new Sample("time", "01:00:00+02:00", "# = '23:00:00'"),
                new Sample("datetime", "2026-01-01T10:00:00+02:00", "# = '2026-01-01 08:00:00'"),
                new Sample("datetime(6)", debezium("time.MicroTimestamp", 1L), "# = '1970-01-01 00:00:00.000001'"),
                new Sample(
                        "datetime",
                        new SchemaAndValue(Timestamp.SCHEMA, Date.from(Instant.parse("2040-01-01T10:00:00Z"))),
                        "# = '2040-01-01 10:00:00'"),
                new Sample(
                        "timestamp NULL",
                        debezium("time.ZonedTimestamp", "2018-11-08T02:00:00Z"),
                        "unix_timestamp(#) = 1541642400"),
                new Sample("json", debezium("data.Json", "{\"a\":1}"), "json_extract(#, '$.a') = 1"),
                new Sample(
                        "geometry",
                        new SchemaAndValue(
                                point, new Struct(point).put("wkb", wkb).put("srid", 3857)),
                        "st_astext(#) = 'POINT(1 2)' AND st_srid(#) = 3857"));
    }

    private void createColumns(List<Sample> samples, String more) {
        db.run(IntStream.range(0, samples.size())
                .mapToObj(n -> ", c" + n + " " + samples.get(n).type())
                .collect(Collectors.joining("", "CREATE TABLE orders (id int PRIMARY KEY", more + ")")));
    }

    private static Object[] fieldsOf(List<Sample> samples) {
        return IntStream.range(0, samples.size())
                .boxed()
                .flatMap(n -> Stream.of("c" + n, samples.get(n).value()))
                .toArray();
    }

    private void assertStored(List<Sample> samples, int rows) {
        assertThat(samples)
                .allSatisfy(sample -> assertThat(db.count(
                                "orders WHERE " + sample.expected().replace("#", "c" + samples.indexOf(sample))))
                        .isEqualTo(rows));
    }

    @ParameterizedTest
    @ValueSource(strings = {"insert", "upsert", "update"})
    void valuesAreExactWhateverTheZonesOfServerAndWorker(String mode) {
        createColumns(exact(), "");
        if (!mode.equals("insert")) {
            db.run("INSERT INTO orders (id) VALUES (1), (2)");
        }
        SourceRows source = new SourceRows("orders");
        TimeZone zone = TimeZone.getDefault();
        TimeZone.setDefault(TimeZone.getTimeZone("Asia/Shanghai"));
        try (SinkTaskHarness task =
                upserts().set("insert.mode", mode).set("dedupe.mode", "none").start()) {
            task.write(source.put(1, fieldsOf(exact())), source.put(2, fieldsOf(exact())));
            assertThat(task.deadLetters()).isEmpty();
        } finally {
            TimeZone.setDefault(zone);
        }
        assertStored(exact(), 2);
    }

    @Test
    void aKeyOfEachTypeFindsItsRow() {
        List<Sample> keys = exact().stream()
                .filter(sample -> !Set.of("json", "geometry").contains(sample.type()))
                .toList();
        for (List<Sample> key : List.of(keys.subList(0, 12), keys.subList(12, keys.size()))) {
            db.newDatabase();
            createColumns(
                    key,
                    IntStream.range(0, key.size())
                            .mapToObj(n -> "c" + n)
                            .collect(Collectors.joining(",", ", UNIQUE (", ")")));
            Object parts = new SourceRows("orders").put(1, fieldsOf(key)).value();
            try (SinkTaskHarness task = upserts()
                    .without("pk.fields")
                    .set("foreign.key.wait.ms", "0")
                    .start()) {
                task.write(row(0, parts, fields("id", 1))).write(row(1, parts, fields("id", 2)));
                assertThat(db.rows("SELECT id FROM orders")).containsExactly("2");
            }
        }
    }

    @Test
    void createdColumnsHoldTheValuesOfDebezium() {
        List<Sample> typed = exact().stream()
                .filter(sample ->
                        !(sample.value() instanceof String) && !sample.type().matches("(set|timestamp|bit\\(64).*"))
                .toList();
        try (SinkTaskHarness task =
                upserts().set("auto.create", "true").set("dedupe.mode", "none").start()) {
            task.write(new SourceRows("orders").put(1, fieldsOf(typed)));
        }
        assertStored(typed, 1);
    }

    @Test
    void valuesThatTheServerWouldChangeAreRejected() {
        List<Sample> samples = List.of(
                new Sample("int", 1.5, "fraction"),
                new Sample("int", -1.2, "fraction"),
                new Sample("int", "01067", "leading zeros"),
                new Sample("tinyint", -129, "out of range"),
                new Sample("decimal(3,2)", -12, "out of range"),
                new Sample("int", "x", "not a number; correct the record, and write the number as in 1234,"),
                new Sample(
                        "decimal(10,2)",
                        "14,50",
                        "expects decimal(10,2), but the value is a string that is not a number"),
                new Sample("int", "1e999999999", "out of range"),
                new Sample("tinyint", 128, "out of range"),
                new Sample("bigint unsigned", -1L, "bigint.unsigned.handling.mode"),
                new Sample("double", Double.NaN, "NaN or infinite"),
                new Sample("year", 26, "out of range"),
                new Sample("date", 20125, "unit is unknown"),
                new Sample("date", "04.03.26", "as in 2026-03-04 (ISO 8601)"),
                new Sample("date", "04/03/2026", "ISO 8601"),
                new Sample("date", "2026-03-03T23:00:00Z", "has a time of day"),
                new Sample("datetime", "Tue Mar 24 2026 10:00:00 GMT+0100", "ISO 8601"),
                new Sample("datetime", "Tue, 24 Mar 2026 10:00:00 +0100", "ISO 8601"),
                new Sample("date", "0000-00-00", "out of range"),
                new Sample("timestamp NULL", "2040-01-01T00:00:00Z", "out of range"),
                new Sample("timestamp NULL", "1970-01-01T00:00:00Z", "out of range"),
                new Sample("timestamp NOT NULL DEFAULT now()", null, "null"),
                new Sample("int NOT NULL DEFAULT 1", null, "1048"),
                new Sample("enum('a','b')", "1", "not in that list"),
                new Sample("varchar(3)", "abc  ", "too long"),
                new Sample("text CHARACTER SET utf8mb3", "😀", "utf8mb4"),
                new Sample("text", "\ud83d", "surrogate"),
                new Sample("binary(3)", new byte[2], "2 bytes"),
                new Sample("blob", "YWJj", "encoding is unknown"),
                new Sample("json", "{", "orders"),
                new Sample("longblob", new byte[600_000], "max_allowed_packet"));
        createColumns(samples, "");
        try (SinkTaskHarness task = upserts().start()) {
            task.write(IntStream.range(0, samples.size())
                    .mapToObj(n -> row(n, n, fields("c" + n, samples.get(n).value())))
                    .toList());
            assertThat(db.rows("SELECT id FROM orders")).isEmpty();
            assertThat(task.deadLetters())
                    .zipSatisfy(
                            samples,
                            (letter, sample) -> assertThat(letter.error()).hasMessageContaining(sample.expected()));
        }
    }

    @Test
    void roundsQuietlyUntilColumnIsWidened() {
        db.run("CREATE TABLE orders (id int PRIMARY KEY, at datetime, price decimal(3,1), doc json)");
        Map<String, Object> value =
                fields("at", "2026-01-01T23:59:59.7Z", "price", 1.55, "doc", "[12345678901234567.89]");
        try (LogCapture log = new LogCapture();
                SinkTaskHarness task = upserts().start()) {
            task.write(row(0, 1, value));
            assertThat(log.text()).doesNotContain("more digits");
            db.run("ALTER TABLE orders MODIFY at datetime(1), MODIFY price decimal(4,2)");
            task.write(row(1, 2, value));
        }
        assertThat(db.rows("SELECT concat(at), price FROM orders ORDER BY id"))
                .containsExactly("2026-01-01 23:59:59.0 1.60", "2026-01-01 23:59:59.7 1.55");
    }

    @Test
    void aBatchAboveThePacketLimitIsOneTransaction() {
        db.run("CREATE TABLE orders (id int PRIMARY KEY, v longblob)");
        try (SinkTaskHarness task = upserts().start()) {
            task.write(IntStream.range(0, 12)
                    .mapToObj(n -> row(n, n, fields("v", new byte[200_000])))
                    .toList());
            assertThat(task.metric("batches-total").longValue()).isLessThanOrEqualTo(2);
        }
        assertThat(db.count("orders WHERE length(v) = 200000")).isEqualTo(12);
    }

    @Test
    void parametersWithoutAColumnKeepTheirOwnType() {
        db.run(
                "CREATE TABLE orders (id int PRIMARY KEY, n bigint, d decimal(19,2)); INSERT INTO orders VALUES (7, 9007199254740993, 12345678901234567.89)");
        try (SinkTaskHarness task = server.rows()
                .set("statements", "add")
                .set("statements.add.sql", "UPDATE orders SET n = n + :n, d = d + :d WHERE id = :id")
                .start()) {
            task.write(
                    row(0, 1, fields("id", 7, "n", 2, "d", 0.01)),
                    row(1, 1, fields("id", "7x", "n", 1, "d", 1)),
                    row(2, 1, fields("id", 7, "n", 1, "d", Double.NaN)));
            assertThat(task.deadLetters()).hasSize(2);
        }
        assertThat(db.rows("SELECT n, d FROM orders")).containsExactly("9007199254740995 12345678901234567.90");
    }
}
