package io.effectivelyonce.jdbc.row;

import io.effectivelyonce.sink.selector.SelectedValue;

/**
 * A column of a row and its value.
 *
 * @param name the column's name in the database
 */
public record ColumnValue(String name, SelectedValue value) {
    /** Returns the name of a column in double quotes, for messages. */
    public static String quoted(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }
}
