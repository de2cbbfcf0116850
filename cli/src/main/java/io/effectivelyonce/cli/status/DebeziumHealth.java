package io.effectivelyonce.cli.status;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.connect.ConnectorKind;
import io.effectivelyonce.cli.connect.DebeziumOptions;
import io.effectivelyonce.cli.connect.SourceDatabase;
import io.effectivelyonce.cli.connect.WorkerConfig;
import io.effectivelyonce.core.config.RawOptions;
import io.effectivelyonce.core.connector.ServerCheck;
import io.effectivelyonce.database.ConnectionConfig;
import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.DatabaseError;
import io.effectivelyonce.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Diagnoses a Debezium connector by logging in to its database with its credentials. On PostgreSQL it also checks the
 * replication slot, the publication and the grants.
 */
final class DebeziumHealth {
    private static final Health RUNNING = Health.fine(Health.State.RUNNING);
    private static final String SNAPSHOT_TABLES = "snapshot.include.collection.list";

    /**
     * Given to {@link #MISSING_GRANTS} in place of a signal table, this asks only about the first snapshot. The query
     * tests for it with {@code NOT IN ('', …)}, and then finds nothing once the slot is active.
     */
    private static final String FIRST_SNAPSHOT_ONLY = "";

    /** Debezium fails with this text if the database doesn't have the changes that follow its offset. */
    private static final String OFFSET_IS_GONE = "is no longer available on the server";

    private static final String INVALIDATED =
            "SELECT 1 FROM pg_replication_slots WHERE slot_name = ? AND wal_status = 'lost'";

    /** Finds nothing if the slot is in danger. The limit of 1 GB is that of the alert ReplicationSlotBehind. */
    private static final String LOG_OF_SAFE_SLOT = """
            SELECT pg_size_pretty(kept) FROM pg_replication_slots, pg_wal_lsn_diff(
                CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_lsn() END, restart_lsn) AS kept
            WHERE slot_name = ? AND kept < least(safe_wal_size, 1024 ^ 3)""";

    /** Finds the transaction for which the creation of a slot waits. A prepared transaction has no process. */
    private static final String SLOT_BLOCKER = """
            SELECT CASE pid WHEN 0 THEN 'a transaction in pg_prepared_xacts' ELSE 'the transaction of process ' || pid END
            FROM pg_replication_slots, unnest(pg_blocking_pids(active_pid)) AS pid
            WHERE slot_name = ? AND confirmed_flush_lsn IS NULL""";

    /**
     * Finds the grants that a snapshot lacks. While the replication slot isn't active, the first snapshot may still
     * run, and needs all listed tables. Afterwards only an incremental snapshot can run, which is requested through
     * Debezium's signal table, and reads neither that table nor single partitions. The patterns are in the outer loop,
     * because PostgreSQL keeps only 32 regular expressions compiled.
     *
     * <p>The parameters are the patterns of the tables, the slot, and the signal table or {@link #FIRST_SNAPSHOT_ONLY}.
     * Each row of the result is a GRANT statement.
     */
    private static final String MISSING_GRANTS = """
            WITH listed AS (SELECT '^(' || unnest(?::text[]) || ')$' AS regex),
            lacking AS MATERIALIZED (
                SELECT nspname || '.' || relname AS name, privilege
                FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace, LATERAL (VALUES
                    (format('SELECT ON %I.%I', nspname, relname), has_any_column_privilege(c.oid, 'SELECT')),
                    (format('USAGE ON SCHEMA %I', nspname), has_schema_privilege(n.oid, 'USAGE'))) AS needed (privilege, granted)
                WHERE relkind IN ('r', 'p') AND NOT granted
                    AND (NOT EXISTS (SELECT FROM pg_replication_slots WHERE slot_name = ? AND active)
                        OR (NOT relispartition AND lower(?) NOT IN ('', lower(nspname || '.' || relname)))))
            SELECT DISTINCT format('GRANT %s TO %I', privilege, current_user)
            FROM listed, unnest(ARRAY(SELECT privilege FROM lacking WHERE name ~* regex)) AS privilege
            ORDER BY 1""";

    /**
     * Debezium doesn't use its slot during a snapshot, but has a session with an open transaction then. The query reads
     * only columns that every role can see, which {@code backend_type} is not.
     */
    private static final String UNREAD_SLOT = """
            SELECT 1 FROM pg_replication_slots WHERE slot_name = ? AND NOT active AND NOT pg_is_in_recovery()
                AND NOT EXISTS (SELECT FROM pg_stat_activity WHERE datname = current_database()
                    AND pid NOT IN (SELECT pid FROM pg_stat_replication)
                    AND application_name LIKE 'Debezium%' AND backend_xmin IS NOT NULL)""";

    private DebeziumHealth() {}

    /** Returns empty unless the connector reads PostgreSQL, and the database shows that its task doesn't run. */
    static Optional<Health> absentTask(Connector connector, WorkerConfig worker) throws SQLException {
        Optional<ConnectionConfig> login = SourceDatabase.login(connector, worker);
        // A delay that is neither unset nor zero leaves the slot unread although the task runs.
        boolean waitsAtStart = Stream.of("snapshot.delay.ms", "streaming.delay.ms")
                .anyMatch(option -> !connector.written(option).matches("0*"));
        if (login.isEmpty() || !SharedSlotCheck.usesSlot(connector) || waitsAtStart) {
            return Optional.empty();
        }
        String slot = new DebeziumOptions(worker.resolve(connector.config())).slot();
        try (Connection connection = ConnectionFactory.connect(login.get().within(ServerCheck.STEP_SECONDS))) {
            return Sql.text(connection, UNREAD_SLOT, slot)
                    .map(found -> ConnectHealth.ofAbsentTasks("nothing reads the replication slot " + slot));
        }
    }

