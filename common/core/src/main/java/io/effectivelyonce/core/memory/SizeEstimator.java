package io.effectivelyonce.core.memory;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;

/**
 * Adds up the sizes of Connect's values, both as objects on the heap and as JSON. The constants are the sizes in a
 * 64-bit JVM with compressed references.
 *
 * <p>Most records share their schemas and field names with earlier records. An instance remembers recent ones by
 * reference, and counts their memory only once. This class is not thread-safe.
 */
public final class SizeEstimator {
    private static final int ARRAY = 20;
    private static final int OBJECT = 24;
    private static final int REFERENCE = 4;
    private static final int BIG_NUMBER = 96;
    private static final int LIST = 80;
    private static final int LIST_ELEMENT = 6;
    private static final int MAP = 136;
    private static final int MAP_ENTRY = 46;
    private static final int SCHEMA = 200;
    private static final int SCALAR_JSON = 8;
    private static final int SCHEMA_JSON = 60;

    /** In a heap of 2 GB, the default garbage collector allocates whole regions of this size to each large array. */
    private static final int REGION = 1 << 20;

    /** Deeper values aren't counted, so that counting works even for a record that has overflowed the stack. */
    private static final int MAX_DEPTH = 100;

    private static final int REMEMBERED_SCHEMAS = 64;
    private static final int REMEMBERED_NAMES = 1024;
    private static final int MAX_CACHED_NAME_LENGTH = 100;

    /** The recent field names, each in the slot of its hash. */
    private final String[] names = new String[REMEMBERED_NAMES];

    /** The recent schemas, each with the number of schemas that it consists of. */
    private final IdentityHashMap<Schema, Integer> schemaParts = new IdentityHashMap<>();

    private long heap;
    private long json;
    private long schemaJson;

    /** Returns the memory of a byte array with this length. */
    public static long ofArray(long length) {
        return length < REGION / 2 ? ARRAY + length : (length / REGION + 1) * REGION;
    }

    /** Returns an upper bound for the memory of a string, without reading its characters. */
    public static long ofString(String text) {
        return OBJECT + ofArray(2L * text.length());
    }

    /** Sets the sums to zero. */
    public void reset() {
        heap = 0;
        json = 0;
        schemaJson = 0;
    }

    /** Returns the memory of the values and schemas since the last reset. */
    public long heap() {
        return heap;
    }

    /** Returns the approximate length of those values as JSON. */
    public long json() {
        return json;
    }

    /** Returns the approximate length of their schemas, as JsonConverter writes them into each record. */
    public long schemaJson() {
        return schemaJson;
    }

    /** Adds a value and its schema, each of which may be null. */
    public void add(Schema schema, Object value) {
        if (schema != null && (schema.name() != null || !schema.type().isPrimitive())) {
            addSchema(schema);
        }
        addValue(value, 0);
    }

    /** Classes come before interfaces here, because a failing test for an interface is many times slower. */
    private void addValue(Object value, int depth) {
        if (value instanceof String text) {
            addString(text);
        } else if (value == null || value instanceof Boolean || depth > MAX_DEPTH) {
            count(0, SCALAR_JSON);
        } else if (value instanceof Number number) {
            addNumber(number);
        } else if (value instanceof byte[] bytes) {
            count(ofArray(bytes.length), bytes.length * 4L / 3);
        } else if (value instanceof ByteBuffer bytes) {
            count(2 * OBJECT + ofArray(bytes.remaining()), bytes.remaining() * 4L / 3);
        } else if (value instanceof Struct struct) {
            addStruct(struct, depth + 1);
        } else if (value instanceof Map<?, ?> map) {
            count(MAP + (long) MAP_ENTRY * map.size(), 2);
            map.forEach((key, member) -> addEntry(key, member, depth + 1));
        } else if (value instanceof Collection<?> elements) {
            count(LIST + (long) LIST_ELEMENT * elements.size(), 2);
            elements.forEach(element -> addValue(element, depth + 1));
        } else {
            count(OBJECT, SCALAR_JSON);
        }
    }

    /** A string outside Latin-1 takes two bytes for each character on the heap, and up to three in UTF-8. */
    private void addString(String text) {
        long length = text.length();
        if (isLatin1(text)) {
            count(OBJECT + ofArray(length), length + 3);
        } else {
            count(ofString(text), 3 * length + 3);
        }
    }

    private static boolean isLatin1(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) > 0xFF) {
                return false;
            }
        }
        return true;
    }

    private void addNumber(Number number) {
        if (number instanceof BigDecimal decimal) {
            count(BIG_NUMBER + (long) decimal.precision(), decimal.precision() + 2L);
        } else if (number instanceof BigInteger integer) {
            count(BIG_NUMBER + integer.bitLength() / 8L, integer.bitLength() / 3L);
        } else {
            count(OBJECT, SCALAR_JSON);
        }
    }

    private void addStruct(Struct struct, int depth) {
        count(OBJECT + ARRAY, 2);
        for (Field field : struct.schema().fields()) {
            count(REFERENCE, field.name().length() + 3L);
            addValue(struct.get(field), depth);
        }
    }

    private void addEntry(Object key, Object value, int depth) {
        if (key instanceof String name && isShared(name)) {
            count(0, name.length() + 3L);
        } else {
            addValue(key, depth);
        }
        addValue(value, depth);
    }

    /** Returns whether this very string was seen recently, and otherwise remembers it. */
    @SuppressWarnings("ReferenceEquality") // An equal string that is another object takes further memory.
    private boolean isShared(String name) {
        int slot = name.hashCode() & (REMEMBERED_NAMES - 1);
        boolean shared = names[slot] == name;
        if (!shared && name.length() <= MAX_CACHED_NAME_LENGTH) {
            names[slot] = name;
        }
        return shared;
    }

    private void addSchema(Schema schema) {
        Integer parts = schemaParts.get(schema);
        if (parts == null) {
            if (schemaParts.size() == REMEMBERED_SCHEMAS) {
                schemaParts.clear();
            }
            parts = countParts(schema, Collections.newSetFromMap(new IdentityHashMap<>()), 0);
            schemaParts.put(schema, parts);
            heap += (long) SCHEMA * parts;
        }
        schemaJson += (long) SCHEMA_JSON * parts;
    }

    /** Counts a schema and the schemas in it. A schema may contain itself. */
    private static int countParts(Schema schema, Set<Schema> seen, int depth) {
        if (schema == null || schema.type().isPrimitive() || depth > MAX_DEPTH || !seen.add(schema)) {
            return 1;
        }
        List<Schema> inner = schema.type() == Schema.Type.STRUCT
                ? schema.fields().stream().map(Field::schema).toList()
                : Collections.singletonList(schema.valueSchema());
        int parts = 1;
        for (Schema part : inner) {
            parts += countParts(part, seen, depth + 1);
        }
        return parts;
    }

    /** Adds to both sums. The small numbers that callers add for JSON stand for quotes, brackets and separators. */
    private void count(long heapBytes, long jsonBytes) {
        heap += heapBytes;
        json += jsonBytes;
    }
}
