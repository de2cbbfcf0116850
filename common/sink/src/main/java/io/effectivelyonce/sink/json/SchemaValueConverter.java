package io.effectivelyonce.sink.json;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.errors.DataException;

/**
 * Converts JSON values to the types of their schema. A value that doesn't fit is rejected, whereas Connect's
 * JsonConverter would turn it into 0, false or another number.
 */
final class SchemaValueConverter {
    /** JSON has no numbers for NaN and infinity, so producers write them as text. */
    private static final Set<String> NOT_FINITE = Set.of("NaN", "Infinity", "-Infinity");

    private SchemaValueConverter() {}

    /**
     * Converts a JSON value to the Java type that Connect uses for its schema.
     *
     * @param json maps, lists and plain values, with exact numbers, or the result of {@link PayloadReader}
     * @param name the name of its field, for messages
     */
    static Object of(Schema schema, Object json, String name) {
        if (json == null) {
            if (!schema.isOptional() && schema.defaultValue() == null) {
                throw new DataException(
                        "'" + name + "' is missing or null, but its schema requires it; correct it in the producer");
            }
            return schema.isOptional() ? null : schema.defaultValue();
        }
        try {
            return typed(schema, json, name);
        } catch (ClassCastException
                | ArithmeticException
                | IllegalArgumentException
                        e) { // The messages of these exceptions may quote the value, so they are left out.
            throw new DataException("'" + name + "' doesn't fit the type "
                    + schema.type().getName() + " of its schema; correct it in the producer");
        }
    }

    private static Object typed(Schema schema, Object json, String name) {
        return switch (schema.type()) {
            case BOOLEAN -> (Boolean) json;
            case STRING -> (String) json;
            case INT8 -> exact(json).byteValueExact();
            case INT16 -> exact(json).shortValueExact();
            case INT32 -> int32(schema, exact(json).intValueExact());
            case INT64 -> int64(schema, exact(json).longValueExact());
            case FLOAT32 -> isNotFinite(json) ? Float.parseFloat((String) json) : finite(((Number) json).floatValue());
            case FLOAT64 ->
                isNotFinite(json) ? Double.parseDouble((String) json) : finite(((Number) json).doubleValue());
            case BYTES -> bytes(schema, json);
            case ARRAY -> array(schema, (List<?>) json, name);
            case MAP -> map(schema, json, name);
            case STRUCT ->
                struct(schema, json instanceof Object[] members ? members : members(schema, (Map<?, ?>) json));
        };
    }

    private static BigDecimal exact(Object number) {
        if (number instanceof Long whole) {
            return BigDecimal.valueOf(whole);
        }
        if (number instanceof BigInteger whole) {
            return new BigDecimal(whole);
        }
        return number instanceof Double negativeZero ? BigDecimal.valueOf(negativeZero) : (BigDecimal) number;
    }

    private static boolean isNotFinite(Object json) {
        return json instanceof String text && NOT_FINITE.contains(text);
    }

    private static <N extends Number> N finite(N number) {
        if (Double.isInfinite(number.doubleValue())) {
            throw new ArithmeticException();
        }
        return number;
    }

    private static Object int32(Schema schema, int number) {
        if (Date.LOGICAL_NAME.equals(schema.name())) {
            return Date.toLogical(schema, number);
        }
        return Time.LOGICAL_NAME.equals(schema.name()) ? Time.toLogical(schema, number) : number;
    }

    private static Object int64(Schema schema, long number) {
        return Timestamp.LOGICAL_NAME.equals(schema.name()) ? Timestamp.toLogical(schema, number) : number;
    }

    /** A decimal is a number if the producer has {@code decimal.format=numeric}. */
    private static Object bytes(Schema schema, Object json) {
        boolean decimal = Decimal.LOGICAL_NAME.equals(schema.name());
        if (decimal && json instanceof Number) {
            return exact(json);
        }
        if (decimal && schema.parameters() == null) {
            throw new IllegalArgumentException("no scale");
        }
        byte[] bytes = Base64.getDecoder().decode((String) json);
        return decimal ? Decimal.toLogical(schema, bytes) : bytes;
    }

    private static List<Object> array(Schema schema, List<?> json, String name) {
        List<Object> array = new ArrayList<>(json.size());
        json.forEach(element -> array.add(of(schema.valueSchema(), element, name)));
        return array;
    }

    /** A map whose keys aren't text is a list of pairs. */
    private static Map<Object, Object> map(Schema schema, Object json, String name) {
        Map<Object, Object> map = new LinkedHashMap<>();
        if (schema.keySchema().type() == Schema.Type.STRING) {
            ((Map<?, ?>) json).forEach((key, value) -> map.put(key, of(schema.valueSchema(), value, name)));
            return map;
        }
        for (Object entry : (List<?>) json) {
            if (!(entry instanceof List<?> pair) || pair.size() != 2) {
                throw new IllegalArgumentException("no pair");
            }
            map.put(of(schema.keySchema(), pair.get(0), name), of(schema.valueSchema(), pair.get(1), name));
        }
        return map;
    }

    private static Object[] members(Schema schema, Map<?, ?> json) {
        Object[] members = new Object[schema.fields().size()];
        for (Field field : schema.fields()) {
            members[field.index()] = json.get(field.name());
        }
        return members;
    }

    private static Struct struct(Schema schema, Object[] members) {
        Struct struct = new Struct(schema);
        for (Field field : schema.fields()) {
            put(struct, field, of(field.schema(), members[field.index()], field.name()));
        }
        return struct;
    }

    /** For a field with a name, Connect builds a part of its error message even if the value is valid. */
    private static void put(Struct struct, Field field, Object value) {
        try {
            struct.put(new Field(null, field.index(), field.schema()), value);
        } catch (DataException withoutName) {
            // This fails too, and reports the field.
            struct.put(field, value);
        }
    }
}
