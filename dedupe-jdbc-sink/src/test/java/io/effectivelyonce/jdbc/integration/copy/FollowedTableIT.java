package io.effectivelyonce.jdbc.integration.copy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.testing.DeadLetter;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A table follows another one: the records are those of Debezium's PostgreSQL connector after
 * {@code ExtractNewRecordState}, and the configuration is that of docs/guides/change-data-capture.md.
 */
class FollowedTableIT {
    private static final String TOPIC = "rep.public.people";
    private static final String UNAVAILABLE = "__debezium_unavailable_value";
    private static final Schema KEY =
            SchemaBuilder.struct().field("id", Schema.INT32_SCHEMA).build();

    private static final Schema DECIMAL = SchemaBuilder.struct()
            .name("io.debezium.data.VariableScaleDecimal")
            .field("scale", Schema.INT32_SCHEMA)
            .field("value", Schema.BYTES_SCHEMA)
            .build();

    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension();

    private final List<SinkRecord> log = new ArrayList<>();

    private static JdbcSinkProperties follower() {
        return JdbcSinkProperties.rows(postgres)
                .set("topics", TOPIC)
                .set("insert.mode", "upsert")
                .set("pk.mode", "record_key")
                .set("delete.enabled", "true")
                .set("version.from", "offset")
                .set("version.column", "kafka_offset")
                .set("dedupe.mode", "none")
                .set("auto.create", "true")
                .set("auto.evolve", "true");
    }

    private static List<SinkRecord> write(JdbcSinkProperties setup, List<SinkRecord> records) {
        try (SinkTaskHarness task = setup.start()) {
            task.write(records);
            return task.deadLetters().stream().map(DeadLetter::record).toList();
        }
    }

    /** The next record of the topic, with alternating fields and values; null for a tombstone. */
    private SinkRecord next(int id, Object... fields) {
        SchemaBuilder schema = SchemaBuilder.struct().field("id", Schema.INT32_SCHEMA);
        for (int i = 0; i < fields.length; i += 3) {
            schema.field((String) fields[i], (Schema) fields[i + 1]);
        }
        Struct value = new Struct(schema.build()).put("id", id);
        for (int i = 0; i < fields.length; i += 3) {
            value.put((String) fields[i], fields[i + 2]);
        }
        SinkRecord record = SinkRecords.topic(TOPIC)
                .offset(log.size())
                .key(new Struct(KEY).put("id", id))
                .value(fields.length == 0 ? null : value);
        log.add(record);
        return record;
    }

    private SinkRecord person(int id, String name, String text) {
        return next(id, "name", Schema.OPTIONAL_STRING_SCHEMA, name, "text", Schema.OPTIONAL_STRING_SCHEMA, text);
    }

    private static List<String> people() {
        return postgres.rows("SELECT id, name, coalesce(text, '-') FROM people ORDER BY id");
    }

    @Test
    void theTableEndsLikeItsSourceWhateverHappensInBetween() {
        person(1, "Ann", "long text of Ann");
        person(2, "Bob", "long text of Bob");
        person(3, "Cid", "long text of Cid");
        person(1, "Anne", UNAVAILABLE);
        next(2);
        // a second snapshot, taken while a transaction that changes Cid was open
        person(1, "Anne", "long text of Ann");
        person(3, "Cid", "long text of Cid");
        person(3, "Sid", UNAVAILABLE);
        // the source connector was killed and sends records again whose offsets it had not stored
        person(2, "Bobby", UNAVAILABLE);
        next(2);
        next(
                4,
                "name",
                Schema.OPTIONAL_STRING_SCHEMA,
                "Dan",
                "text",
                Schema.OPTIONAL_STRING_SCHEMA,
                null,
                "age",
                Schema.OPTIONAL_INT32_SCHEMA,
                7);
        assertThat(write(follower(), log)).isEmpty();
        List<String> expected = List.of("1 Anne long text of Ann", "3 Sid long text of Cid", "4 Dan -");
        assertThat(people()).isEqualTo(expected);
        assertThat(postgres.rows("SELECT age FROM people WHERE id = 4")).containsExactly("7");
        for (int from = log.size() - 1; from >= 0; from -= 3) {
            assertThat(write(follower(), log.subList(from, log.size()))).isEmpty();
            assertThat(write(follower(), List.of(log.get(from)))).isEmpty();
            assertThat(people()).as("redelivered from %s", from).isEqualTo(expected);
        }
    }

