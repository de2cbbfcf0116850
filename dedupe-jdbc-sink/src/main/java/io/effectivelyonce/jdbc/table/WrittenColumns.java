package io.effectivelyonce.jdbc.table;

import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.row.ColumnValue;
import io.effectivelyonce.jdbc.row.RowChange;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Collects the columns that the changes of one table have written so far. These decide which defaults, triggers and
 * cascades the writes can run. The changed columns only grow and the supplied columns only shrink, so both soon stop
 * changing.
 */
public final class WrittenColumns {

    /** The version column and the flag for soft deletes, which the sink adds to every row. */
    private final List<String> versionAndFlag;

    private final boolean softDeletes;
    private final Set<String> changed = new HashSet<>();
    private final Set<String> supplied = new HashSet<>();

    /** Whether any change has been added, so that {@code supplied} has a meaning. */
    private boolean hasRow;

    WrittenColumns(TableConfig config) {
        this.softDeletes = config.deletes().flatMap(TableConfig.Deletes::flag).isPresent();
        this.versionAndFlag = config.ownColumns();
    }

    /** Counts these columns as changed, because an update resets them to their defaults if its record lacks them. */
    void addDefaulted(Collection<String> columns) {
        changed.addAll(columns);
    }

    /** Returns the columns that any change has had outside of its key. */
    public Set<String> changed() {
        return withVersionAndFlag(changed);
    }

    /** Returns the columns for which every change has had a value; absent if the changes have only deleted rows. */
    public Optional<Set<String>> supplied() {
        return hasRow ? Optional.of(withVersionAndFlag(supplied)) : Optional.empty();
    }

    private Set<String> withVersionAndFlag(Set<String> columns) {
        Set<String> all = new HashSet<>(columns);
        all.addAll(versionAndFlag);
        return all;
    }

    /** Returns whether both sets already hold for this change too. */
    boolean covers(RowChange change) {
        if (change.deletion() && !softDeletes) {
            return true;
        }
        int suppliedWithValue = 0;
        for (ColumnValue column : change.key()) {
            suppliedWithValue += supplied.contains(column.name()) ? 1 : 0;
        }
        for (ColumnValue column : change.others()) {
            if (!changed.contains(column.name())) {
                return false;
            }
            suppliedWithValue += column.value().present() && supplied.contains(column.name()) ? 1 : 0;
        }
        return hasRow && suppliedWithValue >= supplied.size();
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
