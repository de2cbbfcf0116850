package io.effectivelyonce.jdbc.postgres.statement;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.jdbc.postgres.trigger.TimestampTrigger;
import io.effectivelyonce.jdbc.sharing.BatchRestriction;
import io.effectivelyonce.jdbc.sharing.BatchRestriction.Cause;
import io.effectivelyonce.jdbc.sharing.BatchRestriction.Need;
import io.effectivelyonce.jdbc.sql.NotCombinableException;
import io.effectivelyonce.postgres.Catalog;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Reads from the catalog which code a {@link TableWrite} can run in its table, and in the tables that it reaches
 * through partitions, inheritance and cascades. Any such code is an <em>obstacle</em> unless it has a known harmless
 * form. The query is in {@code reached-tables.sql}, and {@link CatalogDigest} has to cover everything that it reads.
 */
public final class ReachedTables {
    private static final String QUERY = readQuery();

    /** A row of the query. */
    sealed interface Finding {}

    /**
     * @param reason a clause for the log
     * @param seesRows false if the obstacle depends only on the transaction, so that it can't notice whether the rows
     *     of one transaction are written by one statement or by several
     * @param function the OID of the function whose call is the obstacle, if that is the reason
     */
    private record Obstacle(Cause cause, String reason, boolean seesRows, Optional<String> function)
            implements Finding {
        static Obstacle ofTrigger(String reason) {
            return new Obstacle(Cause.TRIGGER, reason, /* seesRows= */ true, Optional.empty());
        }
    }

    /**
     * @param table the OID of the column's table
     * @param cascaded whether the write reaches that table only through a foreign key
     * @param timeByDefault whether the write may use a default that sets the column to the transaction's timestamp
     * @param microseconds whether the column is a timestamp with a precision of microseconds
     * @param revealsOrder whether the write may use a default that takes a value from a sequence or the clock
     * @param checked whether a check, a foreign key or a generated column reads the column
     * @param keyed whether a unique or exclusion constraint reads the column
     * @param partitions whether the column decides the partition, and therefore has to be part of each key
     * @param referenced whether a foreign key refers to the column
     * @param castByUser whether a user's function converts a string to the column's type
     * @param types the OIDs of the column's type, and of its base and element types
     */
    record Column(
            long table,
            String name,
            boolean cascaded,
            boolean generated,
            boolean timeByDefault,
            boolean microseconds,
            boolean revealsOrder,
            boolean checked,
            boolean keyed,
            boolean partitions,
            boolean referenced,
            boolean castByUser,
            List<String> types)
            implements Finding {}

    /** @param timestamp empty if the trigger may do more than store the time */
    private record Trigger(String oid, long table, String description, Optional<TimestampTrigger> timestamp)
            implements Finding {}

    private final TableWrite write;
    private final List<Obstacle> obstacles;
    private final List<Column> columns;
    private final Set<String> timedByTrigger = new HashSet<>();
    private boolean triggerReadsClock;

    /** Is {@code NONE} unless the triggers that do more than store the time are proved to only append rows. */
    private AppendingTriggers appending = AppendingTriggers.NONE;

    /**
     * Reads the catalog. Which triggers fire depends on the connection's {@code session_replication_role}.
     *
     * @param sharesTransaction whether the user has chosen a shared transaction, in which {@link AppendingTriggers}
     *     allow many rows in one statement; their proof then decides whether a trigger sees rows
     */
    public ReachedTables(Connection connection, TableWrite write, boolean sharesTransaction) throws SQLException {
        this.write = write;
        List<Finding> findings = query(connection);
        this.columns = only(Column.class, findings);
        this.obstacles = new ArrayList<>(only(Obstacle.class, findings));
        List<String> harmless = CalledFunctions.harmlessAmong(
                connection,
                obstacles.stream().flatMap(each -> each.function().stream()).toList());
        obstacles.removeIf(each -> each.function().filter(harmless::contains).isPresent());
        List<Trigger> triggers = only(Trigger.class, findings);
        triggers.forEach(trigger -> addTrigger(trigger, sharesTransaction));
        List<String> withoutTimestamp = triggers.stream()
                .filter(each -> each.timestamp().isEmpty())
                .map(Trigger::oid)
                .toList();
        if (sharesTransaction && !withoutTimestamp.isEmpty()) {
            try {
                // The proof reads only the write and the columns, which are complete by now.
                appending = AppendingTriggers.prove(connection, this, withoutTimestamp);
            } catch (NotCombinableException e) {
                obstacles.add(Obstacle.ofTrigger(e.getMessage()));
            }
        }
    }