    @Test
    void aValueThatTheSourceOmitsIsKeptWhateverItsType() {
        postgres.run("CREATE EXTENSION hstore; CREATE TABLE people (id int PRIMARY KEY, kafka_offset bigint, name text,"
                + " t text NOT NULL, j jsonb, x xml, b bytea, h hstore, ta text[], ua uuid[], ia int[], la bigint[], da date[], ba bytea[], na numeric[]);"
                + " INSERT INTO people VALUES (1, NULL, 'a', 't', '{}', '<x/>', 'b', 'k=>v', '{a}',"
                + " '{00000000-0000-0000-0000-000000000001}', '{1}', '{2}', '{2024-01-01}', '{b}', '{1.5}')");
        String before = "SELECT t, j, x, b, h, ta, ua, ia, la, da, ba, na FROM people";
        List<String> rows = postgres.rows(before);
        for (String placeholder : List.of(UNAVAILABLE, "not sent")) {
            byte[] bytes = placeholder.getBytes(StandardCharsets.UTF_8);
            List<Integer> ints = new ArrayList<>();
            List<Long> longs = new ArrayList<>();
            for (byte each : bytes) {
                ints.add((int) each);
                longs.add((long) each);
            }
            List<Struct> decimals = ints.stream()
                    .map(each -> new Struct(DECIMAL).put("scale", 0).put("value", new byte[] {each.byteValue()}))
                    .toList();
            Schema text = Schema.STRING_SCHEMA;
            next(
                    1,
                    "name",
                    text,
                    placeholder + "!",
                    "t",
                    text,
                    placeholder,
                    "j",
                    SchemaBuilder.string().name("io.debezium.data.Json").build(),
                    placeholder,
                    "x",
                    SchemaBuilder.string().name("io.debezium.data.Xml").build(),
                    placeholder,
                    "b",
                    Schema.BYTES_SCHEMA,
                    ByteBuffer.wrap(bytes),
                    "h",
                    SchemaBuilder.map(text, text).build(),
                    Map.of(placeholder, placeholder),
                    "ta",
                    SchemaBuilder.array(text).build(),
                    List.of(placeholder),
                    "ua",
                    SchemaBuilder.array(text).build(),
                    List.of(UUID.nameUUIDFromBytes(bytes).toString()),
                    "ia",
                    SchemaBuilder.array(Schema.INT32_SCHEMA).build(),
                    ints,
                    "la",
                    SchemaBuilder.array(Schema.INT64_SCHEMA).build(),
                    longs,
                    "da",
                    SchemaBuilder.array(Schema.INT32_SCHEMA).build(),
                    ints,
                    "ba",
                    SchemaBuilder.array(Schema.BYTES_SCHEMA).build(),
                    List.of(bytes),
                    "na",
                    SchemaBuilder.array(DECIMAL).build(),
                    decimals);
            assertThat(write(
                            follower().set("unavailable.value.placeholder", placeholder),
                            log.subList(log.size() - 1, log.size())))
                    .isEmpty();
            assertThat(postgres.rows(before)).isEqualTo(rows);
            assertThat(postgres.rows("SELECT name FROM people")).containsExactly(placeholder + "!");
        }
    }

    @Test
    void anUpdateThatLacksAValueInsertsNoRow() {
        person(1, "Ann", UNAVAILABLE);
        person(2, "Bob", "text");
        person(3, "Cid", "text");
        next(3);
        // Bob gets the key that Cid had
        next(2);
        person(3, "Bob", UNAVAILABLE).headers().addInt("__debezium.oldkey", 2);
        assertThat(write(follower(), log)).containsExactly(log.get(0), log.get(5));
        assertThat(people()).isEmpty();
        try (SinkTaskHarness task = follower()
                .set("insert.mode", "insert")
                .without("version.from")
                .without("version.column")
                .start()) {
            task.write(person(3, "Cid", UNAVAILABLE));
            assertThat(task.deadLetters().get(0).error()).hasMessageContaining("REPLICA IDENTITY FULL");
        }
    }

