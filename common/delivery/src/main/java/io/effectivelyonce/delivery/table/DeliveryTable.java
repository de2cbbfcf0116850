package io.effectivelyonce.delivery.table;

import io.effectivelyonce.database.DatabaseCheck.Check;
import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.PluginTable;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.delivery.config.DeliveryOptions;
import io.effectivelyonce.delivery.config.DeliveryTableConfig;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** The delivery table, with the operations that differ between databases. */
public abstract class DeliveryTable extends PluginTable {
    /** The columns that every format of the table has. */
    static final List<String> COLUMNS = List.of(
            "consumer",
            "event_id",
            "status",
            "attempt",
            "claim",
            "lease_until",
            "in_doubt_since",
            "request",
            "updated_at");

    /**
     * The statement that a message suggests for migrating the IDs from an earlier consumer's table. The slots are 1:
     * the new table, 2: the consumer, 3: the event ID, 4: the status, 5: an attempt ID, and 6: the earlier table.
     *
     * <p>An unknown request is dated before the longest key window, because the earlier consumer has sent it with
     * another key or with none.
     */
    private static final String MIGRATE_IDS =
            "INSERT INTO %1$s (consumer, event_id, status, attempt, claim, lease_until, updated_at, in_doubt_since)"
                    + " SELECT '%2$s', %3$s, %4$s, 1, '%5$s', current_timestamp(6), current_timestamp(6),"
                    + " CASE %4$s WHEN 'unknown' THEN timestamp '1900-01-01 00:00:00' END"
                    + " FROM %6$s WHERE event_id IS NOT NULL GROUP BY event_id";

    /**
     * Returns sent if any row of the event has that status. Otherwise it returns unknown, because the event may have
     * been sent.
     */
    private static final String MIGRATED_STATUS =
            "CASE max(CASE lower(concat(status)) WHEN 'sent' THEN 1 END) WHEN 1 THEN 'sent' ELSE 'unknown' END";

    /** Writes a UUID that MySQL stores as 16 bytes in its usual form. */
    private static final String UUID_TEXT =
            "lower(insert(insert(insert(insert(hex(event_id), 9, 0, '-'), 14, 0, '-'), 19, 0, '-'), 24, 0, '-'))";

    /** Only a retention period needs the last one. */
    private static final List<String> PRIVILEGES = List.of("SELECT", "INSERT", "UPDATE", "DELETE");

    final DeliveryTableConfig config;

    DeliveryTable(DeliveryTableConfig config) {
        super(config.database(), "delivery table", config.tableName(), unless(config.create(), DeliveryOptions.CREATE));
        this.config = config;
    }

    public static DeliveryTable of(DeliveryTableConfig config) {
        return switch (config.database().kind()) {
            case POSTGRES -> new PostgresTable(config);
            case MYSQL -> new MySqlTable(config);
        };
    }

    /**
     * Returns all reasons why the table can't be used, one on each line.
     *
     * @param deletes whether the sink deletes old results
     */
    Optional<String> validate(Connection connection, boolean deletes) throws SQLException {
        Optional<String> hidden = visibilityProblem(connection);
        if (hidden.isPresent()) {
            return hidden;
        }
        List<String> privileges = deletes ? PRIVILEGES : PRIVILEGES.subList(0, PRIVILEGES.indexOf("DELETE"));
        Optional<String> problem = problem(connection, Traces.NONE);
        if (!exists(connection)) {
            return Check.first(() -> problem, () -> privilegeProblemOfNewTable(connection, privileges));
        }
        if (missingColumns(connection, COLUMNS).isPresent()) {
            return problem; // The fix is another table.
        }
        List<String> problems = new ArrayList<>();
        privilegeProblem(connection, name, privileges.toArray(String[]::new)).ifPresent(problems::add);
        problem.ifPresent(problems::add);
        keyProblem(connection).map(this::unlikeDefinition).ifPresent(problems::add);
        return problems.isEmpty() ? Optional.empty() : Optional.of(String.join("\n", problems));
    }

    /** Returns the privileges that the role needs even to see the table's definition. */
    abstract Optional<String> visibilityProblem(Connection connection) throws SQLException;

    /** Returns the problem if the role could create the missing table, but not use it. */
    Optional<String> privilegeProblemOfNewTable(Connection connection, List<String> privileges) throws SQLException {
        return Optional.empty();
    }

