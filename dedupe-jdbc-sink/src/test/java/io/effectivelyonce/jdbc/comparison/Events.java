package io.effectivelyonce.jdbc.comparison;

import io.effectivelyonce.sink.testing.SinkRecords;
import java.math.BigInteger;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.connect.sink.SinkRecord;

/** Seeded events whose keys are spelt in several ways. {@code -Dseed} gives others. */
public final class Events {

    static final long SEED = Long.getLong("seed", 22);

    private static final int FEW_KEYS = 12;

    /** Which keys the events have. */
    enum Keys {
        /** Twelve, with versions in any order. */
        FEW,
        /** Each event has another one. */
        NEW,
        /** Each occurs twice, in two spellings. */
        RESPELT,
        /** Several hundred in one spelling, whose versions rise. */
        KNOWN
    }

    private Events() {}

    /** Events of the kinds A and B, for statements. */
    public static List<SinkRecord> forStatements(int count) {
        return forStatements(count, Keys.FEW);
    }

    static List<SinkRecord> forStatements(int count, Keys keys) {
        List<SinkRecord> events = new ArrayList<>();
        for (Map<String, Object> value : values(count, keys)) {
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
    static List<SinkRecord> forTable(int count, Keys keys, String key, boolean deletes, boolean backlog) {
        List<SinkRecord> events = new ArrayList<>();
        for (Map<String, Object> value : values(count, keys)) {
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

    /**
     * Gives the rows a field {@code extra}, which is 1, except in a few rows in the middle of each batch. Besides a
     * text, the odd value can be {@code $null}, {@code $long} for a text that fits into no index, or {@code $only} if
     * no other row is to have the field.
     */
    static List<SinkRecord> withOddValues(List<SinkRecord> rows, String odd, int batch) {
        String value = switch (odd) {
            case "$null" -> null;
            case "$long" -> new BigInteger(40_000, new Random(SEED)).toString(Character.MAX_RADIX);
            default -> odd;
        };
        List<SinkRecord> events = new ArrayList<>();
        for (SinkRecord event : rows) {
            boolean isOdd = Math.abs(events.size() % batch - batch / 3) <= 2;
            if (event.value() instanceof Map<?, ?> fields && (isOdd || !odd.equals("$only"))) {
                Map<Object, Object> row = new HashMap<>(fields);
                row.put("extra", isOdd ? value : "1");
                events.add(event.newRecord(
                        event.topic(), event.kafkaPartition(), null, event.key(), null, row, event.timestamp()));
            } else {
                events.add(event);
            }
        }
        return events;
    }

    /** One spelling of each of the few keys. */
    static Stream<String> fewKeys(String field) {
        return IntStream.range(0, FEW_KEYS).mapToObj(k -> spellings(k, 0).get(field));
    }

    private static List<Map<String, Object>> values(int count, Keys keys) {
        Random random = new Random(SEED);
        Random spelling = new Random(~SEED);
        List<Map<String, Object>> values = new ArrayList<>();
        for (int n = 0; n < count; n++) {
            int k = switch (keys) {
                case FEW -> random.nextInt(FEW_KEYS);
                case NEW -> scattered(n);
                case RESPELT -> scattered(n / 2);
                case KNOWN -> scattered(n % 700);
            };
            Map<String, Object> value =
                    new HashMap<>(Map.of("n", n, "k", k, "kind", random.nextInt(3) == 0 ? "B" : "A"));
            value.put("q", 1 + random.nextInt(9));
            value.put("signed", random.nextInt(7) - 2);
            value.put("version", keys == Keys.KNOWN ? n : random.nextInt(n + 1));
            value.put("text", "\"a\\, {" + n);
            value.put("ahead", n > Comparison.BATCH && n % 30 == 0 ? n + 1 : n);
            value.put("scattered", scattered(n));
            int way = switch (keys) {
                case FEW, NEW -> spelling.nextInt(3);
                case RESPELT -> n % 2;
                case KNOWN -> 0;
            };
            value.putAll(spellings(k, way));
            if (keys == Keys.FEW) {
                // most are canonical, so that batches have stretches that can be combined
                value.put("spelt", (random.nextInt(4) == 0 ? "0" : "") + k);
            }
            values.add(value);
        }
        return values;
    }

    private static int scattered(int n) {
        return n * 7919 % 10_007;
    }

    private static Map<String, String> spellings(int k, int way) {
        // three characters, of which the first is a letter
        String name = Integer.toString(10 * 36 * 36 + k, 36);
        String uuid = "abcdef00-0000-0000-0000-%012d".formatted(k);
        LocalDate day = LocalDate.of(2026, 3, 10).plusDays(k);
        return Map.of(
                "spelt", "0".repeat(way) + k,
                "cased",
                        List.of("a" + name, "A" + name.toUpperCase(Locale.ROOT), "á" + name)
                                .get(way),
                "padded", name + " ".repeat(way),
                "decimal", k + List.of("", ".00", ".001").get(way),
                "time",
                        day
                                + List.of("T10:00:00Z", "T12:00:00+02:00", "T10:00:00.25Z")
                                        .get(way),
                "duration",
                        List.of(k + " days", 24 * k + " hours", "P" + k + "D").get(way),
                "uuid", way == 0 ? uuid.toUpperCase(Locale.ROOT) : uuid);
    }
}
