package io.effectivelyonce.jdbc.postgres.table;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.jdbc.postgres.statement.AppendingTriggers;
import io.effectivelyonce.jdbc.postgres.statement.CalledFunctions;
import io.effectivelyonce.jdbc.postgres.statement.ReachedTables;
import io.effectivelyonce.jdbc.postgres.statement.RowOrder;
import io.effectivelyonce.jdbc.postgres.statement.TableWrite;
import io.effectivelyonce.postgres.PostgresTableDescription;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Determines how table mode may write the rows of one table within a shared transaction.
 *
 * <p>The server inserts the rows of a statement one after the other, and checks a unique key that isn't deferrable for
 * each row. So with further unique keys, an upsert of many rows in the order of their events equals single upserts.
 *
 * @param runsOnlyHarmlessCode whether a write runs no user-defined code that could notice a short lock timeout; see
 *     {@link ReachedTables#runsOnlyHarmlessCode}
 * @param keepsOrder whether even different rows have to be written in the order of their events
 * @param rowByRow a clause that says why each row needs a statement of its own; empty if rows may share a statement
 * @param sources the sequences and the clock from which the defaults of new rows take values
 * @param skipsOverwritten whether {@link OverwrittenUpserts} need not be written, provided that rows may be reordered
 * @param cascadesDeletes whether a foreign key changes the rows that refer to a deleted row
 * @param appending the triggers that only insert into other tables, and so still let rows share a statement
 */
record RowBatching(
        boolean runsOnlyHarmlessCode,
        boolean keepsOrder,
        Optional<String> rowByRow,
        Set<String> sources,
        boolean skipsOverwritten,
        boolean cascadesDeletes,
        AppendingTriggers appending) {
    static final RowBatching UNKNOWN = new RowBatching(
            false, true, Optional.of("nothing is known about it"), Set.of(), false, true, AppendingTriggers.NONE);

    /** Describes the keys of the table that the parameter names. {@code family} has the table with its partitions. */
    private static final String KEYS = "SELECT NOT " + RowOrder.ONE_KEY + " AS further_keys, "
            + RowOrder.IMMEDIATE_KEYS + " AS immediate, " + RowOrder.OTHER_COLLATION + " AS other_collation,"
            + " EXISTS (SELECT FROM pg_constraint WHERE confrelid = ANY (family) AND confdeltype NOT IN ('a', 'r')) AS cascades_deletes,"
            + " EXISTS (SELECT FROM pg_constraint WHERE conrelid = ANY (family) AND confrelid = ANY (family)) AS refers_to_itself"
            + RowOrder.FROM_TABLE + " WHERE c.oid = to_regclass(?)";

    /**
     * Reads from the catalog how these writes may be batched.
     *
     * @param reached what the writes reach through triggers, defaults and foreign keys
     */
    static RowBatching read(Connection connection, TableWrite write, ReachedTables reached) throws SQLException {
        if (reached.obstacleToCombining().isPresent()) {
            return rowByRow(reached, reached.obstacleToCombining().get());
        }
        Set<String> sources = new HashSet<>();
        for (PostgresTableDescription.Column column :
                new PostgresTableDescription(connection, write.table()).columns()) {
            boolean mayUseDefault =
                    write.supplied().isPresent() && !write.supplied().get().contains(column.name());
            if (mayUseDefault) {
                sources.addAll(CalledFunctions.orderSources(column.effectiveDefault()));
            }
        }
        boolean skipsOverwritten =
                write.inserts() && write.updates() && OverwrittenUpserts.areSafeFor(connection, write);
        return Sql.query(connection, KEYS, keys -> of(keys, write, reached, sources, skipsOverwritten), write.table())
                .stream()
                .findFirst()
                .orElse(UNKNOWN);
    }

    private static RowBatching of(
            ResultSet keys, TableWrite write, ReachedTables reached, Set<String> sources, boolean skipsOverwritten)
            throws SQLException {
        boolean furtherKeys = keys.getBoolean("further_keys") && (write.inserts() || reached.changesKey());
        if (keys.getBoolean("refers_to_itself")) {
            // The server checks a foreign key only at the end of a statement.
            return rowByRow(reached, "it has a foreign key to itself");
        }
        if (furtherKeys && reached.changesReferencedKey()) {
            return rowByRow(reached, "the records may change a unique key to which a foreign key refers");
        }
        if (furtherKeys && !keys.getBoolean("immediate")) {
            return rowByRow(reached, "it has a deferrable unique key or an exclusion constraint");
        }
        if (keys.getBoolean("other_collation")) {
            return rowByRow(reached, "a unique index and its column have different collations");
        }
        boolean keepsOrder = furtherKeys
                || reached.triggerReadsClock()
                || reached.appending().exist();
        if (keepsOrder && !write.inserts()) {
            String trigger =
                    reached.appending().exist() ? "a trigger appends rows" : "a trigger stores clock_timestamp()";
            return rowByRow(
                    reached,
                    (furtherKeys ? "the records may change a unique key" : trigger)
                            + ", and an UPDATE of many rows keeps no order");
        }
        return new RowBatching(
                reached.runsOnlyHarmlessCode(),
                keepsOrder,
                Optional.empty(),
                sources,
                skipsOverwritten,
                keys.getBoolean("cascades_deletes"),
                reached.appending());
    }

    private static RowBatching rowByRow(ReachedTables reached, String reason) {
        return new RowBatching(
                reached.runsOnlyHarmlessCode(),
                true,
                Optional.of(reason),
                Set.of(),
                false,
                true,
                AppendingTriggers.NONE);
    }

    /** Returns whether the rows of these tables have to keep the order of their events, also from table to table. */
    static boolean keepOrderBetween(List<RowBatching> tables) {
        List<String> sources =
                tables.stream().flatMap(table -> table.sources().stream()).toList();
        boolean shareSequenceOrClock = Set.copyOf(sources).size() < sources.size();
        return tables.stream().anyMatch(RowBatching::keepsOrder) || shareSequenceOrClock;
    }
}
