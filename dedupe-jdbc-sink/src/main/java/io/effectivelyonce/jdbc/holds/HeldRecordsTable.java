package io.effectivelyonce.jdbc.holds;

import io.effectivelyonce.database.DatabaseCheck.Check;
import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.FailureCause;
import io.effectivelyonce.database.PluginTable;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.claims.ClaimsTable;
import io.effectivelyonce.jdbc.config.DedupeOptions;
import io.effectivelyonce.jdbc.config.HoldOptions;
import io.effectivelyonce.jdbc.config.HoldsConfig;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.offsets.OffsetsTable;
import io.effectivelyonce.sink.config.TaskPurpose;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Defines and checks the table of held records, whose rows {@link HeldRow} describes. */
public final class HeldRecordsTable extends PluginTable {
    private static final String KEY = "consumer, topic, key_hash, key_position";

    /** This index finds the row of a record that is read again. */
    private static final String BY_OFFSET = "consumer, topic, key_hash, record_offset, key_position";

    private final JdbcSinkConfig config;
    private final ClaimsTable claims;

    /** The configuration must have claims. */
    public HeldRecordsTable(JdbcSinkConfig config, ClaimsTable claims) {
        super(
                config.connection().database(),
                "table of held records",
                config.holds().map(HoldsConfig::table).orElseThrow(),
                unless(config.claims().orElseThrow().create(), DedupeOptions.CREATE));
        this.config = config;
        this.claims = claims;
    }

    private boolean isMySql() {
        return database.kind() == DatabaseKind.MYSQL;
    }

    private List<String> columns() {
        return List.of(
                isMySql() ? "consumer varbinary(255)" : "consumer text",
                isMySql() ? "topic varbinary(249)" : "topic text",
                "key_hash bigint",
                "key_position bigint",
                isMySql() ? "record_partition int" : "record_partition integer",
                "record_offset bigint",
                isMySql() ? "event_id varbinary(1024)" : "event_id text",
                isMySql() ? "state varbinary(8)" : "state text",
                isMySql() ? "reported tinyint" : "reported boolean",
                "held_at_ms bigint");
    }

    @Override
    protected List<String> definitions() {
        List<String> columns = columns().stream()
                .map(column -> column.startsWith("event_id") ? column : column + " NOT NULL")
                .toList();
        return List.of("CREATE TABLE IF NOT EXISTS " + name.sql() + " (" + String.join(", ", columns)
                + ", PRIMARY KEY (" + KEY + "), "
                + (isMySql() ? "KEY (" + BY_OFFSET + ")) ENGINE=InnoDB" : "UNIQUE (" + BY_OFFSET + "))"));
    }

    private Optional<String> layoutProblem(Connection connection) throws SQLException {
        return layoutProblem(connection, name, columns(), KEY.split(", ", -1));
    }

    @Override
    protected Optional<String> defect(Connection connection) throws SQLException {
        return Check.first(
                () -> layoutProblem(connection).map(this::unlikeDefinition),
                () -> unreliability(connection, name, "INSERT", "UPDATE").map(this::unlikeDefinition),
                () -> privilegeProblem(connection, name, "INSERT", "SELECT", "UPDATE", "DELETE"));
    }

    @Override
    protected String loss() {
        return "has disappeared since the sink used it: with an empty table, later records would overtake the dead"
                + " letters of their keys. Restore the table under this name. Only if no dead letter is unresolved,"
                + " you can instead create it with: " + definition();
    }

    /**
     * Returns the rows that a task has to respect, and checks or creates the table if the task adds rows. A repair gets
     * none, because the CLI has chosen the order of its records. This method must be called outside of transactions.
     *
     * @param connectedBefore whether this task has opened a session before
     * @param offsets the table that shows whether a key was ever blocked
     */
    public Optional<HeldRows> forTask(Connection connection, boolean connectedBefore, Optional<OffsetsTable> offsets)
            throws DatabaseException {
        if (config.holdsKeys()) {
            prepare(connection, connectedBefore, OffsetsTable.tracesOfHolds(connection, offsets));
            return Optional.of(rows(connection, offsets));
        }
        try {
            boolean keepsOrder = config.purpose() == TaskPurpose.CONNECTOR || config.purpose() == TaskPurpose.SKIP;
            return keepsOrder && isReadable(connection) ? Optional.of(rows(connection)) : Optional.empty();
        } catch (SQLException e) {
            throw SqlStateClassifier.beforeAnyRecord(database.kind(), "inspecting " + this, e);
        }
    }

    /** Returns the error for a connector without {@code preserve.key.order} if a key of its topics is still blocked. */
    public Optional<String> problemOfBlockedKeys(Connection connection, Predicate<String> readsTopic)
            throws SQLException {
        if (!isReadable(connection)) {
            return Optional.empty();
        }
        HeldRows rows = rows(connection);
        List<HeldRow> notClosed = rows.notClosed().stream()
                .filter(row -> readsTopic.test(row.key().topic()))
                .toList();
        Set<HeldRow> released = new HashSet<>(rows.released(notClosed));
        return notClosed.stream()
                .filter(row -> !released.contains(row))
                .findFirst()
                .map(row -> wouldOvertake(row, name));
    }

    public static String wouldOvertake(HeldRow row, TableName table) {
        return HoldOptions.PRESERVE_KEY_ORDER + " is false, but the dead letter " + row.coordinates()
                + " blocks its key in table " + table + ", and later records would overtake it. Set "
                + HoldOptions.PRESERVE_KEY_ORDER + "=true until you have redriven or dismissed all blocking and"
                + " waiting records";
    }

    /** A table that this role may not read, or that has other columns, belongs to somebody else. */
    boolean isReadable(Connection connection) throws SQLException {
        return exists(connection)
                && database.isGranted(connection, name, "SELECT")
                && layoutProblem(connection).isEmpty();
    }

    boolean isDeadlock(SQLException error) {
        return database.errorOf(error).cause() == FailureCause.DEADLOCK;
    }

    HeldRows rows(Connection connection) {
        return rows(connection, Optional.empty());
    }

    private HeldRows rows(Connection connection, Optional<OffsetsTable> offsets) {
        return new SqlHeldRows(connection, name, config.claims().orElseThrow().consumer(), claims, offsets);
    }
}
