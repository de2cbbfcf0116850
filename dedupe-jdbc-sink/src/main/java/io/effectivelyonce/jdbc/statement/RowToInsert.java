package io.effectivelyonce.jdbc.statement;

import java.util.List;
import java.util.Optional;

/** The row that one execution of a statement writes. */
public interface RowToInsert {
    /** The text of each parameter, encoded on each call, so that a caller that sends it at once finds it in the CPU cache. */
    List<String> textValues();

    /** The row in binary format, if it was encoded in advance. */
    default Optional<BinaryRow> preEncoded() {
        return Optional.empty();
    }
}
