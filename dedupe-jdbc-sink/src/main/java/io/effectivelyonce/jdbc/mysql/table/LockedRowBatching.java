package io.effectivelyonce.jdbc.mysql.table;

import io.effectivelyonce.jdbc.mysql.statement.TableCatalogEntry;
import io.effectivelyonce.jdbc.table.RowWrite;
import io.effectivelyonce.jdbc.table.TableDefinition;
import io.effectivelyonce.jdbc.table.WritePlanner.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Determines how the inserts and updates of a table with several unique keys may be combined. An upsert could match any
 * of those keys, so the sink first locks the rows, and then knows which of them exist.
 *
 * @param plain whether the table certainly has no trigger, and no foreign key to itself
 * @param firstKey the quoted columns of the key that the server checks before all others; empty if that isn't known
 * @param cascades whether a write to another table can delete rows of this table or change their keys
 */
record LockedRowBatching(boolean plain, Set<String> firstKey, boolean cascades) {

    static final LockedRowBatching UNKNOWN = new LockedRowBatching(false, Set.of(), true);

    private static final String PRIMARY_KEY = "  primary key (";

    /** Reads the lines of SHOW CREATE TABLE, which the entry has in lower case. */
    static LockedRowBatching of(TableCatalogEntry table) {
        List<String> lines = table.definition();
        // InnoDB begins an insert with the primary key. MariaDB checks these two kinds of keys outside of InnoDB, so
        // that order is not certain for them.
        boolean primaryFirst =
                lines.stream().noneMatch(line -> line.contains(" using hash") || line.contains(" without overlaps"));
        Set<String> firstKey = lines.stream()
                .filter(line -> primaryFirst && line.startsWith(PRIMARY_KEY) && line.contains(")"))
                .map(line -> line.substring(PRIMARY_KEY.length(), line.lastIndexOf(')')))
                .map(columns -> Set.copyOf(List.of(columns.split(",", -1))))
                .findFirst()
                .orElse(Set.of());
        return new LockedRowBatching(
                table.isPlain() && !table.refersToItself(),
                firstKey,
                lines.stream().anyMatch(line -> line.contains(" cascade")));
    }

    /**
     * Moves inserts before the adjacent updates of the same plain table, so that each kind can share a statement. A row
     * that exists earlier can only cause further duplicate key errors, and those make the sink split the batch.
     */
    static List<Step> insertsFirst(List<Step> steps, Function<TableDefinition, LockedRowBatching> batching) {
        List<Step> arranged = new ArrayList<>(steps.size());
        List<Step> updates = new ArrayList<>();
        String previousTable = "";
        for (Step step : steps) {
            TableDefinition table = step.write().definition();
            RowWrite.Kind kind = step.write().kind();
            boolean movable = (kind == RowWrite.Kind.INSERT || kind == RowWrite.Kind.UPDATE)
                    && batching.apply(table).plain();
            if (!movable || !table.sql().equals(previousTable)) {
                arranged.addAll(updates);
                updates.clear();
            }
            (kind == RowWrite.Kind.UPDATE ? updates : arranged).add(step);
            previousTable = table.sql();
        }
        arranged.addAll(updates);
        return arranged;
    }

    /** Returns whether the write has null for an AUTO_INCREMENT column, which only an UPDATE would reject. */
    static boolean hasNullForAutoIncrement(RowWrite write) {
        for (int i = 0; i < write.columns().size(); i++) {
            if (write.textValues().get(i) == null
                    && write.definition().orderedDefaults().stream()
                            .anyMatch(write.columns().get(i)::equalsIgnoreCase)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns whether an upsert is certain to find the locked row of this update, and no other row.
     *
     * @param mayCascade whether the batch deletes rows or writes other tables
     */
    boolean upsertFindsRow(RowWrite update, boolean mayCascade) {
        return plain
                && !(cascades && mayCascade)
                && MySqlTableCatalog.inAnyCase(update.columns())
                        .containsAll(update.definition().required())
                && firstKey.equals(update.columns().subList(0, update.keyColumns()).stream()
                        .map(column -> BoundSql.quoted(column.toLowerCase(Locale.ROOT)))
                        .collect(Collectors.toSet()));
    }
}
