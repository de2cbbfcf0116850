package io.effectivelyonce.jdbc.encoding;

import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.selector.SelectedValue;
import java.util.function.Consumer;

/** The type of a column or a parameter in some database. */
public interface ColumnType {
    /** Its name in the server's catalog, without length or precision. */
    String name();

    /**
     * The text that stands for a value of this type; null for null.
     *
     * @param decodesJson whether logical types within JSON are decoded
     * @param warnings is told if what is stored may differ from the value
     * @throws RecordException if the type can't represent the value
     */
    String encode(SelectedValue value, boolean decodesJson, Consumer<String> warnings);
}
