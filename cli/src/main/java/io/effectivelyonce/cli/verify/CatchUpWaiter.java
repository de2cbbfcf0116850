package io.effectivelyonce.cli.verify;

import com.fasterxml.jackson.databind.JsonNode;
import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.connect.ConnectorKind;
import io.effectivelyonce.cli.connect.DebeziumOptions;
import io.effectivelyonce.cli.connect.Polling;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.core.PrintedCommand;
import io.effectivelyonce.database.OnDemandConnection;
import io.effectivelyonce.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;

/**
 * Waits until Debezium or a sink has processed all changes that exist now. Before that, a missing row may simply be in
 * transit.
 */
record CatchUpWaiter(Verification run, Connector debezium, OnDemandConnection database) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /**
     * If Debezium doesn't confirm its position, it counts as caught up once its topics have had no new record for this
     * long.
     */
    private static final Duration QUIET = Duration.ofSeconds(10);

    /** Reads the end of PostgreSQL's write-ahead log, on a primary or on a standby. */
    private static final String POSITION =
            "SELECT (CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_flush_lsn() END)::text";
    /** Returns the name of a {@link Stage}. The parameters are the position, the position again, and the slot. */
    private static final String SLOT = """
            SELECT CASE WHEN NOT active THEN 'BEHIND' WHEN confirmed_flush_lsn >= ?::text::pg_lsn THEN 'CONFIRMED'
                WHEN (SELECT sent_lsn FROM pg_stat_replication WHERE pid = active_pid) >= ?::text::pg_lsn THEN 'SENT'
                ELSE 'BEHIND' END FROM pg_replication_slots WHERE slot_name = ?""";
    /** Returns a row if MySQL has sent its whole binary log to a reader with these credentials. */
    private static final String SENT_ALL = """
            SELECT 1 FROM information_schema.processlist WHERE command LIKE 'Binlog Dump%' AND state LIKE '%has sent all%'
                AND user = substring_index(user(), '@', 1)""";

    /**
     * How far a position in the write-ahead log or binary log has come: not yet sent to Debezium, sent, or confirmed by
     * Debezium as published.
     */
    private enum Stage {
        BEHIND,
        SENT,
        CONFIRMED
    }

    /**
     * Returns the fix for a connector that hasn't caught up. On MySQL, status can't tell whether Debezium publishes.
     */
    static String fixForLag(Connector connector) {
        String status = PrintedCommand.of("status", connector.name()).toString();
        if (connector.kind() != ConnectorKind.DEBEZIUM_MYSQL || !connector.is("RUNNING")) {
            return status;
        }
        return "after a failover, Debezium may still read the former primary. Restart its task if it uses GTIDs, and"
                + " take a new snapshot if it doesn't or if the restart fails; see"
                + " docs/runbook/failover.md#if-debezium-reads-mysql. Without a failover, see: " + status;
    }

    /**
     * Returns whether Debezium has published all that its database has committed so far. Also returns true as soon as
     * the wait isn't needed.
     */
    boolean awaitDebezium(Collection<String> topics, BooleanSupplier needed) {
        boolean postgres = debezium.kind() == ConnectorKind.DEBEZIUM_POSTGRES;
        Supplier<Stage> stage = postgres ? inPostgres() : inMySql();
        // With a heartbeat query, Debezium confirms its position even while the tables don't change.
        boolean hasHeartbeatQuery = postgres && debezium.config().containsKey("heartbeat.action.query");
        QuietPeriod quiet = new QuietPeriod();
        return await(debezium, () -> {
            if (!needed.getAsBoolean()) {
                return true;
            }
            Stage now = stage.get();
            if (now == Stage.SENT && !hasHeartbeatQuery) {
                return quiet.isOver(ends(topics));
            }
            quiet.reset();
            return now == Stage.CONFIRMED;
        });
    }

    /**
     * Returns whether the sink has committed all records that the topics have now, including those of open
     * transactions.
     */
    boolean awaitSink(Sink sink, Collection<String> topics) {
        List<OffsetRange> published = ends(topics);
        return await(sink.connector(), () -> {
            Map<TopicPartition, Long> committed = sink.offsets().committed();
            Map<TopicPartition, Long> readable = OffsetRange.ends(sink.ranges());
            List<OffsetRange> unread = published.stream()
                    .map(range -> range.notBefore(committed.getOrDefault(range.partition(), 0L)))
                    .toList();
            boolean allAreReadable =
                    published.stream().allMatch(range -> readable.getOrDefault(range.partition(), 0L) >= range.until());
            // The committed offset can stay below the end because of transaction markers, so look for a record.
            return allAreReadable && sink.reader().firstOfEach(unread).isEmpty();
        });
    }

    private List<OffsetRange> ends(Collection<String> topics) {
        return run.cluster.reader(debezium, topics, /* committedOnly= */ false).ranges(topics);
    }

    /** Gives up after two offset commits and a minute, or as soon as the connector doesn't run. */
    private boolean await(Connector connector, BooleanSupplier hasCaughtUp) {
        Duration limit = run.cluster.worker().commitInterval().multipliedBy(2).plusSeconds(60);
        Instant deadline = Instant.now().plus(limit);
        while (!hasCaughtUp.getAsBoolean()) {
            if (!run.mayRun(connector) || Instant.now().isAfter(deadline)) {
                return false;
            }
            run.report.progress("Waiting for " + connector + " to catch up", 0, 1);
            Polling.pause(POLL_INTERVAL);
        }
        return true;
    }

    /**
     * Without a replication slot, a running connector is about to create one, and a stopped one will never publish the
     * changes.
     */
    private Supplier<Stage> inPostgres() {
        String slot = new DebeziumOptions(run.cluster.worker().resolve(debezium.config())).slot();
        String position = query(POSITION).orElseThrow();
        return () -> query(SLOT, position, position, slot)
                .map(Stage::valueOf)
                .orElse(run.mayRun(debezium) ? Stage.BEHIND : Stage.CONFIRMED);
    }

    private Supplier<Stage> inMySql() {
        BinlogPosition position = endOfBinlog();
        return () -> {
            List<JsonNode> offsets =
                    debezium.isDeployed() ? run.cluster.connect().offsets(debezium.name()) : List.of();
            // An offset beyond the end of this server's binary log is from a former primary, and proves nothing.
            if (offsets.stream()
                    .anyMatch(offset ->
                            position.isReachedBy(offset) && !endOfBinlog().isExceededBy(offset))) {
                return Stage.CONFIRMED;
            }
            return query(SENT_ALL).isPresent() ? Stage.SENT : Stage.BEHIND;
        };
    }

    private BinlogPosition endOfBinlog() {
        return database.run("reading the position of the binary log", BinlogPosition::current);
    }

    private Optional<String> query(String sql, Object... arguments) {
        return database.run("reading how far " + debezium + " is", connection -> Sql.text(connection, sql, arguments));
    }

    /** Measures how long the ends of the topics have stayed the same. */
    private static final class QuietPeriod {
        /** Null until the first measurement, and after a reset. */
        private List<OffsetRange> lastEnds;

        private Instant quietSince;

        boolean isOver(List<OffsetRange> ends) {
            if (!ends.equals(lastEnds)) {
                lastEnds = ends;
                quietSince = Instant.now();
            }
            return quietSince.plus(QUIET).isBefore(Instant.now());
        }

        void reset() {
            lastEnds = null;
        }
    }

    private record BinlogPosition(String file, long offset) {
        static BinlogPosition current(Connection connection) throws SQLException {
            Sql.RowReader<BinlogPosition> reader = row -> new BinlogPosition(row.getString(1), row.getLong(2));
            try {
                return Sql.query(connection, "SHOW BINARY LOG STATUS", reader).get(0);
            } catch (SQLSyntaxErrorException e) {
                // MariaDB and MySQL before 8.2 have only the older statement.
                return Sql.query(connection, "SHOW MASTER STATUS", reader).get(0);
            }
        }

        boolean isExceededBy(JsonNode stored) {
            return new BinlogPosition(file, offset + 1).isReachedBy(stored);
        }

        /** Returns whether Debezium's stored offset is at this position or beyond it, and outside of a snapshot. */
        boolean isReachedBy(JsonNode stored) {
            String other = stored.path("file").asText();
            // The files are numbered, so a longer name is a later file.
            int order = other.length() == file.length() ? other.compareTo(file) : other.length() - file.length();
            boolean inSnapshot = !stored.path("snapshot").asText("false").equals("false")
                    && !stored.path("snapshot_completed").asBoolean();
            return !inSnapshot
                    && (order > 0 || (order == 0 && stored.path("pos").asLong() >= offset));
        }
    }
}
