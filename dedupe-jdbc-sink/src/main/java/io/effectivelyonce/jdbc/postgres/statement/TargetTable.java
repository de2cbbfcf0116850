package io.effectivelyonce.jdbc.postgres.statement;

import io.effectivelyonce.postgres.PostgresTableDescription.Column;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Describes the table that a statement writes.
 *
 * @param reached what the statement can run in this table and in others
 * @param root the OID of the table, or for a partition the OID of its top-level table
 * @param columns the columns by name, in the table's order
 * @param keys the columns of each unique index, the primary key first
 * @param plainKeys whether rows conflict only if they have equal values in the columns of a key. That is false if a
 *     unique index has an expression, a predicate, a generated column or a special comparison, or covers a single
 *     partition, or if there is an exclusion constraint.
 * @param immediateKeys see {@link RowOrder#IMMEDIATE_KEYS}
 * @param referenced whether a foreign key refers to the table
 * @param inherited whether tables other than partitions inherit from the table
 * @param partitioned whether the table has partitions
 * @param hasDerivedValues whether the server computes something from a row: its partition, a generated column or the
 *     expression of an index
 * @param captured whether logical decoding may read the table's changes
 */
record TargetTable(
        ReachedTables reached,
        long root,
        Map<String, Column> columns,
        List<List<String>> keys,
        List<ForeignKey> foreignKeys,
        List<Check> checks,
        boolean plainKeys,
        boolean immediateKeys,
        boolean referenced,
        boolean inherited,
        boolean partitioned,
        boolean hasDerivedValues,
        boolean captured) {

    /** @param parent the {@code root} of the referenced table */
    record ForeignKey(List<String> columns, long parent, List<String> parentColumns) {}

    record Check(String name, List<String> columns, String definition) {}

    /** Returns whether new values in these columns could make a row conflict with another row. */
    boolean hasKeyIn(Set<String> changed) {
        return !changed.isEmpty()
                && (!plainKeys || keys.stream().flatMap(List::stream).anyMatch(changed::contains));
    }
}
