package io.effectivelyonce.sink.inspect;

import java.util.HexFormat;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * The rows, documents or resources that a record writes, each as an object that is only compared for equality.
 *
 * @param touches everything that the record writes
 * @param overwrites what a later record must touch for this record to undo it, if this one were written afterwards
 * @param version the version that orders the records of a key, or empty if their offsets order them
 * @param deletes whether the record deletes a document, or a row in table mode
 */
public record WriteSet(Set<Object> touches, Set<Object> overwrites, OptionalLong version, boolean deletes) {

    public WriteSet(Set<Object> touches, Set<Object> overwrites, OptionalLong version) {
        this(touches, overwrites, version, false);
    }

    public static WriteSet of(Set<Object> touches, boolean overwrites) {
        return new WriteSet(touches, overwrites ? touches : Set.of(), OptionalLong.empty());
    }

    /** Returns the element that stands for everything that the record's topic writes under the record's key. */
    public static Object keyOf(SinkRecord record) {
        return List.of("key", String.valueOf(record.originalTopic()), nameOf(record.key()));
    }

    /** Returns a text that is equal for equal values, whatever their schemas are. */
    public static String nameOf(Object value) {
        return value instanceof byte[] bytes ? HexFormat.of().formatHex(bytes) : String.valueOf(value);
    }
}
