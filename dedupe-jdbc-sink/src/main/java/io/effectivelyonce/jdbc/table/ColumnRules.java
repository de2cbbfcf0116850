package io.effectivelyonce.jdbc.table;

import io.effectivelyonce.jdbc.encoding.ColumnType;
import io.effectivelyonce.jdbc.table.TableDefinition.ColumnShape;
import io.effectivelyonce.sink.selector.SelectedValue;
import java.util.Optional;
import org.apache.kafka.connect.data.Schema;

/** Which columns a database needs for fields and values. */
public interface ColumnRules {
    /** The type of a column that the sink creates for a field. */
    String typeOf(Schema field);

    /** The same for a column of a key that has this many. */
    default String keyTypeOf(Schema field, int keyColumns) {
        return typeOf(field);
    }

    /** The type that the column needs for a value of the table that it follows; empty if it can stay. */
    Optional<String> neededType(SelectedValue value, ColumnShape column);

    /** Whether the column is what the sink creates for such a field, but with fewer digits than the field may have by now. */
    default boolean growsWith(Schema field, ColumnShape column) {
        return false;
    }

    /** Whether the column may store values of this field in another form. */
    boolean converts(Schema field, ColumnShape column);

    boolean holdsVersions(ColumnType type);

    boolean holdsBooleans(ColumnType type);

    /** Why no column can have this name; empty if one can. */
    Optional<String> nameProblem(String column);
}
