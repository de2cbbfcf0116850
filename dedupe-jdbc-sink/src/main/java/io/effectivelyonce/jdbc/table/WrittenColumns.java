package io.effectivelyonce.jdbc.table;

import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.row.ColumnValue;
import io.effectivelyonce.jdbc.row.RowChange;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Collects the columns that the changes of one table have written so far. These decide which defaults, triggers and
 * cascades the writes can run. One set only grows and the other only shrinks, so both soon stop changing.
 */
public final class WrittenColumns {

    /** The version column and the flag for soft deletes, which the sink adds to every row. */
    private final Set<String> ownColumns = new HashSet<>();

    private final boolean softDeletes;
    private final Set<String> changed = new HashSet<>();
    private final Set<String> supplied = new HashSet<>();
    private boolean hasRow;

    WrittenColumns(TableConfig config) {
        Optional<String> flag = config.deletes().flatMap(TableConfig.Deletes::flag);
        this.softDeletes = flag.isPresent();
        flag.ifPresent(ownColumns::add);
        config.versioning().ifPresent(guard -> ownColumns.add(guard.column()));
    }

    /** Returns the columns that any change has had outside of its key. */
    public Set<String> changed() {
        return withOwnColumns(changed);
    }

    /** Returns the columns for which every change has had a value; absent if the changes have only deleted rows. */
    public Optional<Set<String>> supplied() {
        return hasRow ? Optional.of(withOwnColumns(supplied)) : Optional.empty();
    }

    private Set<String> withOwnColumns(Set<String> columns) {
        Set<String> all = new HashSet<>(columns);
        all.addAll(ownColumns);
        return all;
    }

    /** Returns whether both sets already hold for this change too. */
    boolean covers(RowChange change) {
        if (change.deletion() && !softDeletes) {
            return true;
        }
        int found = 0;
        for (ColumnValue column : change.key()) {
            found += supplied.contains(column.name()) ? 1 : 0;
        }
        for (ColumnValue column : change.others()) {
            if (!changed.contains(column.name())) {
                return false;
            }
            found += column.value().present() && supplied.contains(column.name()) ? 1 : 0;
        }
        return hasRow && found >= supplied.size();
    }

    /** Adds the columns of a change, and returns whether that has changed one of the sets. */
    boolean add(RowChange change) {
        if (covers(change)) {
            return false;
        }
        Set<String> given = new HashSet<>(change.keyNames());
        for (ColumnValue column : change.others()) {
            changed.add(column.name());
            if (column.value().present()) {
                given.add(column.name());
            }
        }
        if (hasRow) {
            supplied.retainAll(given);
        } else {
            supplied.addAll(given);
        }
        hasRow = true;
        return true;
    }
}
