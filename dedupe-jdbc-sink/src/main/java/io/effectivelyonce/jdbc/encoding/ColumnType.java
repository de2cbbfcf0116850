package io.effectivelyonce.jdbc.encoding;

import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.selector.SelectedValue;
import java.util.function.Consumer;

/** Represents the type of a column or a parameter in one kind of database. */
public interface ColumnType {
    /** Returns the type's name in the server's catalog, without length or precision. */
    String name();

    /** Returns how keys of this type are sorted. */
    default KeyType keyType() {
        return KeyType.OTHER;
    }

    /**
     * Returns the text that represents a value in this type, or null for a null value.
     *
     * @param decodesJson whether logical types within JSON are decoded
     * @param losses is told how the stored value differs from the record's value, as far as this type knows
     * @throws RecordException if the type can't represent the value
     */
    String encode(SelectedValue value, boolean decodesJson, Consumer<ValueLoss> losses);

    /** Returns whether the type holds instants, and the session's zone places a timestamp without an offset. */
    default boolean usesSessionZone() {
        return false;
    }

    /**
     * Fails the task if this type holds instants, and the value is a local time, which the session's zone would place.
     *
     * @param encoded the result of {@link #encode} for the value
     */
    default void requireZone(SelectedValue value, String encoded) {}

    /**
     * Rejects NaN and infinity, unless a floating-point value goes into a floating-point type.
     *
     * @param encoded the result of {@link #encode} for the value
     */
    default void requireFinite(SelectedValue value, String encoded) {}
}
