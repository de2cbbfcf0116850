package io.effectivelyonce.jdbc.claims;

import io.effectivelyonce.database.Database;
import io.effectivelyonce.database.FailureCause;
import io.effectivelyonce.database.PluginTable;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.config.ClaimsConfig;
import io.effectivelyonce.jdbc.config.DedupeOptions;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.event.EventId;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The table in which the sink claims events, keyed by event ID and consumer. If claims expire, a second table holds the
 * retention cutoff, which is the day before which claims may have been deleted. On PostgreSQL, a cutoff with an empty
 * consumer name applies to all consumers.
 */
public abstract class ClaimsTable extends PluginTable {
    protected final ClaimsConfig config;

    protected ClaimsTable(ClaimsConfig config, Database database) {
        super(database, "dedupe table", config.table(), unless(config.create(), DedupeOptions.CREATE));
        this.config = config;
    }

    @Override
    protected List<TableName> parts() {
        return config.retention().isEmpty() ? List.of(name) : List.of(name, cutoffTableOf(name));
    }

    /** Returns the name of the table that holds the retention cutoff of this claims table. */
    public static TableName cutoffTableOf(TableName claims) {
        return claims.with("_horizon");
    }

    /** Returns a query for any one claim. It stops at the first row, whatever the plan and the size of the table. */
    public String selectAny() {
        return "SELECT 1 FROM " + name.sql() + " LIMIT 1";
    }

    /** Reads the columns and the keys of the existing table. */
    public abstract ClaimsLayout layout(Connection connection) throws SQLException;

    /**
     * Returns why the table might lose claims or treat two events as one, apart from what its layout shows. Each text
     * is worded to follow the table's name.
     */
    protected abstract List<String> otherProblems(Connection connection) throws SQLException;

    protected boolean isPartitionedByDay(Connection connection) throws SQLException {
        return false;
    }

    protected abstract ClaimsMigration migration(Connection connection) throws SQLException;

    /** Returns an error message with all that keeps the table from holding claims, and with a fix that keeps them. */
    public Optional<String> layoutProblem(Connection connection) throws SQLException {
        ClaimsLayout layout = layout(connection);
        ClaimsMigration migration = migration(connection);
        boolean byDay = isPartitionedByDay(connection);
        ClaimsTableCheck check = new ClaimsTableCheck(config, layout, migration, byDay, otherProblems(connection));
        if (check.problems().isEmpty()) {
            return Optional.empty();
        }
        String problems = this + " " + String.join(". It also ", check.problems());
        Optional<String> hashed = migration.adviceForHashedIds(layout);
        if (hashed.isPresent()) {
            return Optional.of(problems + ". " + hashed.get());
        }
        if (check.needsNewTable()) {
            // A script can't know which partitions the new table would need.
            return Optional.of(problems + ". "
                    + (byDay
                            ? migration.migrationByHand()
                            : migration.migrationToNewTable(layout, database.exists(connection, cutoffTableOf(name)))));
        }
        return Optional.of(
                check.alterations().isEmpty()
                        ? problems
                        : problems + ". " + migration.alteration(layout, check.alterations()));
    }

    /** Returns an error message if the role may not write claims or delete expired ones. */
    protected Optional<String> privilegeProblem(Connection connection) throws SQLException {
        // With daily partitions, expired claims are dropped with their partition.
        boolean deletesClaims = config.retention()
                .filter(how -> !how.daily() && how.keep().isPresent())
                .isPresent();
        return deletesClaims
                ? privilegeProblem(connection, name, "INSERT", "SELECT", "DELETE")
                : privilegeProblem(connection, name, "INSERT", "SELECT");
    }

    /** Returns the retention cutoff, which is the day before which claims may have been deleted. */
    protected abstract Optional<LocalDate> cutoff(Connection connection) throws SQLException;

    /** Returns the IDs that already have a claim, each with the time of its claim if the table stores that. */
    protected abstract Map<EventId, Optional<Instant>> find(Connection connection, List<EventId> ids)
            throws SQLException;

    /**
     * Does the same for IDs as strings, and returns them in their stored form. A string that doesn't fit the table's
     * type of ID can't have a claim.
     */
    public Map<String, Optional<Instant>> findTexts(Connection connection, Collection<String> ids) throws SQLException {
        Map<String, Optional<Instant>> found = new HashMap<>();
        find(connection, ids.stream().flatMap(this::valid).toList()).forEach((id, time) -> found.put(id.text(), time));
        return found;
    }

    Stream<EventId> valid(String id) {
        try {
            return Stream.of(config.type().parse(id));
        } catch (RecordException e) {
            return Stream.empty();
        }
    }

    /** Deletes the ID's claim if it was made before this time. Returns the number of deleted rows. */
    protected abstract int forget(Connection connection, EventId id, Instant before) throws SQLException;

    /** Returns the cleaner of expired claims, or nothing if claims are kept forever. */
    public abstract Optional<ClaimsCleaner> cleaner();

    @Override
    protected String loss() {
        return "or a part of it is missing, although consumer '" + config.consumer()
                + "' has written before: with an empty table, redelivered events would be applied twice. Restore the"
                + " table under this name; only if no event can be redelivered, create it and then set "
                + DedupeOptions.CREATE + "=true until the sink has written a record. To create it, run: "
                + definition();
    }

    /**
     * Returns an error message if claims of this consumer were once deleted but no retention period is configured now.
     * Without one, a task doesn't read the cutoff, and would apply old events again.
     */
    public Optional<String> retentionProblem(Connection connection) throws SQLException {
        TableName cutoffTable = cutoffTableOf(config.table());
        if (config.retention().isPresent() || !database.exists(connection, cutoffTable)) {
            return Optional.empty();
        }
        try {
            return Sql.text(
                            connection,
                            "SELECT max(forgotten_before) FROM " + cutoffTable.sql() + " WHERE consumer IN ('', ?)",
                            config.consumer())
                    .map(day -> "table " + cutoffTable + " shows that event IDs of consumer '" + config.consumer()
                            + "' from before " + day + " may have been purged, and without a retention period a"
                            + " replay would apply their events again. Set a long retention period instead; only if"
                            + " none of them can be redelivered, delete that row, unless its consumer is empty and"
                            + " so protects others too");
        } catch (SQLException e) {
            // A role that may not read the cutoff table has never had a retention period itself. The table belongs to
            // other connectors that share the claims table.
            if (SqlStateClassifier.ofStatement(database.kind(), "reading the cutoff", e)
                            .reason()
                    == FailureCause.NO_PRIVILEGE) {
                return Optional.empty();
            }
            throw e;
        }
    }

    @Override
    protected Optional<String> defect(Connection connection) throws SQLException {
        Optional<String> layout = layoutProblem(connection);
        if (layout.isPresent()) {
            return layout;
        }
        Optional<String> lacking = privilegeProblem(connection);
        return lacking.isEmpty() && hasCutoffTable(connection)
                ? privilegeProblem(connection, cutoffTableOf(name), "INSERT", "SELECT", "UPDATE")
                : lacking;
    }

    protected boolean hasCutoffTable(Connection connection) throws SQLException {
        return config.retention().isPresent() && exists(connection);
    }
}
