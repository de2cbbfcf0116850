package io.effectivelyonce.jdbc.integration.values;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;

/** The dates, times and durations of Connect and of Debezium in each of its precisions. */
final class SourceTimes {
    private static final String TIME = "io.debezium.time.";

    private SourceTimes() {}

    static List<SourceType> all() {
        return Stream.of(days(), instants(), times(), structured())
                .flatMap(List::stream)
                .toList();
    }

    private static Date date(long millis) {
        return Date.from(Instant.ofEpochMilli(millis));
    }

    /**
     * A date is the number of days since 1970, or infinity, for which Debezium sends the server's value after an
     * overflow.
     */
    static List<SourceType> days() {
        Function<Random, Long> any = random -> (long) random.nextInt(3_000_000) - 700_000;
        Function<Long, String> spell = day -> {
            LocalDate date = LocalDate.ofEpochDay(day);
            return date.getYear() > 0
                    ? String.format("%04d-%tm-%td", date.getYear(), date, date)
                    : String.format("%04d-%tm-%td BC", 1 - date.getYear(), date, date);
        };
        return List.of(
                new SourceType("date", SchemaBuilder.int32().name(TIME + "Date").build(), random -> {
                    long day = any.apply(random);
                    return switch (random.nextInt(8)) {
                        case 0 -> new SourceType.Value(-2_147_472_692, "infinity");
                        case 1 -> new SourceType.Value(-2_147_472_691, "-infinity");
                        default -> new SourceType.Value((int) day, spell.apply(day));
                    };
                }),
                new SourceType("date", org.apache.kafka.connect.data.Date.SCHEMA, random -> {
                    long day = any.apply(random);
                    return new SourceType.Value(date(day * 86_400_000), spell.apply(day));
                }),
                new SourceType("date", SourceType.text(TIME + "IsoDate").build(), random -> {
                    long day = any.apply(random);
                    return new SourceType.Value(LocalDate.ofEpochDay(day) + "Z", spell.apply(day));
                }));
    }

    private static SourceType instant(
            String column, Schema schema, long unit, Function<Instant, Object> connect, Object last, Object first) {
        return new SourceType(column, schema, random -> {
            // Debezium's nanoseconds cover the years 1677 to 2262
            long range = unit == 1 ? 9_000_000_000L : 200_000_000_000L;
            long nanos = random.nextInt(1_000_000_000) / Math.max(unit, 1_000) * Math.max(unit, 1_000);
            Instant instant = Instant.ofEpochSecond((long) ((random.nextDouble() * 1.2 - 0.2) * range), nanos);
            int end = random.nextInt(8);
            return end > 1
                    ? new SourceType.Value(
                            connect.apply(instant), instant.toString().replace("+", ""))
                    : new SourceType.Value(end == 0 ? last : first, end == 0 ? "infinity" : "-infinity");
        });
    }

    static List<SourceType> instants() {
        long last = 9_223_372_036_825_200_000L;
        long first = -9_223_372_036_832_400_000L;
        Function<Instant, Object> millis = Instant::toEpochMilli;
        Function<Instant, Object> micros = instant -> instant.getEpochSecond() * 1_000_000 + instant.getNano() / 1_000;
        Function<Instant, Object> nanos = instant -> instant.getEpochSecond() * 1_000_000_000 + instant.getNano();
        return List.of(
                instant(
                        "timestamp",
                        SchemaBuilder.int64().name(TIME + "Timestamp").build(),
                        1_000_000,
                        millis,
                        last / 1000,
                        first / 1000),
                instant(
                        "timestamptz",
                        SchemaBuilder.int64().name(TIME + "MicroTimestamp").build(),
                        1_000,
                        micros,
                        last,
                        first),
                instant(
                        "timestamp",
                        SchemaBuilder.int64().name(TIME + "MicroTimestamp").build(),
                        1_000,
                        micros,
                        last,
                        first),
                instant(
                        "timestamp",
                        SchemaBuilder.int64().name(TIME + "NanoTimestamp").build(),
                        1,
                        nanos,
                        Long.MAX_VALUE,
                        Long.MIN_VALUE),
                instant("timestamp", Timestamp.SCHEMA, 1_000_000, Date::from, date(last / 1000), date(first / 1000)),
                instant(
                        "timestamptz",
                        SourceType.text(TIME + "ZonedTimestamp").build(),
                        1_000,
                        Instant::toString,
                        "infinity",
                        "-infinity"),
                instant(
                        "timestamp",
                        SourceType.text(TIME + "IsoTimestamp").build(),
                        1_000,
                        Instant::toString,
                        "+294247-01-10T04:00:25.2Z",
                        "-290308-12-21T19:59:27.6Z"),
                instant(
                        "timestamp",
                        Schema.STRING_SCHEMA,
                        1_000,
                        instant -> instant.isBefore(Instant.EPOCH) || instant.getEpochSecond() > 200_000_000_000L
                                ? instant.toString()
                                : instant.atOffset(ZoneOffset.ofHoursMinutes(-9, -30))
                                        .toString(),
                        "infinity",
                        "-infinity"));
    }

