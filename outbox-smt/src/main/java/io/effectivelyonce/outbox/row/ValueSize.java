package io.effectivelyonce.outbox.row;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Struct;

/** The size of a value in bytes, without anything that a converter may add, such as quotation marks and schemas. */
public final class ValueSize {
    /** The maximum number of bytes per {@code char} in UTF-8. */
    public static final long MAX_PER_CHAR = 3;

    private static final int OF_NUMBER = 8;

    private ValueSize() {}

    /** An upper limit for the size of all columns of a row, which doesn't require encoding their strings. */
    static long atMost(Struct row) {
        long size = 0;
        List<Field> fields = row.schema().fields();
        for (int i = 0; i < fields.size(); i++) {
            Object value = row.get(fields.get(i));
            size += value instanceof String text ? MAX_PER_CHAR * text.length() : of(value);
        }
        return size;
    }

    /** Returns the part of the size that the names in structs take. */
    public static long ofFieldNames(Object value) {
        long size = 0;
        if (value instanceof Struct struct) {
            for (Field field : struct.schema().fields()) {
                size += field.name().length() + ofFieldNames(struct.get(field));
            }
        } else if (value instanceof List<?> elements) {
            for (Object element : elements) {
                size += ofFieldNames(element);
            }
        }
        return size;
    }

    public static long of(Object value) {
        if (value instanceof String text) {
            return text.getBytes(StandardCharsets.UTF_8).length;
        }
        if (value instanceof byte[] bytes) {
            return bytes.length;
        }
        if (value instanceof ByteBuffer bytes) {
            return bytes.remaining();
        }
        if (value instanceof Struct struct) {
            return struct.schema().fields().stream()
                    .mapToLong(field -> field.name().length() + of(struct.get(field)))
                    .sum();
        }
        if (value instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .mapToLong(entry -> of(entry.getKey()) + of(entry.getValue()))
                    .sum();
        }
        if (value instanceof List<?> elements) {
            return elements.stream().mapToLong(ValueSize::of).sum();
        }
        return value == null ? 0 : OF_NUMBER;
    }
}
