package io.effectivelyonce.jdbc.table;

import io.effectivelyonce.jdbc.statement.RowToInsert;
import java.util.List;

/**
 * The write of one row.
 *
 * @param kind the kind of statement
 * @param definition the table
 * @param keyColumns the number of key columns, which are the first ones
 * @param columns the columns that get a value
 * @param textValues their values, encoded as text
 */
public record RowWrite(
        Kind kind, TableDefinition definition, int keyColumns, List<String> columns, List<String> textValues)
        implements RowToInsert {

    public enum Kind {
        INSERT,
        UPSERT,
        UPDATE,
        DELETE
    }

    /** What writes must have in common to be combined into one statement. */
    public record Form(Kind kind, TableDefinition definition, int keyColumns, List<String> columns) {}

    public Form form() {
        return new Form(kind, definition, keyColumns, columns);
    }

    public RowWrite asInsert() {
        return new RowWrite(Kind.INSERT, definition, keyColumns, columns, textValues);
    }

    /** Whether the statement could change a row. */
    public boolean hasEffect() {
        return kind != Kind.UPDATE || setsAnyColumn();
    }

    /** Whether it sets any column of an existing row. */
    public boolean setsAnyColumn() {
        for (int i = keyColumns; i < columns.size(); i++) {
            if (sets(i)) {
                return true;
            }
        }
        return false;
    }

    /** Whether it sets this column of an existing row. An identity that is always generated can't be changed. */
    public boolean sets(int column) {
        return column >= keyColumns && !definition.column(columns.get(column)).identity();
    }

    /** Whether the server fills a column with a value that depends on the order in which rows are inserted. */
    public boolean isNumbered() {
        return (kind == Kind.INSERT || kind == Kind.UPSERT) && !columns.containsAll(definition.numbered());
    }
}
