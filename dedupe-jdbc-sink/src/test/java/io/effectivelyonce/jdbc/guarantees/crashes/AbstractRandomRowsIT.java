package io.effectivelyonce.jdbc.guarantees.crashes;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.jdbc.guarantees.support.ServerUnderTest;
import io.effectivelyonce.jdbc.guarantees.support.TableModePart;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.sink.testing.RandomRuns;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;

/**
 * Random tables, records, batches and crashes against a model that applies each event once, in offset order, to a map.
 */
public abstract class AbstractRandomRowsIT extends TableModePart {
    /** The columns that every table has; the others are random. */
    private static final List<String> COLUMNS = List.of("a", "b", "c");

    protected AbstractRandomRowsIT(ServerUnderTest server) {
        super(server);
    }

    /** The configuration and the table. */
    record Setup(
            ServerUnderTest on,
            boolean update,
            boolean guarded,
            boolean deletes,
            boolean soft,
            boolean demands,
            boolean ordered,
            boolean partitioned,
            int batch,
            List<RandomColumn> more) {
        static Setup of(ServerUnderTest on, Random random) {
            boolean deletes = random.nextInt(4) > 0;
            return new Setup(
                    on,
                    random.nextInt(4) == 0,
                    random.nextBoolean(),
                    deletes,
                    deletes && random.nextInt(3) == 0,
                    random.nextBoolean(),
                    random.nextInt(4) == 0,
                    random.nextInt(4) == 0,
                    1 + random.nextInt(40),
                    Stream.generate(() -> RandomColumn.one(on, random))
                            .limit(random.nextInt(9))
                            .toList());
        }

        private static String name(int column) {
            return "more" + column;
        }

        private String names(String before, String after) {
            return IntStream.range(0, more.size())
                    .mapToObj(n -> ", " + before + name(n) + after)
                    .collect(Collectors.joining());
        }

        private String columns() {
            return IntStream.range(0, more.size())
                    .mapToObj(n -> ", " + name(n) + " " + more.get(n).type())
                    .collect(Collectors.joining());
        }

        String question() {
            return "SELECT id, a, b, c, version, CASE WHEN deleted THEN 't' ELSE 'f' END"
                    + names("", on.pick("::text", "")) + " FROM orders ORDER BY id";
        }

        Schema schema(String name) {
            return name.startsWith("more")
                    ? more.get(Integer.parseInt(name.substring(4))).schema()
                    : name.equals("b") ? Schema.OPTIONAL_INT32_SCHEMA : Schema.OPTIONAL_STRING_SCHEMA;
        }

        JdbcSinkProperties properties() {
            JdbcSinkProperties setup = on.rows()
                    .set("insert.mode", update ? "update" : "upsert")
                    .set("pk.mode", "record_key")
                    .set("pk.fields", "id")
                    .set("batch.size", Integer.toString(batch));
            if (deletes) {
                setup.set("delete.enabled", "true").set("delete.mode", soft ? "soft" : "hard");
            }
            if (guarded) {
                setup.set("version.from", "header.version").set("version.column", "version");
            }
            return setup;
        }

        String tables() {
            // existing rows, so that updates find some
            return on.pick(RandomColumn.TYPES, "")
                    + "CREATE TABLE orders (id int PRIMARY KEY, a text, b int, c varchar(3)"
                    + (demands ? " NOT NULL" : "")
                    + ", version bigint, deleted boolean NOT NULL DEFAULT false" + columns() + ")"
                    + (partitioned
                            ? on.pick(
                                    " PARTITION BY RANGE (id); CREATE TABLE low PARTITION OF orders FOR VALUES FROM (MINVALUE) TO (3);"
                                            + "CREATE TABLE high PARTITION OF orders DEFAULT;",
                                    " PARTITION BY HASH (id) PARTITIONS 2;")
                            : ";")
                    + "INSERT INTO orders (id, c) VALUES (0, 'c'), (1, 'c');"
                    + (ordered
                            ? on.pick(
                                    "CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN coalesce(NEW, OLD); END';"
                                            + "CREATE TRIGGER note BEFORE INSERT OR UPDATE OR DELETE ON orders FOR EACH ROW"
                                            + " EXECUTE FUNCTION note();",
                                    "CREATE UNIQUE INDEX second_key ON orders (b, id);")
                            : "");
        }
    }

