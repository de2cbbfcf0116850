package io.effectivelyonce.jdbc.integration.values;

import static io.effectivelyonce.sink.testing.SinkRecords.event;
import static io.effectivelyonce.sink.testing.SinkRecords.id;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.jdbc.integration.copy.SourceRows;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.localstack.Sampled;
import io.effectivelyonce.sink.json.ExactJsonConverter;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.json.JsonConverter;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.storage.Converter;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Values are stored exactly as sent. If a value is ambiguous, the record is rejected with parameter, type and fix. */
@Sampled
class ValuesIT {
    private static PostgresExtension postgres;

    @BeforeAll
    static void start() {
        postgres = new PostgresExtension().start();
        postgres.newDatabase();
        postgres.run("CREATE EXTENSION hstore");
    }

    /** The tests share a database and a consumer name, so each would look like an edit of the previous one's sink. */
    @BeforeEach
    void forgetStoredOptions() {
        postgres.run("DROP TABLE IF EXISTS processed_offsets");
    }

    @AfterAll
    static void stop() {
        postgres.close();
    }

    private static JdbcSinkProperties setup(String sql) {
        return JdbcSinkProperties.oneStatement(postgres)
                .set("dedupe.mode", "none")
                .set("statements.one.sql", sql);
    }

    /** The content of the column {@code v} after the values were sent, in order, or the reason why one was rejected. */
    private static List<String> stored(String type, String sql, Object... values) {
        postgres.run("DROP TABLE IF EXISTS held; CREATE TABLE held (no serial, v " + type + ")");
        List<SinkRecord> records = new ArrayList<>();
        for (Object value : values) {
            records.add(event(records.size(), id(records.size()), "X", value));
        }
        try (SinkTaskHarness task = setup(sql).start()) {
            task.write(records);
            return Stream.concat(
                            postgres.rows("SELECT v::text FROM held ORDER BY no").stream(),
                            task.deadLetters().stream().map(letter -> letter.reason()))
                    .toList();
        }
    }

    private static List<String> stored(String type, Object... values) {
        return stored(type, "INSERT INTO held (v) VALUES (:v)", values);
    }

    private static Object read(Converter converter, String json) {
        converter.configure(Map.of("schemas.enable", "false"), false);
        return converter
                .toConnectData("t", json.getBytes(StandardCharsets.UTF_8))
                .value();
    }

    @ParameterizedTest
    @CsvSource({
        "numeric, 18446744073709551617, 18446744073709551617",
        "numeric, 12345678901234567.89, 12345678901234567.89",
        "numeric, 1.50, 1.50",
        "text, 12345678.5, 12345678.5",
        "text, 0.0005, 0.0005",
        "text, 1e400000000, 1E+400000000",
        "bigint, 5.0, 5",
        "bigint, 3e2, 300",
        "double precision, -0.0, -0",
        "date, 20261130, 2026-11-30"
    })
    void aNumberOfJsonArrivesWithEveryDigit(String type, String json, String expected) {
        assertThat(stored(type, read(new ExactJsonConverter(), "{\"v\":" + json + "}")))
                .containsExactly(expected);
    }

    @Test
    void rejectsNonFiniteNumberUnlessItIsTypedForFloat() {
        List<Map.Entry<String, Object>> cases = List.of(
                Map.entry("numeric(10,2)", "NaN"),
                Map.entry("numeric", " +inf "),
                Map.entry("numeric", Double.NaN),
                Map.entry("real", "-Infinity"),
                Map.entry("numeric[]", "{1,nan}"),
                Map.entry("float8[]", List.of(1.5, "NaN")));
        for (Map.Entry<String, Object> each : cases) {
            assertThat(stored(each.getKey(), Map.of("v", each.getValue())))
                    .singleElement()
                    .asString()
                    .contains("parameter :v", "NaN or infinite", "non-finite-numbers");
        }
        assertThat(stored("float8", Map.of("v", Double.NaN), Map.of("v", "1e3")))
                .containsExactly("NaN", "1000");
        assertThat(stored("numeric[]", Map.of("v", "{1,NULL}"))).containsExactly("{1,NULL}");
    }

