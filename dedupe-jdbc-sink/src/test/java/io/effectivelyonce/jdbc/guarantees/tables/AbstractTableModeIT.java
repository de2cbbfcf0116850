package io.effectivelyonce.jdbc.guarantees.tables;

import static io.effectivelyonce.sink.testing.SinkRecords.fields;
import static io.effectivelyonce.sink.testing.SinkRecords.id;
import static io.effectivelyonce.sink.testing.SinkRecords.row;
import static io.effectivelyonce.sink.testing.SinkRecords.tombstone;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.jdbc.guarantees.support.ServerUnderTest;
import io.effectivelyonce.jdbc.guarantees.support.TableModePart;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import io.effectivelyonce.sink.testing.Unions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rows instead of statements, without versions, on each server. */
public abstract class AbstractTableModeIT extends TableModePart {
    protected AbstractTableModeIT(ServerUnderTest server) {
        super(server);
    }

    @Test
    void aRowIsInsertedAndItsColumnsAreSet() {
        db.run("CREATE TABLE orders (id int PRIMARY KEY, v text)");
        try (SinkTaskHarness task = upserts().start()) {
            task.write(row(0, 1, fields("v", "a")), row(1, 2, fields("v", "b")), row(2, 1, fields("v", "c")));
            assertThat(task.deadLetters()).isEmpty();
            assertThat(task.count(Outcome.APPLIED)).isEqualTo(3);
        }
        assertThat(orders()).containsExactly("1 c", "2 b");
    }

    @Test
    void aRedeliveredEventChangesNothing() {
        db.run("CREATE TABLE orders (id int PRIMARY KEY, v text)");
        try (SinkTaskHarness task = upserts().start()) {
            task.write(row(0, 1, fields("v", "old")), row(1, 1, fields("v", "new")));
            task.write(row(2, id(0), 1, fields("v", "old"), null));
            assertThat(task.count(Outcome.DUPLICATE)).isEqualTo(1);
        }
        assertThat(orders()).containsExactly("1 new");
    }

    @Test
    void putDeletePutOfOneKeyLeavesTheLastPutHoweverItIsBatched() {
        List<SinkRecord> log = List.of(
                tombstone(0, 42),
                row(1, 42, fields("v", "a")),
                tombstone(2, 42),
                row(3, 42, fields("v", "b")),
                tombstone(4, 43));
        for (List<Integer> cuts :
                List.of(List.of(5), List.of(1, 4), List.of(2, 3), List.of(1, 1, 1, 1, 1), List.of(3, 2))) {
            db.newDatabase();
            db.run("CREATE TABLE orders (id int PRIMARY KEY, v text)");
            try (SinkTaskHarness task = upserts().start()) {
                int at = 0;
                for (int size : cuts) {
                    task.write(log.subList(at, at + size));
                    at += size;
                }
            }
            assertThat(orders()).as("cut %s", cuts).containsExactly("42 b");
        }
    }

    @Test
    void manyRowsAreOneStatementAndHotKeysStayInOrder() {
        if (db instanceof PostgresExtension postgres) {
            postgres.logStatements();
        }
        db.run("CREATE TABLE orders (id int PRIMARY KEY, v text)");
        List<SinkRecord> log = new ArrayList<>();
        for (int n = 0; n < 400; n++) {
            int key = n < 200 ? n : n % 3;
            log.add(n % 11 == 10 ? tombstone(n, key) : row(n, key, fields("v", "v" + n)));
        }
        try (SinkTaskHarness task = upserts().start()) {
            task.write(log);
            assertThat(task.deadLetters()).isEmpty();
            assertThat(task.metric("batches-total").longValue())
                    .as("a repeated key doesn't split the batch")
                    .isLessThanOrEqualTo(2);
        }
        Map<Integer, String> model = new java.util.TreeMap<>();
        for (int n = 0; n < 400; n++) {
            int key = n < 200 ? n : n % 3;
            if (n % 11 == 10) {
                model.remove(key);
            } else {
                model.put(key, "v" + n);
            }
        }
        assertThat(orders())
                .isEqualTo(model.entrySet().stream()
                        .map(row -> row.getKey() + " " + row.getValue())
                        .toList());
        ifPostgres(file -> assertThat(file).content().contains("FROM (SELECT unnest($1::text[]) AS c0, "));
    }

