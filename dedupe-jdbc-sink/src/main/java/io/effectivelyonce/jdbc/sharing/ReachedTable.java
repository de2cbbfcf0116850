package io.effectivelyonce.jdbc.sharing;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A table that events may write. All names are in lower case.
 *
 * @param columns in the table's order
 * @param keys the columns of each unique or exclusion constraint
 */
public record ReachedTable(String name, List<Column> columns, Set<Set<String>> keys) {

    /**
     * A column.
     *
     * @param coarse whether it keeps no more of a time than the day
     * @param filled its default, or how it is computed
     */
    public record Column(String name, boolean coarse, Optional<SqlText> filled) {}
}
