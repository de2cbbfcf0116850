package io.effectivelyonce.jdbc.table;

import io.effectivelyonce.jdbc.encoding.ColumnType;
import io.effectivelyonce.jdbc.table.TableDefinition.ColumnShape;
import io.effectivelyonce.sink.selector.SelectedValue;
import java.util.Optional;
import org.apache.kafka.connect.data.Schema;

/** The rules by which a database chooses, checks and widens the column types for the fields of records. */
public interface ColumnTypeRules {
    /** Returns the SQL type of the column that the sink creates for a field. */
    String typeOf(Schema field);

    /**
     * Returns the SQL type of a new primary key column. The number of key columns matters where a key has a size limit.
     */
    default String keyTypeOf(Schema field, int keyColumns) {
        return typeOf(field);
    }

    /**
     * Returns the wider type that the column needs to store a value of the source table unchanged, or empty if its type
     * can stay.
     */
    Optional<String> neededType(SelectedValue value, ColumnShape column);

    /**
     * Returns whether the sink has created the column for such a field, so that it may add digits to the column when
     * the field gains some.
     */
    default boolean growsWith(Schema field, ColumnShape column) {
        return false;
    }

    /**
     * Returns whether the column's type may change values of this field, as a {@code timestamp} column drops a time
     * zone.
     */
    boolean converts(Schema field, ColumnShape column);

    boolean holdsVersions(ColumnType type);

    boolean holdsBooleans(ColumnType type);

    /** Returns the reason why the database allows no column with this name, or empty if the name is valid. */
    Optional<String> nameProblem(String column);
}