    @Test
    void aMissingFieldKeepsItsColumnAndANullFieldBecomesNull() {
        db.run("CREATE TABLE orders (id int PRIMARY KEY, v text, must int NOT NULL, other varchar(9) DEFAULT 'x')");
        try (SinkTaskHarness task = upserts().start()) {
            task.write(
                    row(0, 1, fields("v", "a", "must", 1)),
                    row(1, 2, fields("v", "b", "must", 2, "other", "o")),
                    row(2, 1, fields("v", "c")),
                    row(3, 2, fields("v", null, "other", null)));
            assertThat(task.deadLetters()).isEmpty();
            task.write(row(4, 3, fields("v", "no row yet, and must is missing")));
            assertThat(task.deadLetters()).hasSize(1);
            assertThat(task.deadLetters().get(0).error())
                    .hasMessageContaining(server.pick("23502", "1364"))
                    .hasMessageContaining("column must")
                    .hasMessageContaining(id(4).toString());
        }
        assertThat(db.rows("SELECT id, coalesce(v, '-'), must, coalesce(other, '-') FROM orders ORDER BY id"))
                .containsExactly("1 c 1 x", "2 - 2 -");
    }

    @Test
    void anUpdateThatFindsNoRowIsRejectedOrIgnored() {
        db.run("CREATE TABLE orders (id int PRIMARY KEY, v text); INSERT INTO orders VALUES (1, 'a'), (2, 'b')");
        List<SinkRecord> log = List.of(
                row(0, 1, fields("v", "c")), row(1, 9, fields("v", "x")), row(2, 2, fields("v", "d")), tombstone(3, 1));
        try (SinkTaskHarness task = upserts().set("insert.mode", "update").start()) {
            task.write(log);
            assertThat(task.deadLetters()).hasSize(1);
            assertThat(task.deadLetters().get(0).error())
                    .hasMessageContaining(id(1).toString())
                    .hasMessageContaining("no row");
        }
        assertThat(orders()).containsExactly("2 d");
        assertThat(db.count("processed_events")).isEqualTo(3);
        try (SinkTaskHarness task = upserts()
                .set("insert.mode", "update")
                .set("dedupe.consumer", "other")
                .set("behavior.on.missing.row", "ignore")
                .start()) {
            task.write(log);
            assertThat(task.deadLetters()).isEmpty();
            assertThat(task.count(Outcome.APPLIED)).isEqualTo(4);
        }
    }

    @Test
    void invalidRecordsAreIsolatedAndTheOthersApplied() {
        db.run("CREATE TABLE parents (id int PRIMARY KEY); INSERT INTO parents VALUES (1);"
                + "CREATE TABLE orders (id int PRIMARY KEY, v varchar(10), parent int,"
                + " CONSTRAINT orders_parent_fkey FOREIGN KEY (parent) REFERENCES parents (id))");
        List<SinkRecord> log = new ArrayList<>();
        for (int n = 0; n < 1000; n++) {
            log.add(row(n, n, fields("v", n == 600 ? "far too long to fit" : "v" + n, "parent", n == 417 ? 2 : 1)));
        }
        try (SinkTaskHarness task = upserts().set("foreign.key.wait.ms", "0").start()) {
            task.write(log);
            assertThat(task.deadLetters()).hasSize(2);
            assertThat(task.deadLetters().get(0).error())
                    .hasMessageContaining(server.pick("23503", "1452"))
                    .hasMessageContaining("orders_parent_fkey")
                    .hasMessageContaining(server.pick("table orders", "`orders`"))
                    .hasMessageContaining(id(417).toString());
            assertThat(task.deadLetters().get(1).error())
                    .hasMessageContaining(server.pick("22001", "too long"))
                    .hasMessageContaining(id(600).toString());
            assertThat(db.count("orders")).isEqualTo(998);
            assertThat(db.count("processed_events")).isEqualTo(998);
            task.write(
                    row(1000, id(417), 417, fields("v", "v", "parent", 1), null),
                    row(1001, id(600), 600, fields("v", "v", "parent", 1), null));
            assertThat(task.deadLetters()).hasSize(2);
        }
        assertThat(db.count("orders")).isEqualTo(1000);
    }