    /** Returns the query with a JDBC parameter in the place of each variable of psql. */
    private static String readQuery() {
        try (InputStream file = ReachedTables.class.getResourceAsStream("reached-tables.sql")) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8).replaceAll(":'[a-z]+'", "?");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static <T extends Finding> List<T> only(Class<T> kind, List<Finding> findings) {
        return findings.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    private List<Finding> query(Connection connection) throws SQLException {
        List<String> ambiguous =
                Sql.texts(connection, "SELECT proname" + TimestampTrigger.FROM_FUNCTIONS_WITH_SAME_NAME);
        return Catalog.uncompiled(
                connection,
                QUERY,
                row -> switch (row.getString("kind")) {
                    case "column" -> readColumn(row);
                    case "trigger" -> readTrigger(row, ambiguous);
                    default -> readObstacle(row);
                },
                write.table(),
                write.inserts(),
                write.updates(),
                write.deletes(),
                Catalog.array(connection, write.changed()),
                write.supplied().isPresent()
                        ? Catalog.array(connection, write.supplied().get())
                        : null);
    }

    private static Obstacle readObstacle(ResultSet row) throws SQLException {
        return new Obstacle(
                Cause.OTHER,
                row.getString("reason"),
                row.getBoolean("sees_rows"),
                Optional.ofNullable(row.getString("called_function")));
    }

    private static Column readColumn(ResultSet row) throws SQLException {
        return new Column(
                row.getLong("column_table"),
                row.getString("column_name"),
                row.getBoolean("cascaded"),
                row.getBoolean("generated"),
                row.getBoolean("time_by_default"),
                row.getBoolean("microseconds"),
                row.getBoolean("reveals_order"),
                row.getBoolean("checked"),
                row.getBoolean("keyed"),
                row.getBoolean("partitions"),
                row.getBoolean("referenced"),
                row.getBoolean("cast_by_user"),
                Catalog.texts(row, row.findColumn("types")));
    }

    /** @param ambiguous the names of built-in clocks that the search path might resolve to a user's function */
    private static Trigger readTrigger(ResultSet row, List<String> ambiguous) throws SQLException {
        boolean beforeEachRow = row.getBoolean("before_each_row");
        String moddatetimeColumn = row.getString("moddatetime_column");
        Optional<TimestampTrigger> timestamp = moddatetimeColumn == null
                ? TimestampTrigger.match(row.getString("body"), ambiguous)
                : Optional.of(new TimestampTrigger(Set.of(moddatetimeColumn), /* readsClock= */ false));
        // The assignment to a column of another type could fail, or call a user's cast.
        List<String> timeColumns = Catalog.texts(row, row.findColumn("time_columns"));
        return new Trigger(
                row.getString("trigger_id"),
                row.getLong("trigger_table"),
                row.getString("table_name") + " has trigger " + row.getString("trigger_name"),
                timestamp.filter(found -> beforeEachRow && timeColumns.containsAll(found.columns())));
    }

    /**
     * Records the columns in which a trigger stores the time, and the obstacles that the trigger causes.
     *
     * @param mayAppend whether {@link AppendingTriggers} will decide if any other trigger sees rows
     */
    private void addTrigger(Trigger trigger, boolean mayAppend) {
        if (trigger.timestamp().isEmpty()) {
            obstacles.add(
                    new Obstacle(Cause.TRIGGER, trigger.description(), /* seesRows= */ !mayAppend, Optional.empty()));
            return;
        }
        TimestampTrigger timestamp = trigger.timestamp().get();
        timedByTrigger.addAll(timestamp.columns());
        triggerReadsClock |= timestamp.readsClock();
        for (Column column : columns) {
            if (column.table() == trigger.table()
                    && timestamp.columns().contains(column.name())
                    && (column.checked() || column.keyed() || column.partitions())) {
                obstacles.add(Obstacle.ofTrigger(trigger.description() + ", which stores the time in column "
                        + column.name() + ", and a key or a constraint looks at that column"));
            }
        }
    }

    /** Returns why each event needs a separate commit, or empty if the tables are plain. */
    Optional<BatchRestriction> obstacle() {
        return obstacles.stream()
                .findFirst()
                .map(first -> new BatchRestriction(Need.SEPARATE_COMMIT, first.cause(), first.reason()));
    }

    /**
     * Returns a restriction if only the time of the transaction shows the order of the inserted rows. A coarser
     * timestamp does not count, because events that are written one by one can share it too.
     *
     * @param assigned the columns that the write itself sets to that time
     */
    public Optional<BatchRestriction> sharedTimestamp(Set<String> assigned) {
        if (!write.inserts() || triggerReadsClock || columns().stream().anyMatch(Column::revealsOrder)) {
            return Optional.empty();
        }
        return columns().stream()
                .filter(column -> column.microseconds()
                        && (column.timeByDefault()
                                || assigned.contains(column.name())
                                || (!write.updates() && timedByTrigger.contains(column.name()))))
                .findFirst()
                .map(column -> BatchRestriction.distinctKeys(
                        write.table(),
                        column.name(),
                        (column.timeByDefault()
                                        ? "change the column to default clock_timestamp()"
                                        : "store clock_timestamp() instead")
                                + " to regain the speed"));
    }

    /** Returns a clause that says why even the rows of a shared transaction need a statement each, if they do. */
    public Optional<String> obstacleToCombining() {
        return obstacles.stream()
                .filter(Obstacle::seesRows)
                .map(Obstacle::reason)
                .findFirst();
    }

    /**
     * Returns whether everything that the write can run in these tables is one of the harmless forms. None of those can
     * catch an error.
     */
    public boolean runsOnlyHarmlessCode() {
        return obstacleToCombining().isEmpty()
                && !appending.exist()
                && columns().stream().noneMatch(Column::castByUser);
    }

    /** Returns the columns of the table, of its partitions, and of the tables that inherit from it. */
    List<Column> columns() {
        return columns.stream().filter(column -> !column.cascaded()).toList();
    }

    String table() {
        return write.table();
    }

    /** Returns the OIDs of all reached tables. */
    List<String> oids() {
        return columns.stream()
                .map(column -> Long.toString(column.table()))
                .distinct()
                .toList();
    }

    public AppendingTriggers appending() {
        return appending;
    }

    /** Returns the OIDs of the types whose checks were examined. */
    List<String> types() {
        return columns.stream()
                .flatMap(column -> column.types().stream())
                .distinct()
                .toList();
    }

    /** Returns the names of the columns, in any of the tables, in which a trigger may store the time. */
    Set<String> timedByTrigger() {
        return timedByTrigger;
    }

    /** Returns whether a trigger may store {@code clock_timestamp()}, which reveals the order of the writes. */
    public boolean triggerReadsClock() {
        return triggerReadsClock;
    }

    /** Returns whether an update may change a column that a unique or exclusion constraint reads. */
    public boolean changesKey() {
        return columns().stream().anyMatch(column -> column.keyed() && changes(column));
    }

    /** Returns whether an update may change a column to which a foreign key refers. */
    public boolean changesReferencedKey() {
        return columns().stream().anyMatch(column -> column.referenced() && changes(column));
    }

    private boolean changes(Column column) {
        return write.updates() && (column.generated() || write.changed().contains(column.name()));
    }
}