    private static SourceType time(String column, Schema schema, long unit, Function<Long, Object> connect) {
        return new SourceType(column, schema, random -> {
            long count = random.nextLong(86_400_000_000L / unit) * unit;
            return new SourceType.Value(
                    connect.apply(count), LocalTime.ofNanoOfDay(count * 1_000).toString());
        });
    }

    private static List<SourceType> times() {
        return List.of(
                time("time", SchemaBuilder.int32().name(TIME + "Time").build(), 1_000, micros ->
                        (int) (micros / 1_000)),
                time("time", SchemaBuilder.int64().name(TIME + "MicroTime").build(), 1, micros -> micros),
                time("time", SchemaBuilder.int64().name(TIME + "NanoTime").build(), 1, micros -> micros * 1_000),
                time("time", Time.SCHEMA, 1_000, micros -> date(micros / 1_000)),
                time(
                        "time",
                        SourceType.text(TIME + "IsoTime").build(),
                        1,
                        micros -> LocalTime.ofNanoOfDay(micros * 1_000) + "Z"),
                time(
                        "time",
                        SourceType.text(TIME + "ZonedTime").build(),
                        1,
                        micros -> LocalTime.ofNanoOfDay(micros * 1_000)
                                .plusHours(5)
                                .atOffset(ZoneOffset.ofHours(5))
                                .toString()),
                SourceType.of(
                        "interval",
                        SchemaBuilder.int64().name(TIME + "MicroDuration").build(),
                        random -> random.nextLong() >> random.nextInt(64),
                        count -> new BigDecimal(BigInteger.valueOf((Long) count), 6).toPlainString() + " seconds"),
                SourceType.of(
                        "interval",
                        SourceType.text(TIME + "Interval").build(),
                        random -> "P" + random.nextInt(99) + "Y" + -random.nextInt(9) + "M" + random.nextInt(40) + "DT"
                                + random.nextInt(30) + "H-5M" + random.nextInt(60) + ".25S"));
    }

    /** A time as a struct with its parts. */
    private static SourceType parts(
            String column, String name, List<String> fields, Function<Map<String, Integer>, String> text) {
        SchemaBuilder schema = SchemaBuilder.struct().name(TIME + name);
        fields.forEach(field -> schema.field(field, Schema.OPTIONAL_INT32_SCHEMA));
        Schema built =
                schema.field("specialValue", Schema.OPTIONAL_STRING_SCHEMA).build();
        return new SourceType(column, built, random -> {
            Struct struct = new Struct(built);
            if (column.startsWith("timestamp") && random.nextInt(9) == 0) {
                return new SourceType.Value(struct.put("specialValue", "NEGATIVE_INFINITY"), "-infinity");
            }
            Map<String, Integer> parts = new HashMap<>();
            fields.forEach(field -> parts.put(field, 1 + random.nextInt(12)));
            parts.computeIfPresent("nanos", (field, nanos) -> random.nextInt(1_000_000) * 1_000);
            parts.forEach(struct::put);
            return new SourceType.Value(struct, text.apply(parts));
        });
    }

    private static List<SourceType> structured() {
        return List.of(
                parts(
                        "timestamptz",
                        "StructuredZonedTimestamp",
                        List.of("year", "month", "day", "hour", "minute", "second", "nanos", "offsetSeconds"),
                        part -> String.format(
                                "%04d-%02d-%02d %02d:%02d:%02d.%09d+00:00:%02d",
                                part.get("year"),
                                part.get("month"),
                                part.get("day"),
                                part.get("hour"),
                                part.get("minute"),
                                part.get("second"),
                                part.get("nanos"),
                                part.get("offsetSeconds"))),
                parts(
                        "interval",
                        "StructuredDuration",
                        List.of("years", "months", "days", "hours", "minutes", "seconds", "nanos"),
                        part -> String.format(
                                "%d years %d months %d days %d:%d:%d.%09d",
                                part.get("years"),
                                part.get("months"),
                                part.get("days"),
                                part.get("hours"),
                                part.get("minutes"),
                                part.get("seconds"),
                                part.get("nanos"))));
    }
}
