package io.effectivelyonce.jdbc.comparison;

import io.effectivelyonce.sink.testing.SinkRecords;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.connect.sink.SinkRecord;

/** Seeded events on twelve keys, each of which is spelt in several ways. {@code -Dseed} gives others. */
public final class Events {

    static final long SEED = Long.getLong("seed", 8);

    private Events() {}

    /** Events of the kinds A and B, for statements. */
    public static List<SinkRecord> forStatements(int count) {
        List<SinkRecord> events = new ArrayList<>();
        for (Map<String, Object> value : values(count)) {
            events.add(
                    SinkRecords.event(events.size(), SinkRecords.id(events.size()), (String) value.get("kind"), value));
        }
        return events;
    }

    /**
     * Rows of which some lack a field, unless they are a backlog.
     *
     * @param deletes whether the kind B is a tombstone
     */
    static List<SinkRecord> forTable(int count, String key, boolean deletes, boolean backlog) {
        List<SinkRecord> events = new ArrayList<>();
        for (Map<String, Object> value : values(count)) {
            Map<String, Object> row = new HashMap<>(Map.of("n", value.get("n")));
            if (backlog || (int) value.get("q") > 2) {
                row.put("note", value.get("text"));
            }
            events.add(SinkRecords.versionedRow(
                    events.size(),
                    (int) value.get("version"),
                    value.get(key),
                    deletes && value.get("kind").equals("B") ? null : row));
        }
        return events;
    }

    private static List<Map<String, Object>> values(int count) {
        Random random = new Random(SEED);
        Random spelling = new Random(~SEED);
        List<Map<String, Object>> values = new ArrayList<>();
        for (int n = 0; n < count; n++) {
            int k = random.nextInt(12);
            Map<String, Object> value =
                    new HashMap<>(Map.of("n", n, "k", k, "kind", random.nextInt(3) == 0 ? "B" : "A"));
            value.put("q", 1 + random.nextInt(9));
            value.put("signed", random.nextInt(7) - 2);
            value.put("version", random.nextInt(n + 1));
            value.put("text", "\"a\\, {" + n);
            value.put("spelt", (random.nextInt(4) == 0 ? "0" : "") + k);
            value.put("ahead", n > Comparison.BATCH && n % 30 == 0 ? n + 1 : n);
            value.put("scattered", n * 7919 % 10_007);
            spell(value, k, spelling.nextInt(3));
            values.add(value);
        }
        return values;
    }

    private static void spell(Map<String, Object> value, int k, int way) {
        String name = "an" + (char) ('a' + k);
        String uuid = "abcdef00-0000-0000-0000-0000000000" + (10 + k);
        String day = "2026-03-" + (10 + k);
        value.put(
                "cased",
                List.of(name, name.toUpperCase(Locale.ROOT), name.replaceFirst("a", "á"))
                        .get(way));
        value.put("padded", name + " ".repeat(way));
        value.put("decimal", k + List.of("", ".00", ".001").get(way));
        value.put(
                "time",
                day + List.of("T10:00:00Z", "T12:00:00+02:00", "T10:00:00.25Z").get(way));
        value.put("uuid", way == 0 ? uuid.toUpperCase(Locale.ROOT) : uuid);
    }
}