    /**
     * Returns the state RUNNING if nothing is wrong, and for a connector whose database the CLI doesn't support.
     *
     * @param reported the problem that Connect reports for the connector, if it reports one
     */
    static Health of(Connector connector, WorkerConfig worker, Optional<Health> reported) throws SQLException {
        Optional<ConnectionConfig> login = SourceDatabase.login(connector, worker);
        boolean postgres = connector.kind() == ConnectorKind.DEBEZIUM_POSTGRES;
        if (login.isPresent() && !postgres && connector.failedWith(OFFSET_IS_GONE)) {
            return new Health(
                    Health.State.FAILED,
                    "the binary log no longer has the changes that follow the connector's offset",
                    "take a new snapshot, with the steps in " + snapshotPage(connector));
        }
        if (login.isEmpty() || (reported.isPresent() && !postgres)) {
            return reported.orElse(RUNNING);
        }
        try (Connection connection = ConnectionFactory.connect(login.get().within(ServerCheck.STEP_SECONDS))) {
            return postgres ? checkPostgres(connection, connector, worker, reported) : RUNNING;
        } catch (SQLException e) {
            // MySQL has responded, and Debezium's driver may have the setting that this connection lacks.
            if (!postgres && SourceDatabase.classify(e, connector, worker).is(DatabaseError.LoginProblem.SETTING)) {
                return RUNNING;
            }
            throw e;
        }
    }

    /** A lost slot comes first, because neither a restart nor a resume would help the connector. */
    private static Health checkPostgres(
            Connection connection, Connector connector, WorkerConfig worker, Optional<Health> reported)
            throws SQLException {
        Map<String, String> options = worker.resolve(connector.config());
        String slot = new DebeziumOptions(options).slot();
        String snapshotPage = snapshotPage(connector);
        if (Sql.text(connection, INVALIDATED, slot).isPresent()) {
            return new Health(
                    reported.map(Health::state).orElse(Health.State.STUCK),
                    "PostgreSQL has invalidated the replication slot " + slot + ", whose changes are lost",
                    "drop the slot and take a new snapshot, with the steps in " + snapshotPage);
        }
        if (connector.failedWith(OFFSET_IS_GONE)) {
            return new Health(
                    Health.State.FAILED,
                    "the replication slot " + slot + " is gone, or is ahead of the connector's offset",
                    "take a new snapshot, with the steps in " + snapshotPage);
        }
        // Connect lists a task only when it has started, which includes the creation of its slot.
        boolean mayBeStarting = reported.isEmpty() || reported.get().state() == Health.State.UNASSIGNED;
        Optional<String> blocker = Sql.text(connection, SLOT_BLOCKER, slot);
        if (mayBeStarting && blocker.isPresent()) {
            return new Health(
                    reported.map(Health::state).orElse(Health.State.STUCK),
                    "PostgreSQL can't create the replication slot until " + blocker.get() + " has ended",
                    "wait for that transaction, or end it; the connector then starts by itself");
        }
        if (reported.isPresent()) {
            return reported.get().state() == Health.State.STOPPED
                    ? stopped(connection, slot, reported.get())
                    : reported.get();
        }
        Optional<Health> unpublished = new PublicationHealth(connection, options, snapshotPage).check();
        return unpublished.isPresent() ? unpublished.get() : checkGrants(connection, options);
    }

    /** The runbook stops sources on purpose, which does no harm while the slot can keep their changes. */
    private static Health stopped(Connection connection, String slot, Health reported) throws SQLException {
        Optional<String> safeSize = Sql.text(connection, LOG_OF_SAFE_SLOT, slot);
        if (safeSize.isPresent()) {
            return reported.onPurpose("the replication slot " + slot + " keeps " + safeSize.get() + " of log for it");
        }
        String why = "the replication slot " + slot + " is missing, or keeps more than 1 GB of log or half of"
                + " max_slot_wal_keep_size";
        return new Health(Health.State.STOPPED, why, reported.fix());
    }

    static String snapshotPage(Connector connector) {
        return connector.readsOutbox()
                ? "docs/runbook/failover.md#if-debezium-reads-the-database"
                : "docs/guides/change-data-capture.md#after-a-failover-of-the-source";
    }

    /**
     * If the database refuses a snapshot, Debezium retries it forever while Connect reports the connector as RUNNING.
     */
    private static Health checkGrants(Connection connection, Map<String, String> options) throws SQLException {
        String[] tables =
                patterns(options, options.containsKey(SNAPSHOT_TABLES) ? SNAPSHOT_TABLES : "table.include.list");
        String slot = new DebeziumOptions(options).slot();
        List<String> needed = Sql.texts(connection, MISSING_GRANTS, tables, slot, FIRST_SNAPSHOT_ONLY);
        if (!needed.isEmpty() && !RawOptions.text(options, "snapshot.mode").matches("(?i)no_data|never")) {
            return Health.stuck("its role may not read a table for the snapshot", "run " + String.join("; ", needed));
        }
        // Streaming needs no grant, so one that only an incremental snapshot would lack raises no alarm.
        String signals = RawOptions.text(options, "signal.data.collection");
        List<String> later =
                signals.isEmpty() ? List.of() : Sql.texts(connection, MISSING_GRANTS, tables, slot, signals);
        String why =
                "an incremental snapshot would end early, because its role may not read a table; before you request"
                        + " one, run " + String.join("; ", later);
        return later.isEmpty() ? RUNNING : Health.alwaysShown(Health.State.RUNNING, why);
    }

    private static String[] patterns(Map<String, String> options, String list) {
        return RawOptions.list(options, list).toArray(String[]::new);
    }
}
