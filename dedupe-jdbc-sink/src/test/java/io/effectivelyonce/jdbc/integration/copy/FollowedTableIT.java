package io.effectivelyonce.jdbc.integration.copy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.localstack.Sampled;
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
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A table follows another one: the records are those of Debezium's PostgreSQL connector after
 * {@code ExtractNewRecordState}, and the configuration is that of docs/guides/change-data-capture.md.
 */
@Sampled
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
                .set("previous.version.from", "offset")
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
                    .set("previous.pk.mode", "record_value")
                    .set("pk.fields", "id")
                    .set("delete.when.from", "value.__deleted")
                    .set("accept.risks", "misdirected-deletes")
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
                assertThat(task.deadLetters())
                        .singleElement()
                        .matches(letter -> letter.reason().contains("no type at value.__deleted"));
                task.write(next(2, "v", Schema.INT64_SCHEMA, 8L, "__deleted", text, "false"));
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
                .set("previous.version.from", "offset")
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

    @Test
    void replacesNulInValuesButNotInKeys() {
        Schema json = SchemaBuilder.string().name("io.debezium.data.Json").build();
        Schema list = SchemaBuilder.array(Schema.STRING_SCHEMA).build();
        Schema map = SchemaBuilder.map(Schema.STRING_SCHEMA, list).build();
        postgres.run("CREATE TABLE people (id text PRIMARY KEY)");
        SinkRecord inText = next(1, "name", Schema.STRING_SCHEMA, "A\0nn \\u0000", "tags", list, List.of("a\0"));
        next(1, "doc", json, "{\"a\": \"x\\u0000y \\\\u0000\"}", "more", map, Map.of("k", List.of("\0v")));
        SinkRecord inName = next(2, "doc", json, "{\"a\\u0000\": 1}");
        SinkRecord inKey =
                SinkRecords.topic(TOPIC).offset(3).key(Map.of("id", "3\0")).value(inText.value());
        log.add(inKey);

        assertThat(write(follower(), List.of(inText))).containsExactly(inText);
        assertThat(write(follower().set("behavior.on.nul.character", "replace"), log))
                .containsExactlyInAnyOrder(inName, inKey);
        assertThat(postgres.rows("SELECT concat_ws(' ', id, name, tags, doc ->> 'a', more) FROM people"))
                .containsExactly("1 A?nn \\u0000 {a?} x?y \\u0000 {\"k\": [\"?v\"]}".replace('?', '\uFFFD'));
    }

    @Test
    void takesFlagsAsNumbersAndAsBooleans() {
        next(1, "a", Schema.INT16_SCHEMA, (short) 0, "b", Schema.BOOLEAN_SCHEMA, false);
        next(2, "a", Schema.BOOLEAN_SCHEMA, true, "b", Schema.INT16_SCHEMA, (short) 1);

        assertThat(write(follower(), log)).isEmpty();
        assertThat(postgres.rows("SELECT a, b FROM people ORDER BY id")).containsExactly("0 f", "1 t");
    }

    @Test
    void refusesFieldsThatBeginWithTopic() {
        assertThat(follower()
                        .set("fields.whitelist", TOPIC + ":name")
                        .problems()
                        .toString())
                .contains("fields.whitelist", "without the topic");
        assertThat(follower().set("fields.whitelist", "dc:title").problems()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void refusesInsertAfterItsUpdateWasSkipped(boolean trigger, boolean together) {
        postgres.run("CREATE TABLE people (id int PRIMARY KEY, name text, text text, kafka_offset bigint); "
                + (trigger ? JdbcSinkProperties.triggerOn("people") : ""));
        JdbcSinkProperties setup = follower()
                .set("version.from", "value.kafka_offset")
                .set("delete.when.from", "value.name")
                .set("delete.when.in", "gone");
        List<SinkRecord> records = List.of(
                versioned(1, "Ann", "text"),
                versioned(2, "gone", null),
                versioned(4, "Anna", UNAVAILABLE),
                versioned(3, "Anne", "new text"));

        try (SinkTaskHarness task = setup.start()) {
            task.write(records.subList(0, 2));
            task.write(records.subList(2, together ? 4 : 3));
            task.write(records.subList(together ? 4 : 3, 4));
            assertThat(task.deadLetters()).singleElement().satisfies(letter -> {
                assertThat(letter.record()).isEqualTo(records.get(3));
                assertThat(letter.error()).hasMessageContainingAll("with version 4", "new snapshot");
            });
            task.write(versioned(5, "Anna", "new text"));
        }
        assertThat(people()).containsExactly("1 Anna new text");
    }

    private SinkRecord versioned(long version, String name, String text) {
        Schema optional = Schema.OPTIONAL_STRING_SCHEMA;
        return next(1, "kafka_offset", Schema.INT64_SCHEMA, version, "name", optional, name, "text", optional, text);
    }

    @Test
    void rejectsIntervalOfMonthsThatIsSentAsNumber() {
        Schema micros =
                SchemaBuilder.int64().name("io.debezium.time.MicroDuration").build();
        next(1, "term", micros, 3_600_000_000L);
        SinkRecord month = next(2, "term", micros, 2_629_800_000_000L);

        assertThat(write(follower(), log)).containsExactly(month);
        assertThat(postgres.rows("SELECT term::text FROM people")).containsExactly("01:00:00");
    }

    @ParameterizedTest
    @CsvSource({"record_key, false", "record_key, true", "record_value, false"})
    void stopsAtTombstoneWithoutDeleteEventAlsoAfterRestart(String keyMode, boolean trigger) {
        postgres.run("CREATE TABLE people (id int PRIMARY KEY, version bigint, type text); "
                + (trigger ? JdbcSinkProperties.triggerOn("people") : ""));
        JdbcSinkProperties setup = follower()
                .set("pk.mode", keyMode)
                .set("pk.fields", "id")
                .set("behavior.on.unmatched", "fail")
                .set("version.from", "value.version")
                .set("version.column", "version")
                .set("delete.when.from", "value.type")
                .set("delete.when.in", "Deleted");
        next(1, "version", Schema.INT32_SCHEMA, 1, "type", Schema.STRING_SCHEMA, "Created");
        next(2, "version", Schema.INT32_SCHEMA, 2, "type", Schema.STRING_SCHEMA, "Deleted");
        next(2);
        next(1);

        for (int start = 0; start < 2; start++) {
            try (SinkTaskHarness task = setup.start()) {
                assertThatThrownBy(() -> task.write(log)).hasMessageContainingAll("offset 3", "deletes nothing");
            }
        }
    }

    @Test
    void namesKeyConverterForKeyWithoutSchema() {
        SinkRecord record = SinkRecords.topic(TOPIC)
                .key(Map.of("id", 1))
                .value(person(1, "Ann", "text").value());

        try (SinkTaskHarness task = follower().start()) {
            assertThat(task.awaitFailureAt(record)).hasMessageContaining("key.converter");
        }
    }

    @Test
    void takesNameOfDatabaseWithoutWarning() {
        person(1, "Ann", "text");

        assertThat(LogCapture.during(() ->
                        write(follower().set("table.name.format", postgres.name() + ".${topic}"), log)))
                .doesNotContain("name of the database");
        assertThat(postgres.count("public.people")).isOne();
    }

    @Test
    void warnsOfSchemaThatIsTakenForDatabase() {
        postgres.run("CREATE SCHEMA " + postgres.name());
        person(1, "Ann", "text");

        assertThat(LogCapture.during(() ->
                        write(follower().set("table.name.format", postgres.name() + ".${topic}"), log)))
                .contains("set it to " + postgres.name() + ".${topic.table}");
        assertThat(LogCapture.during(() -> write(
                        follower()
                                .set("table.name.format", postgres.name() + ".${topic.table}")
                                .set("previous.table.name.format", "people"),
                        log)))
                .doesNotContain("set it to");
        assertThat(postgres.count(postgres.name() + ".people")).isOne();
    }

    @Test
    void updatesRowWithoutFieldOfNestedDomain() {
        postgres.run("CREATE DOMAIN a AS text NOT NULL; CREATE DOMAIN b AS a;"
                + " CREATE TABLE people (id int PRIMARY KEY, name text, text text, code b);"
                + " INSERT INTO people (id, code) VALUES (1, 'kept')");
        person(1, "Ann", "text");

        assertThat(write(follower(), log)).isEmpty();
        assertThat(postgres.rows("SELECT name, code FROM people")).containsExactly("Ann kept");
    }

    private static JdbcSinkProperties followerAsRole() {
        String role = postgres.name();
        postgres.run("CREATE ROLE " + role + " LOGIN PASSWORD 'secret'; GRANT CREATE ON SCHEMA public TO " + role
                + "; CREATE TABLE people (id int PRIMARY KEY, name text, text text, kafka_offset bigint);"
                + " GRANT ALL ON people TO " + role);
        return follower().set("connection.user", role).set("connection.password", "secret");
    }

    @ParameterizedTest
    @CsvSource({"TO pg_monitor USING (true), auto", "USING (id > 1), auto", "USING (id > 1), never"})
    void stopsAtDeleteThatRowSecuritySkips(String policy, String transactionPerEvent) {
        JdbcSinkProperties setup = followerAsRole().set("transaction.per.event", transactionPerEvent);
        postgres.run("""
            ALTER TABLE people ENABLE ROW LEVEL SECURITY;
            CREATE POLICY reads ON people FOR SELECT USING (true);
            CREATE POLICY inserts ON people FOR INSERT WITH CHECK (true);
            CREATE POLICY updates ON people FOR UPDATE USING (true);
            CREATE POLICY others ON people FOR DELETE\s""" + policy);
        postgres.run(JdbcSinkProperties.triggerOn("people"));
        person(1, "Ann", "text");
        next(7);
        next(1);
        person(2, "Bob", "text");

        try (SinkTaskHarness task = setup.start()) {
            String error = catchThrowable(() -> task.write(log)).getMessage();
            assertThat(error).contains("offset 2", "row security");
            postgres.run(error.replaceFirst("(?s).*(CREATE POLICY .*? USING \\(true\\)).*", "$1"));
        }

        assertThat(write(setup, log)).isEmpty();
        assertThat(people()).containsExactly("2 Bob text");
    }

    @ParameterizedTest
    @CsvSource({"topics, " + TOPIC, "topics.regex, .*people"})
    void refusesTriggerThatFiresAgain(String option, String topics) {
        JdbcSinkProperties setup =
                followerAsRole().without("topics").set(option, topics).set("session.replication.role", "replica");
        postgres.run("CREATE TABLE other (id int); GRANT ALL ON other TO PUBLIC; "
                + JdbcSinkProperties.triggerOn("people", "other"));
        person(1, "Ann", "text");

        assertThat(setup.problems().containsKey("session.replication.role")).isEqualTo(option.equals("topics"));
        assertThatThrownBy(() -> write(setup, log))
                .hasMessageContainingAll("ALTER TABLE people DISABLE TRIGGER unchanged", "ENABLE ALWAYS");
        assertThat(people()).isEmpty();

        postgres.run("ALTER TABLE people ENABLE ALWAYS TRIGGER unchanged");
        assertThat(setup.problems()).doesNotContainKey("session.replication.role");
        assertThat(LogCapture.during(() -> write(setup, log))).doesNotContain("people DISABLE TRIGGER");
        assertThat(people()).containsExactly("1 Ann text");
    }

    @Test
    void firesNoCascadeAfterLateGrant() {
        try (SinkTaskHarness task =
                followerAsRole().set("session.replication.role", "replica").start()) {
            task.write(person(1, "Ann", "text"), person(2, "Bob", "text"));
            postgres.run("GRANT SET ON PARAMETER session_replication_role TO " + postgres.name()
                    + "; ALTER TABLE people ADD parent int REFERENCES people ON DELETE CASCADE;"
                    + " UPDATE people SET parent = 1 WHERE id = 2");
            task.write(next(1), person(3, "Cid", "text"));
        }
        assertThat(people()).containsExactly("2 Bob text", "3 Cid text");
    }

    @Test
    void stopsAtTableThatAnotherTaskWrites() {
        JdbcSinkProperties setup = follower().without("topics").set("topics.regex", ".*people");
        SinkRecord ours = person(1, "Ann", "text");
        SinkRecord theirs = SinkRecords.at(new TopicPartition("us.public.people", 0), person(1, "Bob", "text"));
        write(setup, List.of(ours));
        write(setup, List.of(ours));

        for (int start = 0; start < 2; start++) {
            assertThatThrownBy(() -> write(setup, List.of(theirs))).hasMessageContainingAll(TOPIC, "RegexRouter");
        }
        assertThat(people()).containsExactly("1 Ann text");
    }

    @Test
    void takesTableOfTopicThatIsNoLongerRead() {
        JdbcSinkProperties setup = follower().without("topics");
        SinkRecord before = person(1, "Ann", "text");
        SinkRecord after = SinkRecords.at(new TopicPartition("us.public.people", 0), before);
        write(setup.set("topics.regex", ".*people"), List.of(before));

        assertThat(write(setup.set("topics.regex", "us[.].*"), List.of(after))).isEmpty();
    }

    @Test
    void stopsAtTruncateUntilItIsListed() {
        Schema envelope = SchemaBuilder.struct()
                .name(TOPIC + ".Envelope")
                .field("op", Schema.STRING_SCHEMA)
                .build();
        person(1, "Ann", "text");
        log.add(SinkRecords.topic(TOPIC).offset(1).value(new Struct(envelope).put("op", "t")));
        person(2, "Bob", "text");

        String error = catchThrowable(() -> write(follower(), log)).getMessage();
        assertThat(people()).containsExactly("1 Ann text");
        postgres.run("TRUNCATE people");
        String entry = error.replaceFirst("(?s).*and add (\\S+) to truncates.followed.*", "$1");

        assertThat(write(follower().set("truncates.followed", entry), log)).isEmpty();
        assertThat(people()).containsExactly("2 Bob text");
    }
}