    /** The values of an event; null for a deletion. */
    record Event(int id, int key, long version, Map<String, Object> fields, boolean described) {
        SinkRecord at(long offset, Setup setup) {
            return SinkRecords.row(offset, SinkRecords.id(id), key, value(setup), version);
        }

        private Object value(Setup setup) {
            if (fields == null) {
                return null;
            }
            Map<String, Object> values = new HashMap<>();
            fields.forEach((name, value) ->
                    values.put(name, value instanceof RandomColumn.Spelling spelling ? spelling.value() : value));
            if (!described) {
                return values;
            }
            SchemaBuilder schema = SchemaBuilder.struct();
            values.keySet().forEach(name -> schema.field(name, setup.schema(name)));
            Struct struct = new Struct(schema.build());
            values.forEach(struct::put);
            return struct;
        }

        static Event of(int id, Random random, Setup setup) {
            Map<String, Object> fields = new HashMap<>();
            for (String column : COLUMNS) {
                if (random.nextInt(3) > 0) {
                    Object value = column.equals("b")
                            ? (Object) random.nextInt(100)
                            : random.nextInt(25) == 0 ? "too long for c" : "x" + random.nextInt(90);
                    fields.put(column, random.nextInt(6) == 0 ? null : value);
                }
            }
            for (int n = 0; n < setup.more().size(); n++) {
                if (random.nextInt(3) > 0) {
                    fields.put(
                            Setup.name(n),
                            random.nextInt(6) == 0 ? null : setup.more().get(n).any(random));
                }
            }
            boolean deletion = setup.deletes() && random.nextInt(4) == 0;
            return new Event(id, random.nextInt(6), random.nextInt(30), deletion ? null : fields, random.nextBoolean());
        }
    }

    /** A map of rows to which events are applied one after the other. */
    private static final class Model {
        private final Setup setup;
        private final Map<Integer, Map<String, Object>> rows = new TreeMap<>();
        private final Map<Integer, Long> deleted = new HashMap<>();
        private final Set<Integer> claimed = new HashSet<>();
        private int rejected;

        Model(Setup setup) {
            this.setup = setup;
            for (int key = 0; key < 2; key++) {
                rows.put(key, new HashMap<>(Map.of("c", "c", "deleted", false)));
            }
        }

        void apply(Event event) {
            if (claimed.contains(event.id())) {
                return;
            }
            if (event.fields() != null && isTie(event) && !isLive(event.key())) {
                rejected++;
            } else if (late(event) || (event.fields() == null ? delete(event) : put(event))) {
                claimed.add(event.id());
            } else {
                rejected++;
            }
        }

        private boolean late(Event event) {
            boolean winsTie = event.fields() == null && isTie(event) && isLive(event.key());
            return setup.guarded() && event.version() <= highestVersion(event.key()) && !winsTie;
        }

        private boolean isTie(Event event) {
            return setup.guarded() && event.version() == highestVersion(event.key());
        }

        private boolean isLive(int key) {
            return rows.containsKey(key) && !(Boolean) rows.get(key).get("deleted");
        }

        private long highestVersion(int key) {
            long floor = deleted.getOrDefault(key, -1L);
            Map<String, Object> row = rows.get(key);
            if (row != null && row.get("version") != null) {
                floor = Math.max(floor, (Long) row.get("version"));
            }
            return floor;
        }

