package io.effectivelyonce.benchmarks.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** A delivery with a claims table that already contains many claims, which are all older than the events. */
record FullClaims(Layout layout, SinkConnector into) implements Candidate {
    private static final String COLUMNS = "consumer text not null, event_id uuid not null, %s"
            + "processed_at timestamptz not null default now(), primary key (event_id, consumer%s)";

    /** The kind of event ids, and the layout of the claims table. */
    enum Layout {
        RANDOM("ours-random-full", "claims_random", "", "", "gen_random_uuid()"),
        TIME_ORDERED("ours-time-ordered-full", "claims_time_ordered", "", "", "uuidv7(interval '-1 day')"),
        DAILY(
                "ours-daily-full",
                "claims_daily",
                "event_day date not null, ",
                ", event_day",
                "gen_random_uuid(), date '2026-11-29' - n % 10");

        /** The name of the candidate with this layout. */
        final String candidate;

        private final String table;
        private final String day;
        private final String keyDay;
        private final String claim;

        Layout(String candidate, String table, String day, String keyDay, String claim) {
            this.candidate = candidate;
            this.table = table;
            this.day = day;
            this.keyDay = keyDay;
            this.claim = claim;
        }

        /** The options that make a connector use this table. */
        Map<String, String> config() {
            return this == DAILY
                    ? Map.of(
                            "dedupe.table.name",
                            table,
                            "dedupe.table.layout",
                            "daily",
                            "event.time.from",
                            "value.placed_at")
                    : Map.of("dedupe.table.name", table);
        }

        private void fill(Statement statement, long claims) throws SQLException {
            statement.execute("create table " + table + " (" + COLUMNS.formatted(day, keyDay) + ")"
                    + (this == DAILY ? " partition by range (event_day)" : ""));
            for (int back = 0; this == DAILY && back < 10; back++) {
                statement.execute(
                        "create table claims_daily_" + back + " partition of claims_daily for values from (date"
                                + " '2026-11-29' - " + back + ") to (date '2026-11-30' - " + back + ")");
            }
            statement.execute("insert into " + table + " (consumer, event_id" + (this == DAILY ? ", event_day" : "")
                    + ") select 'past', " + claim + " from generate_series(1, " + claims + ") as n");
            statement.execute("vacuum analyze " + table);
        }
    }

    /** Creates and fills the tables of these candidates. */
    static void fill(BenchmarkEnvironment environment, long claims, Predicate<String> candidates) throws SQLException {
        try (Connection connection = environment.connection();
                Statement statement = connection.createStatement()) {
            for (Layout layout : Layout.values()) {
                if (candidates.test(layout.candidate)) {
                    layout.fill(statement, claims);
                }
            }
        }
    }

    @Override
    public String name() {
        return into.name();
    }

    @Override
    public Optional<SinkConnector> connector() {
        return Optional.of(into);
    }

    @Override
    public double run(BenchmarkEnvironment environment, int round) throws Exception {
        environment.execute("delete from " + layout.table + " where consumer <> 'past'");
        environment.execute("vacuum " + layout.table);
        return into.run(environment, round);
    }
}
