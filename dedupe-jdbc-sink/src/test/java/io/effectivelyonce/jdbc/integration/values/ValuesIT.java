package io.effectivelyonce.jdbc.integration.values;

import static io.effectivelyonce.sink.testing.SinkRecords.event;
import static io.effectivelyonce.sink.testing.SinkRecords.id;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.sink.json.ExactJsonConverter;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Values are stored exactly as sent. If a value is ambiguous, the record is rejected with parameter, type and remedy.
 */
class ValuesIT {
    private static final String STORES_UTC = "stores that time in UTC, but a new key, index or statement";

    private static PostgresExtension postgres;

    @BeforeAll
    static void start() {
        postgres = new PostgresExtension().start();
        postgres.newDatabase();
        postgres.run("CREATE EXTENSION hstore");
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
    void aNumberThatConnectsConverterMadeInfiniteIsRejected() {
        assertThat(stored("numeric", read(new JsonConverter(), "{\"v\":1e400}")))
                .singleElement()
                .asString()
                .contains("parameter :v", "too large for the double", "ExactJsonConverter");
    }

    @ParameterizedTest
    @CsvSource({
        "date, 20261, TimestampConverter",
        "time, 123456, TimestampConverter",
        "timestamp, 1700000000, TimestampConverter",
        "timestamptz, 20261130, to_timestamp(",
        "interval, 3600000000, interval '1 microsecond'"
    })
    void rejectsNumberWithoutUnit(String type, long number, String remedy) {
        assertThat(stored(type, Map.of("v", number)))
                .singleElement()
                .asString()
                .contains("statement 'one', parameter :v", "expects " + type, remedy);
    }

    @Test
    void theStatementMayStateTheUnitOfANumber() {
        assertThat(stored(
                        "interval",
                        "INSERT INTO held (v) VALUES (:v * interval '1 microsecond')",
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
    @CsvSource({"date, 04.03.2026", "timestamp, 4. 3. 2026 10:00", "timestamptz, 15.07.25"})
    void aDottedDateThatReadsTwoWaysIsRejected(String type, String date) {
        assertThat(stored(type, Map.of("v", date)))
                .singleElement()
                .asString()
                .contains("parameter :value.v", "to_date(");
    }

    @Test
    void aDottedDateIsStoredIfItReadsOneWayOrItsOrderIsStated() {
        assertThat(stored("date", Map.of("v", "15.07.2025"), Map.of("v", "07.15.2025"), Map.of("v", "3.3.2025")))
                .containsExactly("2025-07-15", "2025-07-15", "2025-03-03");
        assertThat(stored("date", "INSERT INTO held (v) VALUES (to_date(:v, 'DD.MM.YYYY'))", Map.of("v", "04.03.2026")))
                .containsExactly("2026-03-04");
    }

    @Test
    void namesColumnOfAmbiguousDate() {
        postgres.run("CREATE TABLE dated (id text PRIMARY KEY, due date)");
        try (LogCapture log = new LogCapture();
                SinkTaskHarness task = rows("dated").start()) {
            task.write(
                    SinkRecords.row(0, "a", Map.of("due", "04/03/2026")),
                    SinkRecords.row(1, "b", Map.of("due", "05/03/2026")),
                    SinkRecords.row(2, "c", Map.of("due", "04.03.2026")));

            assertThat(log.text()).containsOnlyOnce("column \"due\": a date such as 04/03/2026");
            assertThat(task.deadLetters().get(0).reason()).contains("column \"due\"", "to_date(");
        }
        assertThat(postgres.rows("SELECT due FROM dated ORDER BY id")).containsExactly("2026-04-03", "2026-05-03");
    }

    @Test
    void rejectsUnchangedValuePlaceholder() {
        Map<String, String> unchanged = Map.of("v", "__debezium_unavailable_value");

        assertThat(stored("text", unchanged, Map.of("v", unchanged)))
                .hasSize(2)
                .allSatisfy(reason -> assertThat(reason).contains("parameter :value.v", "REPLICA IDENTITY FULL"));
        assertThat(stored(
                        "text",
                        "INSERT INTO held (v) VALUES (coalesce(nullif(:v, '__debezium_unavailable_value'), 'old'))",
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
    @CsvSource({"false, 20000", "true, 2024-10-04"})
    void aDateInAStructIsDecodedOnRequest(String decode, String stored) {
        Schema dated = SchemaBuilder.struct()
                .field("due", SchemaBuilder.int32().name("io.debezium.time.Date"))
                .build();
        SinkRecord record = SinkRecords.row(0, "row", Map.of("v", new Struct(dated).put("due", 20_000)));
        postgres.run("DROP TABLE IF EXISTS nested; CREATE TABLE nested (id text PRIMARY KEY, v jsonb)");

        for (JdbcSinkProperties sink : List.of(rows("nested"), setup("INSERT INTO nested VALUES ('statement', :v)"))) {
            try (SinkTaskHarness task =
                    sink.set("json.decode.logical.types", decode).start()) {
                task.write(record);
            }
        }

        assertThat(postgres.rows("SELECT v ->> 'due' FROM nested")).containsExactly(stored, stored);
    }

    @Test
    void keepsLocalTimeInKeyOfRow() {
        postgres.run(
                "CREATE TABLE readings (at timestamp PRIMARY KEY, seen timestamp, version bigint); INSERT INTO readings VALUES ('2026-03-24 10:00', NULL, 0)");
        JdbcSinkProperties sink = JdbcSinkProperties.rows(postgres)
                .set("table.name.format", "readings")
                .set("insert.mode", "upsert")
                .set("pk.mode", "record_value")
                .set("pk.fields", "at")
                .set("version.from", "offset")
                .set("version.column", "version");
        String time = "20260324T100000+0100";

        String log = LogCapture.during(() -> {
            try (SinkTaskHarness task = sink.start()) {
                task.write(event(1, id(1), "X", Map.of("at", time, "seen", time)));
            }
        });

        assertThat(postgres.rows("SELECT at::time || ' ' || seen::time FROM readings"))
                .containsExactly("10:00:00 09:00:00");
        assertThat(log).containsOnlyOnce("existing rows may be found by such times");
        assertThat(log.lines().filter(line -> line.contains(STORES_UTC)))
                .singleElement()
                .asString()
                .contains("seen");
    }

    /** An older version has stored the first row's time without its offset. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        UNIQUE           | INSERT INTO slots VALUES (2, :at) ON CONFLICT (at) DO UPDATE SET id = 2        | 2 10
        UNIQUE           | INSERT INTO slots VALUES (2, :at) ON CONFLICT DO NOTHING                       | 1 10
        REFERENCES hours | INSERT INTO slots VALUES (2, :at)                                              | 1 10, 2 10
        NULL             | UPDATE slots SET id = 2 WHERE at = :at                                         | 2 10
        NULL             | UPDATE slots SET id = 2 WHERE id IN (SELECT id FROM slots WHERE at = :at)      | 2 10
        NULL             | INSERT INTO slots VALUES (2, :at); UPDATE slots SET id = id + 2 WHERE at = :at | 3 10, 4 10
        NULL             | INSERT INTO slots AS s VALUES (1, :at) ON CONFLICT (id) DO UPDATE SET id = 2 \
                           WHERE s.at <= excluded.at                                                      | 2 10
        NULL             | INSERT INTO slots VALUES (2, :at); DELETE FROM slots WHERE id = 1              | 2 09
        NULL             | UPDATE slots SET at = :at WHERE id = 1                                         | 1 09
        """)
    void keepsLocalTimeThatFindsRows(String constraint, String statements, String expected) {
        postgres.run("""
            DROP TABLE IF EXISTS slots, hours;
            CREATE TABLE hours (at timestamp PRIMARY KEY);
            CREATE TABLE slots (id int PRIMARY KEY, at timestamp %s);
            INSERT INTO hours VALUES ('2026-03-24 10:00');
            INSERT INTO slots VALUES (1, '2026-03-24 10:00')""".formatted(constraint));
        String[] sql = statements.split("; ", -1);
        JdbcSinkProperties sink = setup(sql[0]);
        if (sql.length > 1) {
            sink.set("statements", "one,two").set("statements.two.sql", sql[1]);
        }

        String log = LogCapture.during(() -> {
            try (SinkTaskHarness task = sink.start()) {
                task.write(event(0, id(0), "X", Map.of("at", "20260324T100000+0100")));
            }
        });

        assertThat(String.join(", ", postgres.rows("SELECT id, to_char(at, 'HH24') FROM slots ORDER BY id")))
                .isEqualTo(expected);
        assertThat(log.contains("existing rows may be found by such times")).isEqualTo(expected.endsWith("10"));
        assertThat(log.contains(STORES_UTC)).isEqualTo(expected.endsWith("09"));
    }

    @Test
    void storesEachSpellingOfOffsetInUtc() {
        Object[] times = Stream.of(
                        "20260324T100000+0100",
                        "20260324T1000+01",
                        "20260323T230000.000-1000",
                        "20260324 143000 +05:30",
                        "Tue, 24 Mar 2026 10:00:00 +0100",
                        "Tue Mar 24 10:00:00 +0100 2026",
                        "Tue Mar 24 2026 10:00:00 GMT+0100 (CET)",
                        "Tuesday, March 24, 2026 1:00 PM +04",
                        "24-MAR-2026 4:00-5",
                        "2026/03/24 10:00:00 +0100",
                        "2026-3-24 10:00+01",
                        " 2026-03-24 10:00:00+01")
                .map(text -> Map.of("v", text))
                .toArray();

        assertThat(stored("timestamp", times)).containsOnly("2026-03-24 09:00:00");
        assertThat(stored("time", times)).containsOnly("09:00:00");
        assertThat(stored("time[]", Map.of("v", List.of("8:00-01", "100000+0100"))))
                .containsExactly("{09:00:00,09:00:00}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        timestamp   | Tue, 24 Mar 2026 10:00:00 +0100 | 1
        time        | 100000+0100                     | 1
        timestamp[] | 20260324T100000+0100            | 1
        timestamp   | 2026-03-24T10:00:00+01:00       | 0
        time        | 10:00:00+01:00                  | 0
        timestamp[] | 2026-03-24T10:00:00+01:00       | 0
        timestamp   | Tue, 24 Mar 2026 09:00:00 +0000 | 0
        timestamptz | Tue, 24 Mar 2026 10:00:00 +0100 | 0
        """)
    void warnsOnceOfConvertedZone(String type, String text, int warnings) {
        Map<String, Object> value = Map.of("v", type.endsWith("[]") ? List.of(text) : text);

        String log = LogCapture.during(
                () -> assertThat(stored(type, value, value)).hasSize(2).allMatch(time -> time.contains("09:00:00")));

        assertThat(log.lines().filter(line -> line.contains(STORES_UTC))).hasSize(warnings);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        timestamp | Tue Mar 24 10:00:00 CET 2026  | 1
        timestamp | 03/04/2026 10:00:00-05        | 1
        tsrange   | [2026-03-24T10:00:00+01:00,)  | 1
        tsrange   | [2026-03-24T10:00:00Z,)       | 0
        timestamp | Tue, 24 Mar 2026 10:00:00 GMT | 0
        timestamp | 24-Mar-2026 10:00 AM -0000    | 0
        timestamp | Thurs Mar 26 10:00:00 2026    | 0
        timestamp | 2026/03/24 10:00 Etc/UTC      | 0
        timestamp | 2026/03/24 10:00 Etc/GMT-1    | 1
        timestamp | tomorrow 10:00                | 0
        """)
    void warnsOnceOfIgnoredZone(String type, String text, int warnings) {
        String log = LogCapture.during(() -> assertThat(stored(type, Map.of("v", text), Map.of("v", text)))
                .hasSize(2)
                .allMatch(time -> time.contains(" 10:00:00")));

        assertThat(log.lines().filter(line -> line.contains("time zone that the sink can't read")))
                .hasSize(warnings);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        timestamptz | Tue Mar 24 2026 10:00:00 GMT+0100 | 2026-03-28 14:00:00 | 1
        timestamptz | 2026-03-24 10:00:00 UTC+01:00     | 2026-03-24 11:00:00 | 1
        tstzrange   | [2026-03-24 10:00:00 GMT-1,)      | 2026-03-24 09:00:00 | 1
        timestamptz | Tue Mar 24 2026 10:00:00 GMT+0000 | 2026-03-24 10:00:00 | 0
        timestamptz | 2026-03-24 10:00:00 Etc/GMT-1     | 2026-03-24 09:00:00 | 0
        timestamptz | 2026-03-24T10:00:00+01:00         | 2026-03-24 09:00:00 | 0
        timestamp   | Tue Mar 24 2026 10:00:00 GMT+0100 | 2026-03-24 09:00:00 | 0
        """)
    void warnsOnceOfMisreadOffset(String type, String text, String inUtc, int warnings) {
        String log = LogCapture.during(() -> assertThat(stored(type, Map.of("v", text), Map.of("v", text)))
                .hasSize(2)
                .allMatch(time -> time.contains(inUtc)));

        assertThat(log.lines().filter(line -> line.contains("an offset after GMT")))
                .hasSize(warnings);
    }
}
