package io.effectivelyonce.jdbc.postgres.statement;

import io.effectivelyonce.jdbc.sql.NotCombinableException;
import io.effectivelyonce.jdbc.statement.StatementRun;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A foreign key from the rows that one statement inserts to those that another inserts, as from the lines of an order to the order. The
 * parents of a batch may be inserted before all children, unless a child comes before its parent: one by one, that child would be refused.
 */
record ForeignKeyDependency(StatementExecutor parent, RowKey parentKey, StatementExecutor child, RowKey childKey) {
    /** The reference; empty if the arguments of the statements don't show which rows belong together. */
    static Optional<ForeignKeyDependency> of(
            StatementExecutor parent, StatementExecutor child, TargetTable.ForeignKey key) {
        StatementFootprint parents = parent.plan().footprint().orElseThrow();
        StatementFootprint children = child.plan().footprint().orElseThrow();
        // after a conflict on another key, the parent would not exist
        if ((parent.plan().hasOnConflict() && !parents.hasOneKey())
                || key.columns().stream().anyMatch(children::changes)) {
            return Optional.empty();
        }
        try {
            RowKey parentKey = RowKey.ofInserted(parents, key.parentColumns());
            RowKey childKey = RowKey.ofInserted(children, key.columns());
            return parentKey.separatesRows()
                            && parentKey.parts().size() == key.columns().size()
                            && parentKey.forms().equals(childKey.forms())
                    ? Optional.of(new ForeignKeyDependency(parent, parentKey, child, childKey))
                    : Optional.empty();
        } catch (NotCombinableException e) {
            return Optional.empty();
        }
    }

    /** Whether it is certain that no child comes before the first execution for its parent. */
    boolean parentsComeFirst(List<StatementRun> runs) {
        Set<String> inserted = new HashSet<>();
        Set<String> needed = new HashSet<>();
        for (StatementRun run : runs) {
            if (parent.runs(run)) {
                Optional<String> key = parent.canonicalKey(parentKey, run);
                if (key.isEmpty() || (inserted.add(key.get()) && needed.contains(key.get()))) {
                    return false;
                }
            } else if (child.runs(run)) {
                Optional<String> key = child.canonicalKey(childKey, run);
                if (key.isEmpty()) {
                    return false;
                }
                needed.add(key.get());
            }
        }
        return true;
    }
}