    @Test
    void storesNonFiniteNumberOfReplicaOrIfAccepted() {
        postgres.run(
                "DROP TABLE IF EXISTS held; CREATE TABLE held (id int PRIMARY KEY, v numeric, kafka_offset bigint)");
        try (SinkTaskHarness task =
                SourceRows.sink(postgres, "held").set("offsets.mode", "none").start()) {
            task.write(new SourceRows("held").put(1, "v", "NAN"));
        }
        JdbcSinkProperties accepted =
                setup("INSERT INTO held VALUES (2, :v)").set("accept.risks", "non-finite-numbers");
        JdbcSinkProperties unwrapping = setup("INSERT INTO held VALUES (3, :v)")
                .set("transforms", "row")
                .set("transforms.row.type", "io.debezium.transforms.ExtractNewRecordState");
        try (SinkTaskHarness task = accepted.start()) {
            task.write(event(0, id(0), "X", Map.of("v", "NaN")));
        }
        try (SinkTaskHarness task = unwrapping.start()) {
            task.write(event(0, id(0), "X", Map.of("v", "NaN")));
            assertThat(task.deadLetters()).hasSize(1);
        }
        assertThat(postgres.rows("SELECT id, v FROM held ORDER BY id")).containsExactly("1 NaN", "2 NaN");
    }

    @Test
    void aNumberThatConnectsConverterMadeInfiniteIsRejected() {
        assertThat(stored("numeric", read(new JsonConverter(), "{\"v\":1e400}")))
                .singleElement()
                .asString()
                .contains("parameter :v", "too large for the converter", "ExactJsonConverter");
    }

    @ParameterizedTest
    @CsvSource({
        "date, 20261, TimestampConverter",
        "time, 123456, TimestampConverter",
        "timestamp, 1700000000, TimestampConverter",
        "timestamptz, 20261130, to_timestamp(",
        "interval, 3600000000, interval '1 microsecond'"
    })
    void rejectsNumberWithoutUnit(String type, long number, String fix) {
        assertThat(stored(type, Map.of("v", number)))
                .singleElement()
                .asString()
                .contains("statement 'one', parameter :v", "expects " + type, fix);
    }

    @Test
    void theStatementMayStateTheUnitOfANumber() {
        assertThat(stored(
                        "interval",
                        "INSERT INTO held (v) VALUES (:v::float8 * interval '1 microsecond')",
                        Map.of("v", 3_600_000_001L)))
                .containsExactly("01:00:00.000001");
        assertThat(stored(
                        "timestamptz",
                        "INSERT INTO held (v) VALUES (to_timestamp(:v / 1000.0))",
                        Map.of("v", 1_700_000_000_123L)))
                .singleElement()
                .asString()
                .contains(":20.123");
        assertThat(stored(
                        "timestamptz",
                        "INSERT INTO held (v) VALUES (to_timestamp(:v))",
                        Map.of("v", new BigDecimal("1700000000.123456000"))))
                .singleElement()
                .asString()
                .contains(":20.123456");
    }

    @Test
    void aStringIsNotBytesUnlessItsEncodingIsKnown() {
        assertThat(stored("bytea", Map.of("v", "AP8="), Map.of("v", "\\x00ff"), Map.of("v", "")))
                .satisfiesExactly(
                        hex -> assertThat(hex).isEqualTo("\\x00ff"),
                        empty -> assertThat(empty).isEqualTo("\\x"),
                        reason -> assertThat(reason)
                                .contains("parameter :v", "expects bytea", "decode(:name, 'base64')"));
        assertThat(stored("bytea", "INSERT INTO held (v) VALUES (decode(:v, 'base64'))", Map.of("v", "AP8=")))
                .containsExactly("\\x00ff");
    }

    @ParameterizedTest
    @CsvSource({
        "timestamp, 2026-11-30T10:00:00+02:00, 2026-11-30 08:00:00",
        "timestamp, 2026-11-30 00:30:00.123456+0530, 2026-11-29 19:00:00.123456",
        "timestamp, 2026-11-30T10:00:00Z, 2026-11-30 10:00:00",
        "timestamp, 2026-11-30 10:00, 2026-11-30 10:00:00",
        "timestamp, 0044-03-15 10:00:00 BC, 0044-03-15 10:00:00 BC",
        "time, 10:00:00+02:00, 08:00:00",
        "time, 2026-11-30T01:00:00+02, 23:00:00",
        "date, 2026-11-30T00:00:00+02:00, 2026-11-30"
    })
    void aColumnWithoutAZoneHoldsUtc(String type, String text, String expected) {
        assertThat(stored(type, Map.of("v", text))).containsExactly(expected);
    }