    @Test
    void insertRejectsARecordWhoseRowExists() {
        db.run("CREATE TABLE orders (id int PRIMARY KEY, v text); INSERT INTO orders VALUES (2, 'b')");
        try (SinkTaskHarness task = upserts().set("insert.mode", "insert").start()) {
            task.write(row(0, 1, fields("v", "a")), row(1, 2, fields("v", "x")), row(2, 3, fields("v", "c")));
            assertThat(task.deadLetters()).hasSize(1);
            assertThat(task.deadLetters().get(0).error()).hasMessageContaining(server.pick("23505", "1062"));
        }
        assertThat(orders()).containsExactly("1 a", "2 b", "3 c");
    }

    @Test
    void rowsWithoutAKeyAndRowsKeyedByCoordinates() {
        db.run(
                "CREATE TABLE orders (v text); CREATE TABLE kept (__connect_topic varchar(99), __connect_partition int,"
                        + " __connect_offset bigint, v text, PRIMARY KEY (__connect_topic, __connect_partition, __connect_offset))");
        try (SinkTaskHarness task = server.rows().set("insert.mode", "insert").start()) {
            task.write(row(0, 1, fields("v", "a")), row(1, 1, fields("v", "a")));
        }
        assertThat(db.rows("SELECT v FROM orders")).containsExactly("a", "a");
        try (SinkTaskHarness task = server.rows()
                .set("dedupe.consumer", "other")
                .set("insert.mode", "upsert")
                .set("pk.mode", "kafka")
                .set("table.name.format", server.pick("public", db.name()) + ".kept")
                .start()) {
            task.write(row(7, 1, fields("v", "a")));
        }
        assertThat(db.rows("SELECT * FROM kept")).containsExactly("orders 0 7 a");
    }

