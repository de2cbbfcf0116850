package io.effectivelyonce.sink.inspect;

import java.util.HexFormat;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * The rows, documents or resources that a record writes. Their names are only compared.
 *
 * @param touches all of them
 * @param overwrites those in which it would undo a later record, if it came after that
 * @param version what orders the records; empty if their offsets do
 */
public record WriteSet(Set<Object> touches, Set<Object> overwrites, OptionalLong version) {

    public static WriteSet of(Set<Object> touches, boolean overwrites) {
        return new WriteSet(touches, overwrites ? touches : Set.of(), OptionalLong.empty());
    }

    /** The name of whatever belongs to the record's key. */
    public static Object keyOf(SinkRecord record) {
        return List.of("key", nameOf(record.key()));
    }

    /** Equal for equal values, whatever their schemas are. */
    public static String nameOf(Object value) {
        return value instanceof byte[] bytes ? HexFormat.of().formatHex(bytes) : String.valueOf(value);
    }
}
