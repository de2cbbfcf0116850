package io.effectivelyonce.jdbc.table;

import io.effectivelyonce.jdbc.encoding.ColumnType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A table as the server describes it.
 *
 * @param sql its name in SQL, with its schema
 * @param columns its columns by name
 * @param required the columns for which a new row needs a value
 * @param keys the columns of each unique key that can identify a row
 * @param orderIrrelevant whether the order in which different rows are written has no effect: no trigger, rule or row security, no
 *     foreign key to itself, no default, check or domain that could read other rows, and no second unique key
 * @param hasForeignKeys whether the table has foreign keys or is referenced by one
 * @param numbered the columns whose default depends on the order in which rows are inserted, such as those with a sequence
 * @param view whether it is a view, whose unique keys aren't in the catalog
 * @param partitioned whether a statement may write the rows of each partition together
 * @param decoded whether change capture may read it, and so sees each write in its order
 * @param upserts whether one statement can safely insert or update a row; if not, the sink first looks for the row
 * @param problem why no row may be written to it; empty if rows may
 */
public record TableDefinition(
        String sql,
        Map<String, ColumnShape> columns,
        List<String> required,
        List<Set<String>> keys,
        boolean orderIrrelevant,
        boolean hasForeignKeys,
        List<String> numbered,
        boolean view,
        boolean partitioned,
        boolean decoded,
        boolean upserts,
        Optional<String> problem) {

    /**
     * A column.
     *
     * @param sqlType its type as the dialect's statements need it; for a cast without length or precision, which would cut values
     * @param type the type for which values are encoded; for a domain its base type
     * @param identity whether it is an identity column that is always generated
     * @param generated whether the server computes the values, so that none can be written
     * @param textual whether values are equal only if their text is
     * @param modifier its length or precision, as the catalog encodes it; -1 if it has none
     */
    public record ColumnShape(
            String sqlType, ColumnType type, boolean identity, boolean generated, boolean textual, int modifier) {}

    public boolean has(String column) {
        return columns.containsKey(column);
    }

    /** The column whose name is the missing name in lower case, if there is one. */
    Optional<String> folded(String missing) {
        return FoldedName.of(missing).filter(this::has);
    }

    public ColumnShape column(String name) {
        return columns.get(name);
    }

    boolean writable(String name) {
        return has(name) && !column(name).generated();
    }

    /** A copy with one more unique key. */
    public TableDefinition with(Set<String> key) {
        List<Set<String>> more = new ArrayList<>(keys);
        more.add(key);
        return new TableDefinition(
                sql,
                columns,
                required,
                more,
                orderIrrelevant,
                hasForeignKeys,
                numbered,
                view,
                partitioned,
                decoded,
                upserts,
                problem);
    }

    public boolean unique(Set<String> key) {
        return keys.stream().anyMatch(own -> own.size() == key.size() && own.containsAll(key));
    }

    /** Cheap, because it is computed for each row. Few definitions have the same table name. */
    @Override
    public int hashCode() {
        return sql.hashCode();
    }
}