    @ParameterizedTest
    @CsvSource({"Europe/Berlin, 11:00:00.000001", ", 12:00:00.000001"})
    void readsLocalTimestampOfDebeziumInConfiguredZoneExceptInKey(String zone, String expected) {
        postgres.run(
                "DROP TABLE IF EXISTS held; CREATE TABLE held"
                        + " (id timestamptz, at timestamptz, ats timestamptz[], kafka_offset bigint, UNIQUE (id, kafka_offset))");
        postgres.run("DROP TABLE IF EXISTS shifts; CREATE TABLE shifts (LIKE held, PRIMARY KEY (id))");
        Schema local =
                SchemaBuilder.int64().name("io.debezium.time.MicroTimestamp").build();
        long noon = Instant.parse("2026-11-30T12:00:00Z").toEpochMilli() * 1_000 + 1;
        Struct key = new Struct(SchemaBuilder.struct().field("id", local).build()).put("id", noon);
        Schema row = SchemaBuilder.struct()
                .field("id", local)
                .field("at", local)
                .field("ats", SchemaBuilder.array(local).build())
                .build();
        Struct value = new Struct(row).put("id", noon).put("at", noon).put("ats", List.of(noon));

        for (JdbcSinkProperties sink :
                List.of(SourceRows.sink(postgres, "shifts"), setup("INSERT INTO held VALUES (:id, :at, :ats)"))) {
            sink.set("offsets.mode", "none");
            try (SinkTaskHarness task = (zone == null ? sink : sink.set("db.timezone", zone)).start()) {
                task.write(SinkRecords.topic("shifts").key(key).value(value));
            }
        }

        JdbcSinkProperties ofEnvelope = setup(
                        "INSERT INTO held VALUES (:value.after.id, :value.after.at, :value.after.ats)")
                .set("offsets.mode", "none");
        try (SinkTaskHarness task = (zone == null ? ofEnvelope : ofEnvelope.set("db.timezone", zone)).start()) {
            task.write(SinkRecords.topic("shifts").key(Map.of("id", noon)).value(Map.of("after", value)));
        }

        String times = "12:00:00.000001 " + expected + " " + expected;
        assertThat(postgres.rows("""
                SELECT (id AT TIME ZONE 'UTC')::time::text, (at AT TIME ZONE 'UTC')::time::text, (ats[1] AT TIME ZONE 'UTC')::time::text
                FROM (TABLE held UNION ALL TABLE shifts) AS stored""")).containsExactly(times, times, times);
    }

    @Test
    void aZoneThatTheColumnWouldDropIsRejected() {
        assertThat(stored("timestamp", Map.of("v", "2026-11-30 10:00:00 Europe/Berlin")))
                .singleElement()
                .asString()
                .contains("parameter :v", "expects timestamp", "+02:00");
    }

    @Test
    void aNullFieldStaysNullWhateverTheDefaultOfItsSchemaIs() {
        Schema status = SchemaBuilder.string().optional().defaultValue("new").build();
        Schema inner = SchemaBuilder.struct().field("status", status).build();
        Schema outer = SchemaBuilder.struct().field("v", inner).build();
        assertThat(stored("jsonb", new Struct(outer).put("v", new Struct(inner).put("status", null))))
                .containsExactly("{\"status\": null}");
    }

    @Test
    void stopsAtWrittenFieldThatMayHaveBeenNull() {
        Schema status = SchemaBuilder.string().optional().defaultValue("new").build();
        Schema schema = SchemaBuilder.struct()
                .field("v", status)
                .field("n", Schema.INT32_SCHEMA)
                .build();
        SinkRecord record =
                SinkRecords.row(0, "row", new Struct(schema).put("v", "new").put("n", 1));
        postgres.run("CREATE TABLE states (id text PRIMARY KEY, v text, n int)");

        for (JdbcSinkProperties sink : List.of(rows("states"), setup("INSERT INTO states VALUES ('statement', :v)"))) {
            sink.set("value.converter", "JsonConverter");
            try (SinkTaskHarness task = sink.start()) {
                assertThatThrownBy(() -> task.write(record)).hasMessageContaining("equals its schema's default");
            }
        }
        try (SinkTaskHarness task = rows("states")
                .set("value.converter", "JsonConverter")
                .set("fields.whitelist", "n")
                .start()) {
            task.write(record);
        }

        assertThat(postgres.rows("SELECT v IS NULL, n FROM states")).containsExactly("t 1");
    }

