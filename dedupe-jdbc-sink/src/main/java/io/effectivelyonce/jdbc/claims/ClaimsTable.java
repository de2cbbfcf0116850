package io.effectivelyonce.jdbc.claims;

import io.effectivelyonce.database.Database;
import io.effectivelyonce.database.FailureCause;
import io.effectivelyonce.database.OwnTable;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.config.ClaimsConfig;
import io.effectivelyonce.jdbc.config.DedupeOptions;
import io.effectivelyonce.sink.event.EventId;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The table of claims, whose key is the event id with the consumer. If claims expire, a second table has the retention cutoff. */
public abstract class ClaimsTable extends OwnTable {
    protected final ClaimsConfig config;

    protected ClaimsTable(ClaimsConfig config, Database database) {
        super(database, "claims table", config.table(), unless(config.create(), DedupeOptions.CREATE));
        this.config = config;
    }

    @Override
    protected List<TableName> parts() {
        return config.retention().isEmpty() ? List.of(name) : List.of(name, horizonOf(name));
    }

    /** The name of the table for the retention cutoff. */
    public static TableName horizonOf(TableName claims) {
        return claims.with("_horizon");
    }

    /** Why the table may lose claims or treat two events as one, as a predicate that follows its name. */
    protected abstract Optional<String> layoutProblem(Connection connection) throws SQLException;

    protected abstract ClaimsMigration migration();

    /** Why the role can't write claims, or delete those that have expired. */
    protected Optional<String> privilegeProblem(Connection connection) throws SQLException {
        return config.retention()
                        .filter(how -> !how.daily() && how.keep().isPresent())
                        .isPresent()
                ? privilegeProblem(connection, name, "INSERT", "SELECT", "DELETE")
                : privilegeProblem(connection, name, "INSERT", "SELECT");
    }

    /** The day before which claims may have been deleted. */
    protected abstract Optional<LocalDate> cutoff(Connection connection) throws SQLException;

    /** Those of the ids that are claimed, each with the time if the table has it. */
    protected abstract Map<EventId, Optional<Instant>> find(Connection connection, List<EventId> ids)
            throws SQLException;

    /** Deletes a claim that was made before this time. Returns the number of deleted rows. */
    protected abstract int forget(Connection connection, EventId id, Instant before) throws SQLException;

    /** Empty if claims have no day. */
    public abstract Optional<ClaimsCleaner> cleaner();

    @Override
    protected String loss() {
        return "or a part of it is missing, although consumer '" + config.consumer()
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

    @Override
    protected Optional<String> defect(Connection connection) throws SQLException {
        Optional<String> layout = layoutProblem(connection);
        if (layout.isPresent()) {
            return Optional.of(migration()
                    .remedy(connection, definition())
                    .map(remedy -> this + " " + layout.get() + ". " + remedy)
                    .orElse(unlikeDefinition(layout.get())));
        }
        Optional<String> lacking = privilegeProblem(connection);
        return lacking.isEmpty() && hasHorizon(connection)
                ? privilegeProblem(connection, horizonOf(name), "INSERT", "SELECT", "UPDATE")
                : lacking;
    }

    protected boolean hasHorizon(Connection connection) throws SQLException {
        return parts().size() > 1 && exists(connection);
    }
}
