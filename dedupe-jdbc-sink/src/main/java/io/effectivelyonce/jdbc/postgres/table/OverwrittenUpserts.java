package io.effectivelyonce.jdbc.postgres.table;

import io.effectivelyonce.jdbc.postgres.statement.RowOrder;
import io.effectivelyonce.jdbc.postgres.statement.TableWrite;
import io.effectivelyonce.jdbc.table.RowWrite;
import io.effectivelyonce.jdbc.table.RowWrite.Kind;
import io.effectivelyonce.jdbc.table.WritePlanner.Step;
import io.effectivelyonce.postgres.Catalog;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Separates the upserts of a batch that would leave no trace, because later changes of the same row set all their
 * columns again. Writing them would leave a dead tuple for each, and the server can remove none of those before the
 * commit.
 *
 * <p>A row's first change is always written, because it may insert the row. The overwritten upserts are still sent,
 * with ON CONFLICT DO NOTHING, so that the server rejects an invalid value as it would for the single event.
 *
 * @param written the writes that have to be performed. Those of one row keep their order, and so do the first writes of
 *     all rows.
 * @param overwritten the upserts that only have to be checked
 */
record OverwrittenUpserts(List<Step> written, List<RowWrite> overwritten) {
    /**
     * Returns true if the server accepts an update of the changed columns whenever it accepts a new row with the same
     * values. That is certain for these forms:
     *
     * <ul>
     *   <li>The constraints are the key, checks of one column that all rows fulfil, and foreign keys of other columns.
     *   <li>Each index is a B-tree of plain columns. If it has a changed column, its entries can't become too large.
     *   <li>No column is generated, and the row can't become too large for a page.
     * </ul>
     *
     * <p>The parameters are the changed columns and the table. {@code family} has the table with its partitions. The
     * query overestimates sizes, and compares them with 2000 bytes for an index entry and 8000 bytes for a row.
     */
    private static final String JUDGES_SINGLE_VALUES =
            """
            SELECT NOT EXISTS (SELECT FROM pg_constraint WHERE conrelid = ANY (family) AND NOT (contype IN ('p', 'u')
                    OR contype IN ('c', 'n') AND convalidated AND cardinality(conkey) = 1 AND conkey[1] > 0
                    OR contype = 'f' AND NOT EXISTS (SELECT FROM pg_attribute
                        WHERE attrelid = conrelid AND attnum = ANY (conkey) AND attname = ANY (changed))))
                AND NOT EXISTS (SELECT FROM pg_index JOIN pg_class i ON i.oid = indexrelid JOIN pg_am a ON a.oid = i.relam
                    WHERE indrelid = ANY (family) AND NOT (amname = 'btree' AND indexprs IS NULL AND indpred IS NULL
                        AND (SELECT NOT bool_or(attname = ANY (changed)) OR sum(CASE WHEN attlen > 0 THEN attlen
                                WHEN atttypid IN ('varchar'::regtype, 'bpchar'::regtype) AND atttypmod > 0 THEN 4 * atttypmod
                                ELSE 2000 END) < 2000
                            FROM unnest(indkey::int2[]) AS number JOIN pg_attribute ON attrelid = indrelid AND attnum = number)))
                AND NOT EXISTS (SELECT FROM pg_attribute WHERE attrelid = ANY (family) AND attnum > 0 AND NOT attisdropped
                    GROUP BY attrelid HAVING bool_or(attgenerated <> '')
                        OR sum(CASE WHEN attlen > 0 THEN attlen + 8 WHEN attstorage <> 'p' THEN 32 ELSE 8000 END) >= 8000)
            """ + RowOrder.FROM_TABLE + ", (SELECT ?::text[]::name[]) AS given (changed) WHERE c.oid = to_regclass(?)";

    /**
     * Returns whether no constraint or index of the table has to see each state of a row. The caller must have excluded
     * triggers, further unique keys and change data capture.
     */
    static boolean areSafeFor(Connection connection, TableWrite write) throws SQLException {
        return Catalog.isTrue(
                connection, JUDGES_SINGLE_VALUES, Catalog.array(connection, write.changed()), write.table());
    }

    /** Separates the writes of one table. Writes with equal keys must name the same row. */
    static OverwrittenUpserts among(List<Step> steps) {
        Map<Object, List<Step>> rows = new LinkedHashMap<>();
        for (Step step : steps) {
            rows.computeIfAbsent(step.key(), first -> new ArrayList<>(1)).add(step);
        }
        OverwrittenUpserts all = new OverwrittenUpserts(new ArrayList<>(), new ArrayList<>());
        for (List<Step> ofRow : rows.values()) {
            // The first and the last write of a row are always needed.
            if (ofRow.size() > 2 && areAllApplied(ofRow)) {
                all.separate(ofRow);
            } else {
                all.written.addAll(ofRow);
            }
        }
        return all;
    }

    /**
     * Returns whether each write after the first finds the row and changes it. An optimistic write has not read the
     * versions, and learns of a stale change only by writing it.
     */
    private static boolean areAllApplied(List<Step> ofRow) {
        OptionalLong previous = OptionalLong.empty();
        for (Step step : ofRow) {
            OptionalLong version = step.row().version();
            boolean late = previous.isPresent() && version.isPresent() && version.getAsLong() <= previous.getAsLong();
            if (late || step.write().kind() == Kind.DELETE) {
                return false;
            }
            previous = version;
        }
        return true;
    }

    /**
     * Goes backwards through the writes of one row, and sets aside each upsert whose columns are all set again later.
     */
    private void separate(List<Step> ofRow) {
        Deque<Step> needed = new ArrayDeque<>();
        Set<String> setLater = new HashSet<>();
        for (int i = ofRow.size() - 1; i > 0; i--) {
            RowWrite write = ofRow.get(i).write();
            if (write.kind() == Kind.UPSERT
                    && setLater.containsAll(write.columns())
                    && setLater.containsAll(write.defaulted())) {
                overwritten.add(write);
            } else {
                needed.addFirst(ofRow.get(i));
                setLater.addAll(write.columns());
                setLater.addAll(write.defaulted());
            }
        }
        written.add(ofRow.get(0));
        written.addAll(needed);
    }
}