    @Test
    void hstoreIsReadFromJson() {
        assertThat(stored(
                        "hstore",
                        Map.of("v", "{\"a\":\"1\",\"b\":null}"),
                        Map.of("v", "a=>1"),
                        Map.of("v", "{\"a\":[]}"),
                        Map.of("v", "{\"a\"")))
                .satisfiesExactly(
                        json -> assertThat(json).isEqualTo("\"a\"=>\"1\", \"b\"=>NULL"),
                        own -> assertThat(own).isEqualTo("\"a\"=>\"1\""),
                        nested -> assertThat(nested).contains("nested", "jsonb"),
                        cut -> assertThat(cut).contains("isn't a JSON object, where the database expects hstore"));
    }

    @ParameterizedTest
    @CsvSource({
        "numeric, 2147483647, 22003",
        "numeric, -2147483648, 22",
        "text, 2147483647, 7E-2147483647",
        "text, -2147483648, 7E+2147483648"
    })
    void aLargeScaleDoesNotTakeMuchMemory(String type, int scale, String result) {
        Schema decimal = SchemaBuilder.struct()
                .name("io.debezium.data.VariableScaleDecimal")
                .field("scale", Schema.INT32_SCHEMA)
                .field("value", Schema.BYTES_SCHEMA)
                .build();
        Schema schema = SchemaBuilder.struct().field("v", decimal).build();
        Struct value = new Struct(decimal).put("scale", scale).put("value", new byte[] {7});
        assertThat(stored(type, new Struct(schema).put("v", value)))
                .singleElement()
                .asString()
                .contains(result);
    }

