package io.effectivelyonce.jdbc.postgres.statement;

import io.effectivelyonce.jdbc.sql.NotCombinableException;
import io.effectivelyonce.jdbc.statement.StatementRun;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Describes a foreign key from the rows that one statement inserts to the rows that another statement inserts, as from
 * order lines to their order. All parents of a batch may be inserted before all children, unless a child arrived before
 * its parent: written one by one, that child would be rejected.
 */
record ForeignKeyDependency(StatementExecutor parent, RowKey parentKey, StatementExecutor child, RowKey childKey) {
    /** Returns the dependency, or empty if the statements' arguments don't show which child belongs to which parent. */
    static Optional<ForeignKeyDependency> of(
            StatementExecutor parent, StatementExecutor child, TargetTable.ForeignKey key) {
        StatementFootprint parents = parent.plan().footprint().orElseThrow();
        StatementFootprint children = child.plan().footprint().orElseThrow();
        // After a conflict on another unique key, the parent row would not exist.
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

    /** Returns whether it is certain that no child row comes before the first execution that inserts its parent. */
    boolean parentsComeFirst(List<StatementRun> runs) {
        Set<String> inserted = new HashSet<>();
        Set<String> needed = new HashSet<>();
        for (StatementRun run : runs) {
            if (parent.isStatementOf(run)) {
                Optional<String> key = parent.canonicalKey(parentKey, run);
                if (key.isEmpty() || (inserted.add(key.get()) && needed.contains(key.get()))) {
                    return false;
                }
            } else if (child.isStatementOf(run)) {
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