    @Test
    void keysFromTheValueAndFromHeadersAndKindsThatDelete() {
        db.run("CREATE TABLE orders (id int PRIMARY KEY, v text)");
        try (SinkTaskHarness task = upserts()
                .set("pk.mode", "record_value")
                .set("behavior.on.unmatched", "reject")
                .set("delete.when.from", "value.gone")
                .set("delete.when.in", "true")
                .set("accept.risks", "untyped-records")
                .set("fields.whitelist", "v")
                .start()) {
            task.write(
                    row(0, 7, fields("id", 1, "v", "a", "gone", false)),
                    row(1, 7, fields("id", 2, "v", "b", "unknown", 5)),
                    row(2, 7, fields("id", 1, "gone", true)));
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(orders()).containsExactly("2 b");
        try (SinkTaskHarness task = upserts()
                .set("dedupe.consumer", "other")
                .set("pk.mode", "record_header")
                .set("pk.fields", "version")
                .set("table.name.format", "held")
                .start()) {
            db.run("CREATE TABLE held (version int PRIMARY KEY, v text)");
            task.write(
                    SinkRecords.versionedRow(0, 5, "k", fields("v", "a")),
                    SinkRecords.versionedRow(1, 6, "k", fields("v", "b")));
            task.write(SinkRecords.versionedRow(2, 5, "k", null));
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(db.rows("SELECT * FROM held")).containsExactly("6 b");
    }

    @Test
    void aRecordWithOnlyAKeyGetsNoValueOfOtherRecords() {
        db.run("CREATE TABLE orders (id int PRIMARY KEY, v text)");
        try (SinkTaskHarness task = upserts().start()) {
            task.write(
                    row(0, 1, fields("v", "a")), row(1, 2, fields()), row(2, 3, fields("v", "c")), row(3, 1, fields()));
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(orders()).containsExactly("1 a", "2 -", "3 c");
    }

    @Test
    void aNullInTheKeyMakesTheRecordInvalid() {
        db.run("CREATE TABLE orders (id int PRIMARY KEY, v text)");
        try (SinkTaskHarness task = upserts()
                .set("pk.mode", "record_value")
                .set("delete.enabled", "false")
                .start()) {
            task.write(row(0, 1, fields("id", null, "v", "a")), row(1, 1, fields("v", "a")));
            assertThat(task.deadLetters()).hasSize(2);
            assertThat(task.deadLetters().get(0).error()).hasMessageContaining("is null");
            assertThat(task.deadLetters().get(1).error()).hasMessageContaining("is missing");
        }
    }

    @ParameterizedTest
    @CsvSource({"delete.enabled, false", "behavior.on.unmatched, ignore"})
    void ignoresTombstoneByChoice(String option, String value) {
        db.run("CREATE TABLE orders (id int PRIMARY KEY, v text)");
        try (SinkTaskHarness task =
                upserts().without("delete.enabled").set(option, value).start()) {
            task.write(row(0, 1, fields("v", "a")), tombstone(1, 1));
            assertThat(task.count(Outcome.FILTERED)).isEqualTo(1);
        }
        assertThat(orders()).containsExactly("1 a");
        assertThat(db.count("processed_events")).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"upsert", "insert"})
    void rejectsTombstoneThatLeavesItsRowAtFirstReading(String mode) {
        db.run("CREATE TABLE orders (id int PRIMARY KEY, v text)");
        JdbcSinkProperties setup = upserts().without("delete.enabled").set("insert.mode", mode);
        List<SinkRecord> log =
                List.of(tombstone(0, 2), row(1, 1, fields("v", "a")), tombstone(2, 1), row(3, 2, fields("v", "b")));
        log.get(2).headers().clear();
        try (SinkTaskHarness task = setup.start()) {
            task.write(log);
            assertThat(task.deadLetters()).singleElement().satisfies(letter -> {
                assertThat(letter.record()).isEqualTo(log.get(2));
                assertThat(letter.error()).hasMessageContaining("delete.enabled=true");
            });
            assertThat(task.count(Outcome.FILTERED)).isOne();
        }
        try (SinkTaskHarness replay = setup.start()) {
            replay.write(log.subList(0, 2));
            assertThat(replay.deadLetters()).isEmpty();
        }
        assertThat(orders()).containsExactly("1 a", "2 b");
        assertThat(db.count("processed_events")).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"hard", "soft"})
    void rejectsTombstoneWithoutDeleteEventIfVersionIsInValue(String deleteMode) {
        db.run(ORDERS);
        JdbcSinkProperties setup = guarded(deleteMode)
                .set("version.from", "value.version")
                .set("delete.when.from", "value.v")
                .set("delete.when.in", "gone");
        try (SinkTaskHarness task = setup.start()) {
            task.write(row(0, 1, fields("v", "a", "version", 1)), row(1, 1, fields("v", "gone", "version", 2)));
        }
        SinkRecord ofRecreatedRow = tombstone(6, 2);
        try (SinkTaskHarness task = setup.start()) {
            task.write(
                    tombstone(2, 1),
                    row(3, 2, fields("v", "gone", "version", 1)),
                    tombstone(4, 2),
                    row(5, 2, fields("v", "b", "version", 2)),
                    ofRecreatedRow);
            assertThat(task.deadLetters()).singleElement().satisfies(letter -> {
                assertThat(letter.record()).isEqualTo(ofRecreatedRow);
                assertThat(letter.error()).hasMessageContaining("delete.when.in");
            });
        }
        assertThat(living()).containsExactly("2 b 2");
    }

    @Test
    void aSoftDeleteKeepsTheRowAndALaterPutRestoresIt() {
        db.run("CREATE TABLE orders (id int PRIMARY KEY, v text, deleted boolean NOT NULL DEFAULT false)");
        try (SinkTaskHarness task = upserts().set("delete.mode", "soft").start()) {
            task.write(row(0, 1, fields("v", "a")), row(1, 2, fields("v", "b")), tombstone(2, 1), tombstone(3, 9));
            assertThat(db.rows("SELECT id, v, CASE WHEN deleted THEN 't' ELSE 'f' END FROM orders ORDER BY id"))
                    .containsExactly("1 a t", "2 b f");
            task.write(row(4, 1, fields("v", "c")));
        }
        assertThat(db.rows("SELECT id, v, CASE WHEN deleted THEN 't' ELSE 'f' END FROM orders ORDER BY id"))
                .containsExactly("1 c f", "2 b f");
    }

    @Test
    void aTableWithATriggerIsWrittenInTheOrderOfEvents() {
        db.run("""
                CREATE TABLE orders (id int PRIMARY KEY, v text);
                CREATE TABLE seen (n serial, id int, what text);
                """ + server.pick("""
                CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                    INSERT INTO seen (id, what) VALUES (coalesce(NEW.id, OLD.id), TG_OP); RETURN coalesce(NEW, OLD); END $$;
                CREATE TRIGGER note AFTER INSERT OR UPDATE OR DELETE ON orders FOR EACH ROW EXECUTE FUNCTION note()""", """
                CREATE TRIGGER i AFTER INSERT ON orders FOR EACH ROW INSERT INTO seen (id, what) VALUES (NEW.id, 'INSERT');
                CREATE TRIGGER u AFTER UPDATE ON orders FOR EACH ROW INSERT INTO seen (id, what) VALUES (NEW.id, 'UPDATE');
                CREATE TRIGGER d AFTER DELETE ON orders FOR EACH ROW INSERT INTO seen (id, what) VALUES (OLD.id, 'DELETE')"""));
        try (SinkTaskHarness task = upserts().start()) {
            task.write(
                    row(0, 3, fields("v", "a")),
                    row(1, 1, fields("v", "b")),
                    tombstone(2, 3),
                    row(3, 2, fields("v", "c")),
                    row(4, 1, fields("v", "d")));
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(db.rows("SELECT id, what FROM seen ORDER BY n"))
                .containsExactly("3 INSERT", "1 INSERT", "3 DELETE", "2 INSERT", "1 UPDATE");
    }

    @Test
    void aSecondUniqueKeyIsFreedBeforeItIsTakenAgain() {
        db.run("CREATE TABLE orders (id int PRIMARY KEY, v varchar(9), CONSTRAINT orders_other_key UNIQUE (v))");
        try (SinkTaskHarness task = upserts().start()) {
            task.write(row(0, 1, fields("v", "a")), row(1, 2, fields("v", "b")));
            task.write(
                    row(2, 2, fields("v", "x")),
                    row(3, 1, fields("v", "b")),
                    tombstone(4, 1),
                    row(5, 3, fields("v", "b")));
            assertThat(task.deadLetters()).isEmpty();
        }
        ifPostgres(log -> assertThat(log).content().doesNotContain("violates unique constraint \"orders_other_key\""));
        assertThat(orders()).containsExactly("2 x", "3 b");
    }

    @Test
    void differentFormatsOfOneKeyAreOneRow() {
        db.run(server.pick(
                "CREATE EXTENSION citext; CREATE TABLE orders (id citext PRIMARY KEY, v text)",
                "CREATE TABLE orders (id varchar(9) PRIMARY KEY, v text)"));
        try (SinkTaskHarness task = upserts().start()) {
            task.write(
                    row(0, "Bolt", fields("v", "a")),
                    row(1, "nut", fields("v", "b")),
                    row(2, "BOLT", fields("v", "c")));
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(orders()).containsExactly("Bolt c", "nut b");
    }

    @Test
    void anIdentityColumnTakesTheKeyAndAComputedOneIsLeftAlone() {
        db.run(
                server.pick(
                        "CREATE TABLE orders (id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY, v text,"
                                + " twice text GENERATED ALWAYS AS (v || v) STORED)",
                        "CREATE TABLE orders (id int AUTO_INCREMENT PRIMARY KEY, v text, twice text AS (concat(v, v)) STORED)"));
        try (SinkTaskHarness task = upserts().start()) {
            task.write(row(0, 5, fields("v", "a", "twice", "zz")), row(1, 5, fields("v", "b", "twice", "zz")));
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(db.rows("SELECT * FROM orders")).containsExactly("5 b bb");
    }

    @Test
    void namesKeepTheirCaseUnlessTheyAreNotQuoted() {
        db.run(server.pick(
                "CREATE TABLE orders (\"Id\" int PRIMARY KEY, \"V\" text)",
                "CREATE TABLE orders (id int PRIMARY KEY, v text)"));
        try (SinkTaskHarness task = upserts().set("pk.fields", "Id").start()) {
            task.write(row(0, 1, fields("V", "a")));
            assertThat(task.deadLetters()).isEmpty();
        }
        db.run("CREATE TABLE folded (id int PRIMARY KEY, v text)");
        try (SinkTaskHarness task = upserts()
                .set("dedupe.consumer", "other")
                .set("pk.fields", "Id")
                .set("table.name.format", "Folded")
                .set("quote.sql.identifiers", "never")
                .start()) {
            task.write(row(0, 1, fields("V", "a")));
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(db.rows("SELECT * FROM folded")).containsExactly("1 a");
    }

    @Test
    void aFieldWithoutAColumnMakesASchemalessRecordInvalid() {
        db.run("CREATE TABLE orders (id int PRIMARY KEY, v text)");
        try (SinkTaskHarness task = upserts().start()) {
            task.write(row(0, 1, fields("v", "a")), row(1, 2, fields("v", "a", "w", 1)));
            assertThat(task.deadLetters()).hasSize(1);
            assertThat(task.deadLetters().get(0).error())
                    .hasMessageContaining("no column \"w\"")
                    .hasMessageContaining("fields.whitelist");
        }
    }

    @Test
    void failsWithoutMatchingUniqueIndex() {
        db.run("CREATE TABLE orders (id int, v text)");
        try (SinkTaskHarness task = upserts().start()) {
            assertThatThrownBy(() -> task.write(row(0, 1, fields("v", "a"))))
                    .hasMessageContaining("no unique index on exactly [id]");
            assertThat(task.deadLetters()).isEmpty();
        }
    }

    @Test
    void aMissingTableFailsTheTaskAndLaterIsWaitedFor() {
        try (SinkTaskHarness task = upserts().start()) {
            assertThatThrownBy(() -> task.write(row(0, 1, fields("v", "a"))))
                    .hasMessageContaining("table orders does not exist")
                    .hasMessageContaining("auto.create");
        }
        db.run("CREATE TABLE orders (id int PRIMARY KEY, v text)");
        try (SinkTaskHarness task = upserts().start()) {
            task.write(row(0, 1, fields("v", "a")));
            db.run("ALTER TABLE orders RENAME TO away");
            task.put(row(1, 2, fields("v", "b"))).awaitWaiting();
            db.run("ALTER TABLE away RENAME TO orders");
            task.awaitOutcomes();
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(orders()).containsExactly("1 a", "2 b");
    }

    @Test
    void twoTasksOnTheSameKeysEndWithoutLoss() {
        db.run("CREATE TABLE orders (id int PRIMARY KEY, v text)");
        List<SinkRecord> forth = IntStream.range(0, 300)
                .mapToObj(n -> row(n, n % 50, fields("v", "a" + n)))
                .toList();
        List<SinkRecord> back = IntStream.range(0, 300)
                .mapToObj(n -> row(1000 + n, 49 - n % 50, fields("v", "b" + n)))
                .toList();
        // what one partition tells one task here is not what it tells the other: their offsets mean nothing to each
        // other
        JdbcSinkProperties setup = upserts().set("offsets.mode", "none");
        try (SinkTaskHarness one = setup.start();
                SinkTaskHarness other = setup.start()) {
            one.put(forth);
            other.put(back);
            one.awaitOutcomes();
            other.awaitOutcomes();
            assertThat(one.deadLetters()).isEmpty();
            assertThat(other.deadLetters()).isEmpty();
        }
        assertThat(db.count("orders")).isEqualTo(50);
        ifPostgres(log -> assertThat(log).content().doesNotContain("deadlock detected"));
        assertThat(db.count("processed_events")).isEqualTo(600);
    }

    @Test
    void rejectsBinaryKeysReadAsText() {
        db.run("CREATE TABLE orders (id varchar(40) PRIMARY KEY, v text)");
        List<String> keys =
                List.of(SinkRecords.longAsText(1), SinkRecords.longAsText(128), "\0".repeat(15) + "\1", "M\uFFFDller");
        for (JdbcSinkProperties sink : List.of(upserts(), server.statement("INSERT INTO orders VALUES (:key, :v)"))) {
            try (SinkTaskHarness task = sink.start()) {
                task.write(keys.stream()
                        .map(key -> row(keys.indexOf(key), key, fields("v", "a")))
                        .map(SinkRecords::withDecodedKey)
                        .toList());
                assertThat(task.deadLetters())
                        .hasSameSizeAs(keys)
                        .allMatch(letter -> letter.reason().contains("LongConverter"));
            }
        }
        assertThat(orders()).isEmpty();
    }

    @Test
    void writesValueOfOneOf() {
        db.run("CREATE TABLE orders (id int PRIMARY KEY, v text, doc json)");
        Struct ref = Unions.textOrNumber("A-7");
        Schema schema = SchemaBuilder.struct()
                .field("v", ref.schema())
                .field("doc", ref.schema())
                .build();
        try (SinkTaskHarness task = upserts().start()) {
            task.write(row(0, 1, new Struct(schema).put("v", ref).put("doc", ref)));
        }
        assertThat(db.rows("SELECT v, doc FROM orders")).containsExactly("A-7 \"A-7\"");
    }

    @Test
    void findsOlderRowWhoseKeyIsUnion() {
        String stored = "{\"io.confluent.connect.json.OneOf.field.0\":\"A-7\","
                + "\"io.confluent.connect.json.OneOf.field.1\":null}";
        db.run("CREATE TABLE orders (id varchar(200) PRIMARY KEY, v text)");
        db.run("INSERT INTO orders VALUES ('" + stored + "', 'old'), ('{\"ref\":" + stored + "}', 'old')");
        Struct ref = Unions.textOrNumber("A-7");
        Struct nested =
                new Struct(SchemaBuilder.struct().field("ref", ref.schema()).build()).put("ref", ref);
        try (SinkTaskHarness task = upserts().start()) {
            task.write(row(0, Map.of("id", ref), Map.of("v", "new")), row(1, Map.of("id", nested), Map.of("v", "new")));
        }
        assertThat(db.rows("SELECT v FROM orders")).containsExactly("new", "new");
    }

    @Test
    void ignoresBinaryKeyThatIdentifiesNothing() {
        db.run("CREATE TABLE orders (id int PRIMARY KEY, v text)");
        try (SinkTaskHarness task = upserts()
                .without("delete.enabled")
                .set("pk.mode", "record_value")
                .set("behavior.on.unmatched", "reject")
                .start()) {
            task.write(
                    row(0, SinkRecords.longAsText(128), fields("id", 1, "v", "a")),
                    row(1, SinkRecords.longAsText(129), fields("id", 2, "v", "b")));
        }
        assertThat(orders()).containsExactly("1 a", "2 b");
    }

    @Test
    void rejectsConvertedHeaderAsTextKey() {
        db.run("CREATE TABLE orders (code varchar(9) PRIMARY KEY, v text)");
        SinkRecords records = SinkRecords.topic("orders");
        try (SinkTaskHarness task = upserts()
                .set("pk.mode", "record_header")
                .set("pk.fields", "code")
                .set("header.converter", "SimpleHeaderConverter")
                .start()) {
            task.write(
                    records.id(id(0)).header("code", "7").value(fields("v", "a")),
                    records.id(id(1)).header("code", (byte) 7).value(fields("v", "b")));
            assertThat(task.deadLetters())
                    .singleElement()
                    .matches(letter -> letter.reason().contains("header.converter"));
        }
        assertThat(db.rows("SELECT * FROM orders")).containsExactly("7 a");
    }

    @Test
    void deletesByConnectorsTypeSelector() {
        db.run("CREATE TABLE orders (id int PRIMARY KEY, v text)");
        try (SinkTaskHarness task = upserts()
                .set("when.from", "value.v")
                .set("delete.when.in", "gone")
                .start()) {
            task.write(row(0, 1, fields("v", "a")), row(1, 2, fields("v", "b")), row(2, 1, fields("v", "gone")));
        }
        assertThat(orders()).containsExactly("2 b");
    }

    @ParameterizedTest
    @CsvSource({"upsert, 1", "upsert, 20", "update, 1", "update, 20"})
    void givesMissingFieldsTheirDefaults(String mode, int rows) {
        db.run("CREATE TABLE orders (id int PRIMARY KEY, n int NOT NULL DEFAULT 0, v text, big text, note text)");
        List<SinkRecord> log = new ArrayList<>();
        for (int id = 0; id < rows; id++) {
            db.run("INSERT INTO orders VALUES (" + id + ", 5, 'old', 'kept', 'own')");
            log.add(row(log.size(), id, fields("n", 7, "v", "a", "big", "kept")));
            log.add(row(log.size(), id, fields("n", 8, "big", "kept")));
            log.add(row(log.size(), id, fields("big", "kept")));
        }
        JdbcSinkProperties setup = upserts().set("insert.mode", mode).set("behavior.on.missing.field", "default");
        String all = "SELECT DISTINCT n, coalesce(v, '-'), coalesce(big, '-'), coalesce(note, '-') FROM orders";
        try (SinkTaskHarness task = setup.set("fields.whitelist", "n,v,big").start()) {
            task.write(log);
        }
        assertThat(db.rows(all)).containsExactly("0 - kept own");
        try (SinkTaskHarness task = setup.without("fields.whitelist").start()) {
            task.write(IntStream.range(0, rows)
                    .mapToObj(id -> row(log.size() + id, id, fields("big", "__debezium_unavailable_value")))
                    .toList());
        }
        assertThat(db.rows(all)).containsExactly("0 - kept -");
    }

    @Test
    void keepsPrimaryKeyOfWholeRow() {
        db.run(
                "CREATE TABLE orders (own int DEFAULT 1 PRIMARY KEY, id int UNIQUE, v text); INSERT INTO orders VALUES (9, 1, 'a')");
        try (SinkTaskHarness task =
                upserts().set("behavior.on.missing.field", "default").start()) {
            task.write(row(0, 1, fields()));
        }
        assertThat(db.rows("SELECT own, coalesce(v, '-') FROM orders")).containsExactly("9 -");
    }
}
