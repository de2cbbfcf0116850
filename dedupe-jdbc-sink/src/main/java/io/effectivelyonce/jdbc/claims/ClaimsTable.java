package io.effectivelyonce.jdbc.claims;

import io.effectivelyonce.database.Database;
import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.FailureCause;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.config.ClaimsConfig;
import io.effectivelyonce.jdbc.config.DedupeOptions;
import io.effectivelyonce.jdbc.offsets.OffsetsTable;
import io.effectivelyonce.sink.event.EventId;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The table of claims, whose key is the event id with the consumer. If claims expire, a second table has the retention cutoff. */
public abstract class ClaimsTable {
    protected final ClaimsConfig config;
    private final Database database;

    protected ClaimsTable(ClaimsConfig config, Database database) {
        this.config = config;
        this.database = database;
    }

    /** The definition of the tables, as an administrator would type it. */
    protected abstract String definition();

    /** Whether the claims table exists, and the table for the retention cutoff if it is needed. */
    public boolean exists(Connection connection) throws SQLException {
        return database.exists(connection, config.table())
                && (config.retention().isEmpty() || database.exists(connection, horizonOf(config.table())));
    }

    /** The name of the table for the retention cutoff. */
    public static TableName horizonOf(TableName claims) {
        return claims.with("_horizon");
    }

    protected void create(Connection connection) throws SQLException {
        database.create(connection, config.table(), definition());
    }

    /** Why the role could not create the table. */
    public Optional<String> creationProblem(Connection connection) throws SQLException {
        return database.creationProblem(connection, config.table(), "claims table", definition());
    }

    /** Why the table may lose claims or treat two events as one, as a predicate that follows its name. */
    protected abstract Optional<String> layoutProblem(Connection connection) throws SQLException;

    protected abstract ClaimsMigration migration();

    protected abstract Optional<String> privilegeProblem(Connection connection) throws SQLException;

    /** Stores the cutoff before any event is claimed, so that a first run over old events doesn't get it half way through. */
    protected abstract void storeFirstCutoff(Connection connection) throws SQLException;

    /** The day before which claims may have been deleted. */
    protected abstract Optional<LocalDate> cutoff(Connection connection) throws SQLException;

    /** Those of the ids that are claimed, each with the time if the table has it. */
    protected abstract Map<EventId, Optional<Instant>> find(Connection connection, List<EventId> ids)
            throws SQLException;

    /** Deletes a claim that was made before this time. Returns the number of deleted rows. */
    protected abstract int forget(Connection connection, EventId id, Instant before) throws SQLException;

    /** Empty if claims have no day. */
    public abstract Optional<ClaimsCleaner> cleaner();

    /**
     * Checks the table. Creates it if that is configured and the consumer can't have had one. Must be called outside of transactions.
     *
     * @param existed whether this task has used the table before
     * @param offsets the offsets table, which shows whether the consumer has written before
     * @throws DatabaseException if the table is missing or doesn't fit
     */
    public void prepare(Connection connection, boolean existed, Optional<OffsetsTable> offsets)
            throws DatabaseException {
        try {
            Optional<String> loss = existed ? lossOfKnown(connection) : lossProblem(connection, offsets);
            if (loss.isPresent()) {
                throw DatabaseException.configuration(loss.get());
            }
            if (config.create() && !exists(connection)) {
                create(connection);
            }
            Optional<String> problem = problem(connection);
            if (problem.isPresent()) {
                throw DatabaseException.configuration(problem.get());
            }
            storeFirstCutoff(connection);
        } catch (SQLException e) {
            throw SqlStateClassifier.beforeAnyRecord(database.kind(), "preparing claims table " + config.table(), e);
        }
    }

    private Optional<String> lossOfKnown(Connection connection) throws SQLException {
        return exists(connection) ? Optional.empty() : Optional.of(loss());
    }

    /**
     * Why a missing table must not be replaced by an empty one: the consumer has written before, so redelivered events would be
     * applied twice. Empty if the table exists, or if nothing shows that the consumer has written before.
     */
    public Optional<String> lossProblem(Connection connection, Optional<OffsetsTable> offsets) throws SQLException {
        // in this order, because another task may be creating the table and writing
        boolean written = OffsetsTable.consumerHasWritten(connection, offsets);
        return written && !database.exists(connection, config.table()) ? Optional.of(loss()) : Optional.empty();
    }

    private String loss() {
        return "claims table " + config.table() + " or a part of it is missing, although consumer '" + config.consumer()
                + "' has written before: with an empty table, redelivered events would be applied twice. Restore the"
                + " table under this name; only if no event can be redelivered, create it with: " + definition();
    }

    /** Why the consumer needs the retention that it once had: only with one does a task read the cutoff. */
    public Optional<String> retentionProblem(Connection connection) throws SQLException {
        TableName horizon = horizonOf(config.table());
        if (config.retention().isPresent() || !database.exists(connection, horizon)) {
            return Optional.empty();
        }
        try {
            return Sql.text(
                            connection,
                            "SELECT max(forgotten_before) FROM " + horizon.sql() + " WHERE consumer IN ('', ?)",
                            config.consumer())
                    .map(day -> "table " + horizon + " says that claims of consumer '" + config.consumer()
                            + "' from before " + day + " may be gone, and without a retention a replay would apply"
                            + " their events again. Set a long retention instead; only if none of them can be"
                            + " redelivered, delete that row, unless its consumer is empty and so protects others too");
        } catch (SQLException e) {
            // a role that may not read the table shares it with others, and has never had a retention itself
            if (SqlStateClassifier.ofStatement(database.kind(), "reading the cutoff", e)
                            .reason()
                    == FailureCause.NO_PRIVILEGE) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Why the table can't be used; empty if it can. */
    public Optional<String> problem(Connection connection) throws SQLException {
        if (!exists(connection)) {
            if (!config.create()) {
                return Optional.of("claims table " + config.table() + " does not exist"
                        + (config.retention().isPresent() ? ", or only a part of it," : "") + " and "
                        + DedupeOptions.CREATE + " is false; create it with: " + definition());
            }
            if (!database.exists(connection, config.table())) {
                return Optional.empty();
            }
        }
        Optional<String> layout = layoutProblem(connection);
        if (layout.isEmpty()) {
            return privilegeProblem(connection);
        }
        return Optional.of("claims table " + config.table() + " " + layout.get()
                + migration()
                        .remedy(connection, definition())
                        .map(remedy -> ". " + remedy)
                        .orElse("; expected: " + definition()));
    }
}
