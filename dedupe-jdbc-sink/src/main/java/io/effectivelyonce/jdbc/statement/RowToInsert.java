package io.effectivelyonce.jdbc.statement;

import java.util.List;

/** Provides the values of the row that one execution of an INSERT writes. */
@FunctionalInterface
public interface RowToInsert {
    /**
     * Returns the text of each parameter. The values are encoded on each call, so that they are still in the CPU cache
     * when the caller sends them.
     */
    List<String> textValues();

    /** Returns the text of one parameter, or null for SQL NULL. */
    default String textValue(int index) {
        return textValues().get(index);
    }
}