        private boolean delete(Event event) {
            Map<String, Object> row = rows.get(event.key());
            if (!setup.soft()) {
                rows.remove(event.key());
                deleted.put(event.key(), event.version());
                return true;
            }
            if (row == null && (!setup.guarded() || setup.demands())) {
                return !setup.guarded();
            }
            Map<String, Object> kept = rows.computeIfAbsent(event.key(), key -> new HashMap<>());
            kept.put("deleted", true);
            if (setup.guarded()) {
                kept.put("version", event.version());
            }
            return true;
        }

        private boolean put(Event event) {
            Map<String, Object> row = rows.get(event.key());
            Map<String, Object> after = row == null ? new HashMap<>() : new HashMap<>(row);
            after.putAll(event.fields());
            boolean fits = !(after.get("c") instanceof String text && text.length() > 3);
            boolean complete = !setup.demands() || after.get("c") != null;
            if (!fits || !complete || (row == null && setup.update())) {
                return false;
            }
            after.put("deleted", setup.soft() ? false : row != null && (Boolean) row.get("deleted"));
            if (setup.guarded()) {
                after.put("version", event.version());
            }
            rows.put(event.key(), after);
            return true;
        }

        List<String> state() {
            List<String> state = new ArrayList<>();
            rows.forEach((key, row) -> {
                StringBuilder text = new StringBuilder();
                text.append(key + " " + row.get("a") + " " + row.get("b") + " " + row.get("c") + " "
                        + row.get("version") + " " + ((Boolean) row.get("deleted") ? "t" : "f"));
                for (int n = 0; n < setup.more().size(); n++) {
                    text.append(' ').append(row.get(Setup.name(n)));
                }
                state.add(text.toString());
            });
            return state;
        }
    }

    @Test
    void theRowsAreAsIfEachEventWereAppliedOnceInOrder() {
        new Random(Long.getLong("seed", 22)).longs(RandomRuns.count(3, 10)).forEach(this::compareWithModel);
    }

    private void compareWithModel(long seed) {
        Random random = new Random(seed);
        Setup setup = Setup.of(server, random);
        List<Event> log = new ArrayList<>();
        int size = 20 + random.nextInt(150);
        for (int n = 0; n < size; n++) {
            boolean again = n > 0 && random.nextInt(6) == 0;
            log.add(again ? log.get(random.nextInt(n)) : Event.of(n, random, setup));
        }
        Model model = new Model(setup);
        log.forEach(model::apply);

        db.newDatabase();
        db.run(setup.tables());
        int letters = deliver(setup, log, random, model.rejected > 0);

        assertThat(db.rows(setup.question())).as("%s", setup).isEqualTo(model.state());
        assertThat(db.count("processed_events")).isEqualTo(model.claimed.size());
        assertThat(letters).isGreaterThanOrEqualTo(model.rejected);
    }

    /**
     * Delivers events in random polls, sometimes to another task from the committed offset. A rejected event might be
     * accepted when it is redelivered out of order, so if there are such events, a task finishes before it is stopped.
     */
    private int deliver(Setup setup, List<Event> log, Random random, boolean rejects) {
        int letters = 0;
        int at = 0;
        long committed = 0;
        SinkTaskHarness task = setup.properties().start();
        while (at < log.size()) {
            int end = Math.min(log.size(), at + 1 + random.nextInt(60));
            List<SinkRecord> records = new ArrayList<>();
            for (int offset = at; offset < end; offset++) {
                records.add(log.get(offset).at(offset, setup));
            }
            task.put(records);
            at = end;
            if (random.nextInt(6) == 0) {
                server.terminateOthers();
            }
            if (random.nextInt(5) == 0) {
                if (rejects) {
                    task.awaitOutcomes();
                }
                committed = Math.max(committed, task.committable());
                task.stop();
                letters += task.deadLetters().size();
                at = (int) committed;
                task = setup.properties().start();
            }
        }
        task.awaitOutcomes();
        task.stop();
        return letters + task.deadLetters().size();
    }
}
