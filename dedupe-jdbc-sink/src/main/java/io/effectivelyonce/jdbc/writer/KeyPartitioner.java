package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.core.data.ConnectValues;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Struct;

/** Chooses the writer of a record by its key. Keys with the same content are equal, even if their schemas differ. */
final class KeyPartitioner {
    private KeyPartitioner() {}

    /** Returns the index of the writer, counted from 0. Equal keys get the same writer. */
    static int writerFor(Object key, int writers) {
        int hash = hash(key);
        return Math.floorMod(hash ^ hash >>> 16, writers);
    }

    private static int hash(Object value) {
        if (ConnectValues.isBytes(value)) {
            return Arrays.hashCode(ConnectValues.bytes(value));
        }
        int hash = 0;
        if (value instanceof Struct struct) {
            for (Field field : struct.schema().fields()) {
                hash += ofField(field.name(), struct.getWithoutDefault(field.name()));
            }
            return hash;
        }
        if (value instanceof Map<?, ?> map) {
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                hash += ofField(entry.getKey(), entry.getValue());
            }
            return hash;
        }
        if (value instanceof List<?> list) {
            for (Object item : list) {
                hash = 31 * hash + hash(item);
            }
            return hash;
        }
        return value == null ? 0 : value.hashCode();
    }

    /** A null field is treated like a missing one. */
    private static int ofField(Object name, Object value) {
        return value == null ? 0 : 31 * hash(name) ^ hash(value);
    }
}
