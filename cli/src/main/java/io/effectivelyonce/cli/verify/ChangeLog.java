package io.effectivelyonce.cli.verify;

import com.fasterxml.jackson.databind.JsonNode;
import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.connect.Polling;
import io.effectivelyonce.cli.connect.WorkerConfig;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.database.OnDemandConnection;
import io.effectivelyonce.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Tells when Debezium has published all that its database has committed so far. Only then does a difference mean something. */
final class ChangeLog {
    static final Duration LOOK_EVERY = Duration.ofMillis(500);

    /** How long the topics must stand still where nothing makes Debezium confirm its position. */
    private static final Duration QUIET = Duration.ofSeconds(10);

    private static final String POSITION =
            "SELECT (CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_flush_lsn() END)::text";
    private static final String SLOT = """
            SELECT CASE WHEN NOT active THEN 'IDLE' WHEN confirmed_flush_lsn >= ?::text::pg_lsn THEN 'CONFIRMED'
                WHEN (SELECT sent_lsn FROM pg_stat_replication WHERE pid = active_pid) >= ?::text::pg_lsn THEN 'SENT'
                ELSE 'BEHIND' END FROM pg_replication_slots WHERE slot_name = ?""";
    private static final String SENT_ALL = """
            SELECT 1 FROM information_schema.processlist WHERE command LIKE 'Binlog Dump%' AND state LIKE '%has sent all%'
                AND user = substring_index(user(), '@', 1)""";

    private enum Progress {
        IDLE,
        BEHIND,
        SENT,
        CONFIRMED
    }

    private final Verification run;
    private final Connector connector;
    private final OnDemandConnection database;
    private final boolean postgres;

    ChangeLog(Verification run, Connector connector, OnDemandConnection database) {
        this.run = run;
        this.connector = connector;
        this.database = database;
        this.postgres = connector.className().contains("Postgres");
    }

    /** How long a connector gets to catch up. */
    static Instant deadline(WorkerConfig worker) {
        return Instant.now().plus(worker.commitInterval().multipliedBy(2)).plusSeconds(60);
    }

    /** Returns whether it has passed this moment in time. Ends earlier, with true, if the wait is no longer needed. */
    boolean awaitPassing(Collection<String> topics, BooleanSupplier needed) {
        Supplier<Progress> progress = postgres ? inPostgres() : inMySql();
        boolean confirms = postgres && connector.config().containsKey("heartbeat.action.query");
        Instant deadline = deadline(run.cluster.worker());
        Instant quietSince = Instant.now();
        List<OffsetRange> before = List.of();
        while (needed.getAsBoolean()) {
            Progress now = progress.get();
            List<OffsetRange> ends = run.cluster.reader(false).ranges(topics);
            if (now != Progress.SENT || !ends.equals(before)) {
                quietSince = Instant.now();
            }
            before = ends;
            if (now == Progress.CONFIRMED
                    || (!confirms && quietSince.plus(QUIET).isBefore(Instant.now()))) {
                return true;
            }
            if (!run.mayRun(connector) || Instant.now().isAfter(deadline)) {
                return false;
            }
            run.report.progress("Waiting for " + connector + " to catch up", 0, 1);
            Polling.pause(LOOK_EVERY);
        }
        return true;
    }

    /** A slot that is gone will publish nothing more of what it had. A new connector is about to make its first. */
    private Supplier<Progress> inPostgres() {
        String slot = run.cluster.worker().resolve(connector.config()).getOrDefault("slot.name", "debezium");
        String marker = ask(POSITION).orElseThrow();
        return () -> ask(SLOT, marker, marker, slot)
                .map(Progress::valueOf)
                .orElse(run.mayRun(connector) ? Progress.IDLE : Progress.CONFIRMED);
    }

    private Supplier<Progress> inMySql() {
        BinlogPosition marker = database.run("reading the position of the binary log", ChangeLog::binlogPosition);
        return () -> {
            if (connector.status().isPresent()
                    && run.cluster.connect().offsets(connector.name()).stream().anyMatch(marker::isReachedBy)) {
                return Progress.CONFIRMED;
            }
            return ask(SENT_ALL).isPresent() ? Progress.SENT : Progress.BEHIND;
        };
    }

    private record BinlogPosition(String file, long offset) {
        boolean isReachedBy(JsonNode stored) {
            int order = Comparator.comparingInt(String::length)
                    .thenComparing(Comparator.<String>naturalOrder())
                    .compare(stored.path("file").asText(), file);
            boolean inSnapshot = !stored.path("snapshot").asText("false").equals("false")
                    && !stored.path("snapshot_completed").asBoolean();
            return !inSnapshot
                    && (order > 0 || (order == 0 && stored.path("pos").asLong() >= offset));
        }
    }

    private static BinlogPosition binlogPosition(Connection connection) throws SQLException {
        Sql.RowReader<BinlogPosition> reader = row -> new BinlogPosition(row.getString(1), row.getLong(2));
        try {
            return Sql.query(connection, "SHOW BINARY LOG STATUS", reader).get(0);
        } catch (SQLSyntaxErrorException e) {
            return Sql.query(connection, "SHOW MASTER STATUS", reader).get(0); // MariaDB, and MySQL before 8.2
        }
    }

    private Optional<String> ask(String sql, Object... arguments) {
        return database.run("reading how far " + connector + " is", connection -> Sql.text(connection, sql, arguments));
    }
}