    /** Returns the problem with the table's key, unless {@link #defect} finds it. */
    Optional<String> keyProblem(Connection connection) throws SQLException {
        return Optional.empty();
    }

    @Override
    protected String creationByHand(Connection connection) throws SQLException {
        return definition() + "; " + grant(connection);
    }

    final String grant(Connection connection) throws SQLException {
        return "GRANT " + String.join(", ", PRIVILEGES) + " ON " + name.sql() + " TO " + database.grantee(connection);
    }

    /**
     * Returns the problem if the table lacks some of these columns. It is then probably the table of an earlier
     * consumer, so the fix keeps the IDs that it has.
     */
    Optional<String> missingColumns(Connection connection, List<String> needed) throws SQLException {
        Map<String, String> present = database.columns(connection, name);
        List<String> missing =
                needed.stream().filter(column -> !present.containsKey(column)).toList();
        if (missing.isEmpty()) {
            return Optional.empty();
        }
        if (config.consumer().isEmpty()) {
            return Optional.of(
                    this + " has no column " + String.join(", ", missing) + ". Set " + DeliveryOptions.CONSUMER
                            + ", and validate again to get the SQL that copies its IDs to a new table");
        }
        boolean hasStatus = present.containsKey("status");
        TableName newTable = name.with("_deliveries");
        String id = present.getOrDefault("event_id", "").startsWith("binary(16)") ? UUID_TEXT : "event_id";
        String sql = definitionOf(newTable) + "; "
                + MIGRATE_IDS.formatted(
                        newTable.sql(),
                        config.consumer().replace("'", "''"),
                        id,
                        hasStatus ? MIGRATED_STATUS : "'sent'",
                        new UUID(0, 0),
                        name.sql())
                + " " + keepingRowsOf(newTable) + ";";
        return Optional.of(this + " has no column " + String.join(", ", missing)
                + ". Stop whatever writes to it, copy its IDs to a new table as the connector's user, and set "
                + DeliveryOptions.TABLE + "=" + newTable
                + (hasStatus
                        ? ". An event whose status isn't 'sent' becomes unknown, so change that word if yours differs"
                        : ". Every row counts as sent, so add a condition if that isn't true")
                + (present.containsKey("event_id")
                        ? ""
                        : ", and put the column with the event's ID in place of the selected event_id")
                + ". Run: " + sql);
    }

    /**
     * Returns the clause with which an insert skips the rows that the table has, so that a migration can be repeated.
     */
    abstract String keepingRowsOf(TableName table);

    /** Returns the {@code CREATE TABLE} for a delivery table with this name, as one line, because messages have it. */
    abstract String definitionOf(TableName table);

    @Override
    protected List<String> definitions() {
        return List.of(definitionOf(name));
    }

    @Override
    protected String loss() {
        return "no longer exists, although this task has written to it: with an empty one, requests could be sent"
                + " again. Restore it under this name, or,"
                + " if no records can be read again, create it with: "
                + definition();
    }

    /**
     * Writes the results, then the attempts, and commits. It can be repeated if the connection was lost before the
     * response: an attempt recognises its row by its ID, and a result that was already written stays unchanged.
     *
     * @param lease how long no other task can claim a request
     * @param tooOld the events that are outside the deduplication window unless they have a row
     */
    abstract Written write(
            Connection connection, TableWork work, Duration lease, Map<String, ClaimResponse.TooOld> tooOld)
            throws SQLException, DatabaseException;

    /**
     * What a transaction has written, by event ID.
     *
     * @param results the events whose results were recorded, each with the attempt ID that its row had; empty if the
     *     row was lost
     * @param answers the answers for the events that were to be claimed
     */
    record Written(Map<String, Optional<UUID>> results, Map<String, ClaimResponse> answers) {}

    /**
     * Deletes some sent and rejected requests, and moves the cutoff, which is the time before which results were
     * deleted. Returns whether there were any. Requests are kept for an hour longer than the retention, which allows
     * for clocks that differ. The caller commits.
     *
     * @param cutoffConsumer the consumer name of the row that stores the cutoff
     */
    abstract boolean forget(Connection connection, Duration retention, String cutoffConsumer) throws SQLException;

    /** Records an event as sent, and commits. Returns false if a task is sending it. */
    abstract boolean dismiss(Connection connection, String eventId) throws SQLException, DatabaseException;
}
