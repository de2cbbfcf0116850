package io.effectivelyonce.jdbc.statement;

import java.util.List;

/** The row that one execution of a statement writes. */
@FunctionalInterface
public interface RowToInsert {
    /** The text of each parameter, encoded on each call, so that a caller that sends it at once finds it in the CPU cache. */
    List<String> textValues();

    /** The text of one parameter; null for null. */
    default String textValue(int index) {
        return textValues().get(index);
    }
}