    @Test
    void theTombstoneAfterADeleteEventIsSkipped() {
        postgres.run(
                "CREATE TABLE people (id int PRIMARY KEY, name text, __deleted text, v bigint); INSERT INTO people VALUES (1, 'Ann')");
        Schema text = Schema.STRING_SCHEMA;
        next(1, "name", text, "Ann", "__deleted", text, "true", "v", Schema.INT64_SCHEMA, 7L);
        next(1);
        List<SinkRecord> deletion = List.copyOf(log);
        for (String keyMode : List.of("record_value", "record_key")) {
            JdbcSinkProperties setup = follower()
                    .set("pk.mode", keyMode)
                    .set("pk.fields", "id")
                    .set("delete.when.from", "value.__deleted")
                    .set("delete.when.in", "true")
                    .set("behavior.on.unmatched", "reject")
                    .set("version.from", "value.v")
                    .set("version.column", "v");
            try (LogCapture lines = new LogCapture();
                    SinkTaskHarness task = setup.start()) {
                task.write(deletion);
                assertThat(task.deadLetters()).isEmpty();
                assertThat(task.count(Outcome.FILTERED)).isEqualTo(1);
                assertThat(lines.text()).doesNotContain("__deleted");
                task.write(next(2, "v", Schema.INT64_SCHEMA, 8L));
                assertThat(lines.text()).contains("no value at value.__deleted, so delete.when.in matches neither");
                task.write(next(2, "v", Schema.INT64_SCHEMA, 9L, "__deleted", text, "true"));
            }
            assertThat(postgres.count("people")).isZero();
        }
    }

    @Test
    void aChangeEventThatWasNotFlattenedIsReportedWithTheTransform() {
        Schema row = SchemaBuilder.struct()
                .field("id", Schema.INT32_SCHEMA)
                .optional()
                .build();
        Schema text = Schema.STRING_SCHEMA;
        Schema source = SchemaBuilder.struct().field("lsn", Schema.INT64_SCHEMA).build();
        SinkRecord event = next(
                1,
                "before",
                row,
                null,
                "after",
                row,
                new Struct(row).put("id", 1),
                "source",
                source,
                new Struct(source).put("lsn", 1L),
                "op",
                text,
                "c");
        for (String create : List.of("true", "false")) {
            try (SinkTaskHarness task = follower().set("auto.create", create).start()) {
                if (create.equals("false")) {
                    postgres.run("CREATE TABLE people (id int PRIMARY KEY, kafka_offset bigint)");
                }
                assertThatThrownBy(() -> task.write(event)).hasMessageContaining("ExtractNewRecordState");
            }
        }
        postgres.run("CREATE TABLE log (before jsonb, after jsonb, source jsonb, op text, id int)");
        JdbcSinkProperties wanted = JdbcSinkProperties.rows(postgres)
                .set("dedupe.mode", "none")
                .set("insert.mode", "insert")
                .set("table.name.format", "log");
        assertThat(write(wanted, log)).isEmpty();
        assertThat(postgres.rows("SELECT after, op FROM log")).containsExactly("{\"id\": 1} c");
    }

    @Test
    void aColumnOfTheSourceIsNotReplacedByTheVersion() {
        try (SinkTaskHarness task = follower().start()) {
            SinkRecord record = next(1, "kafka_offset", Schema.INT64_SCHEMA, 7L);
            assertThatThrownBy(() -> task.write(record)).hasMessageContaining("version.column");
        }
    }

    @Test
    void jsonThatContainsItsSchemaIsReportedWithTheConvertersOption() {
        SinkRecord record = SinkRecords.topic(TOPIC)
                .key(new Struct(KEY).put("id", 1))
                .value(Map.of("schema", Map.of(), "payload", Map.of()));
        try (SinkTaskHarness task = follower().start()) {
            assertThatThrownBy(() -> task.write(record)).hasMessageContaining("value.converter.schemas.enable=true");
        }
    }
}
