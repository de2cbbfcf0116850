package io.effectivelyonce.jdbc.postgres.statement;

import io.effectivelyonce.postgres.PostgresTableDescription.Column;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What the catalog says about a table that has none of the obstacles of {@link RowOrder}.
 *
 * @param root identifies the table; for a partition, the table that it is part of
 * @param columns by name, in the table's order
 * @param keys the columns of each unique index, the primary key first
 * @param plainKeys whether rows conflict only if they have equal values in the columns of a key: there is no expression, predicate,
 *     exclusion, generated column, special comparison or key of a single partition
 * @param referenced whether a foreign key refers to the table
 * @param inherited whether other tables than partitions inherit from it
 * @param partitioned whether it has partitions
 * @param derives whether the server computes something from a row: its partition, a generated column or the expression of an index
 * @param decoded see {@link RowOrder#DECODED}
 */
record TargetTable(
        long root,
        Map<String, Column> columns,
        List<List<String>> keys,
        List<ForeignKey> foreignKeys,
        List<Check> checks,
        boolean plainKeys,
        boolean referenced,
        boolean inherited,
        boolean partitioned,
        boolean derives,
        boolean decoded) {

    /** @param parent the root of the referenced table */
    record ForeignKey(List<String> columns, long parent, List<String> parentColumns) {}

    record Check(String name, List<String> columns, String definition) {}

    /** Whether new values in these columns could make a row conflict with another one. */
    boolean hasKeyIn(Set<String> changed) {
        return !changed.isEmpty()
                && (!plainKeys || keys.stream().flatMap(List::stream).anyMatch(changed::contains));
    }
}