    @Test
    void aBooleanOrADecimalMayBeTheKindOfARecord() {
        postgres.run("DROP TABLE IF EXISTS held; CREATE TABLE held (no int)");
        try (SinkTaskHarness task = setup("INSERT INTO held VALUES (:no)")
                .set("statements.one.when.from", "value.kind")
                .set("statements.one.when.in", "true,1.5")
                .start()) {
            task.write(
                    event(0, id(0), "X", Map.of("no", 0, "kind", true)),
                    event(1, id(1), "X", Map.of("no", 1, "kind", false)),
                    event(2, id(2), "X", Map.of("no", 2, "kind", 1.5)),
                    event(3, id(3), "X", Map.of("no", 3, "kind", "true")));
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(postgres.rows("SELECT no FROM held ORDER BY no")).containsExactly("0", "2", "3");
    }

    @Test
    void aRowThatWasUpdatedAMicrosecondEarlierIsStale() {
        postgres.run("CREATE TABLE stamped (id text PRIMARY KEY, updated_at timestamptz, version bigint)");
        try (SinkTaskHarness task = rows("stamped")
                .set("version.from", "value.updated_at")
                .set("version.column", "version")
                .start()) {
            task.write(SinkRecords.row(0, "a", Map.of("updated_at", "2024-10-04T12:34:56.789012Z")));
            task.write(SinkRecords.row(1, "a", Map.of("updated_at", "2024-10-04T12:34:56.789011Z")));
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(postgres.rows("SELECT version FROM stamped")).containsExactly("1728045296789012");
    }

    @Test
    void aSmallDoubleGainsNoZero() {
        assertThat(stored("text", Map.of("v", 0.0005))).containsExactly("0.0005");
        assertThat(stored("numeric", Map.of("v", 0.0005))).containsExactly("0.0005");
    }

    private static JdbcSinkProperties rows(String table) {
        return JdbcSinkProperties.rows(postgres)
                .set("dedupe.mode", "none")
                .set("table.name.format", table)
                .set("insert.mode", "upsert")
                .set("pk.mode", "record_key")
                .set("pk.fields", "id");
    }

    @Test
    void aFieldInAnotherCaseIsNamedInsteadOfTheAdviceToBindNull() {
        assertThat(stored("text", "INSERT INTO held (v) VALUES (:orderId)", Map.of("OrderId", "a")))
                .singleElement()
                .asString()
                .contains("has 'OrderId' instead of 'orderId'")
                .doesNotContain("NULL");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        date        | 04/03/2026                        | to_date(:v, 'DD/MM/YYYY')          | 2026-03-04
        date        | 04/03/2026                        | :v::text::date                     | 2026-04-03
        date        | 2026-03-04T00:30:00+01:00         | :v::timestamptz                    | 2026-03-03
        date        | 2026-03-04T00:30:00+01:00         | :v::text::date                     | 2026-03-04
        timestamp   | Tue, 24 Mar 2026 10:00:00 +0100   | :v::timestamptz at time zone 'UTC' | 2026-03-24 09:00:00
        timestamp   | Tue, 24 Mar 2026 10:00:00 +0100   | :v::text::timestamp                | 2026-03-24 10:00:00
        timestamptz | Tue Mar 24 2026 10:00:00 GMT+0100 | replace(:v, 'GMT', '')::timestamptz | 2026-03-24 09:00:00
        """)
    void rejectsUncertainTimeUnlessStatementReadsIt(String type, String text, String reading, String expected) {
        Map<String, String> value = Map.of("v", text);

        for (String parameter : List.of(":v", "cast(:v as " + type + ")")) {
            assertThat(stored(type, "INSERT INTO held (v) VALUES (" + parameter + ")", value))
                    .singleElement()
                    .asString()
                    .contains("parameter :value.v", "expects " + type)
                    .doesNotContain(text);
        }
        assertThat(stored("text", "INSERT INTO held (v) VALUES ((" + reading + ")::" + type + "::text)", value))
                .singleElement()
                .asString()
                .startsWith(expected);
    }

    @Test
    void rejectsOnlyUncertainDatesOfBatch() {
        postgres.run(
                "CREATE DOMAIN due_day AS date; CREATE TABLE dated (id text PRIMARY KEY, due due_day, more due_day[])");
        List<SinkRecord> records = new ArrayList<>();
        for (int n = 0; n < 200; n++) {
            String due = n == 50 ? "04/03/2026" : "2026-03-04";
            String more = n == 150 ? "2026-03-03T23:00:00Z" : "2026-03-04T00:00:00+01:00";
            records.add(SinkRecords.row(n, "row-" + n, Map.of("due", due, "more", List.of(more))));
        }

        for (JdbcSinkProperties sink : List.of(rows("dated"), setup("INSERT INTO dated VALUES (:key, :due, :more)"))) {
            postgres.run("TRUNCATE dated");
            try (SinkTaskHarness task = sink.start()) {
                task.write(records);
                assertThat(task.deadLetters())
                        .satisfiesExactly(
                                due -> assertThat(due.reason()).contains("due", "unambiguous format"),
                                more -> assertThat(more.reason()).contains("more", "time of day"));
            }
            assertThat(postgres.rows("SELECT due, more, count(*) FROM dated GROUP BY 1, 2"))
                    .containsExactly("2026-03-04 {2026-03-04} 198");
        }
    }

    @Test
    void rejectsClaimCheckMarkerEvenIfStatementHandlesPlaceholder() {
        assertThat(stored(
                        "text",
                        "INSERT INTO held (v) VALUES (nullif(:v::text, '__debezium_unavailable_value'))",
                        Map.of("v", "{\"__debezium_claim_check\":true,\"version\":1}")))
                .singleElement()
                .asString()
                .contains("parameter :value.v", "EnforceRecordSize");
    }

    @Test
    void rejectsUnchangedValuePlaceholder() {
        Map<String, String> unchanged = Map.of("v", "__debezium_unavailable_value");

        assertThat(stored("text", unchanged, Map.of("v", unchanged)))
                .hasSize(2)
                .allSatisfy(reason -> assertThat(reason).contains("parameter :value.v", "REPLICA IDENTITY FULL"));
        assertThat(stored(
                        "text",
                        "INSERT INTO held (v) VALUES (coalesce(nullif(:v::text, '__debezium_unavailable_value'), 'old'))",
                        unchanged))
                .containsExactly("old");
        try (SinkTaskHarness task = setup("UPDATE held SET v = :v")
                .set("unavailable.value.placeholder", "")
                .start()) {
            task.write(event(0, id(0), "X", unchanged));
        }
        assertThat(postgres.rows("SELECT v FROM held")).containsExactlyElementsOf(unchanged.values());
    }

    @ParameterizedTest
    @CsvSource({"false, 20000", "true, 2024-10-04", ", 2024-10-04"})
    void decodesDateInStructUnlessTurnedOff(String decode, String stored) {
        Schema dated = SchemaBuilder.struct()
                .field("due", SchemaBuilder.int32().name("io.debezium.time.Date"))
                .build();
        SinkRecord record = SinkRecords.row(0, "row", Map.of("v", new Struct(dated).put("due", 20_000)));
        postgres.run("DROP TABLE IF EXISTS nested; CREATE TABLE nested (id text PRIMARY KEY, v jsonb)");

        for (JdbcSinkProperties sink : List.of(rows("nested"), setup("INSERT INTO nested VALUES ('statement', :v)"))) {
            if (decode != null) {
                sink.set("json.decode.logical.types", decode);
            }
            try (SinkTaskHarness task = sink.start()) {
                task.write(record);
            }
        }

        assertThat(postgres.rows("SELECT v ->> 'due' FROM nested")).containsExactly(stored, stored);
    }

    /** The stored row has the local time of the first text, which therefore must neither find it nor add another. */
    @Test
    void rejectsKeyWhoseZoneServerWouldIgnore() {
        postgres.run("CREATE TABLE readings (at timestamp PRIMARY KEY, n int)");
        JdbcSinkProperties table = rows("readings")
                .set("pk.mode", "record_value")
                .set("behavior.on.unmatched", "reject")
                .set("pk.fields", "at");
        JdbcSinkProperties statement = setup("INSERT INTO readings VALUES (:at, :n)"
                + " ON CONFLICT (at) DO UPDATE SET n = readings.n + excluded.n");

        for (JdbcSinkProperties sink : List.of(table, statement)) {
            postgres.run("TRUNCATE readings; INSERT INTO readings VALUES ('2026-03-24 10:00', 0)");
            try (SinkTaskHarness task = sink.start()) {
                task.write(
                        event(0, id(0), "X", Map.of("at", "Tue, 24 Mar 2026 10:00:00 +0100", "n", 1)),
                        event(1, id(1), "X", Map.of("at", "Tue, 24 Mar 2026 10:00:00 GMT", "n", 2)));
                assertThat(task.deadLetters())
                        .singleElement()
                        .satisfies(letter -> assertThat(letter.reason()).contains("would ignore"));
            }
            assertThat(postgres.rows("SELECT at::text, n FROM readings")).containsExactly("2026-03-24 10:00:00 2");
        }
    }

    @Test
    void storesEachUnambiguousSpelling() {
        assertStoresAll("timestamptz", "2026-03-24 09:00:00", """
                20260324T100000+0100
                20260324T1000+01
                20260323T230000.000-1000
                20260324 143000 +05:30
                Tue, 24 Mar 2026 10:00:00 +0100
                Tue Mar 24 10:00:00 +0100 2026
                Tuesday, March 24, 2026 1:00 PM +04
                2026/03/24 10:00:00 +0100
                2026-3-24 10:00+01
                2026-03-24 10:00:00 Europe/Berlin
                2026-03-24 10:00:00 Etc/GMT-1""");
        assertStoresAll("timestamp", "2026-03-04 21:00:00", """
                20260304T210000Z
                Wed, 4 Mar 2026 21:00:00 GMT
                Wed, 04 Mar 2026 21:00:00 -0000
                Wed Mar 04 21:00:00 UTC 2026
                Wed Mar  4 21:00:00 2026
                Mar 4, 2026, 9:00:00 PM
                2026-03-04 9:00pm
                2026/03/04 21:00 Etc/UTC""");
        assertStoresAll("date", "2026-03-04", """
                20260304
                2026-063
                2026/3/4
                2026.03.04
                04-MAR-2026
                4 March 2026
                Mar 4, 2026 12:00:00 AM
                Wed, 04 Mar 2026 00:00:00 +0100""");
        assertStoresAll("time", "09:00:00", "9:00\n090000\n09:00 AM");
    }

    /** The sink's session makes the text, because it is in UTC on any machine. */
    private static void assertStoresAll(String type, String expected, String lines) {
        Object[] values = lines.lines().map(text -> Map.of("v", text)).toArray();
        assertThat(stored("text", "INSERT INTO held (v) VALUES (:v::" + type + "::text)", values))
                .hasSameSizeAs(values)
                .allSatisfy(time -> assertThat(time).startsWith(expected));
    }
}
