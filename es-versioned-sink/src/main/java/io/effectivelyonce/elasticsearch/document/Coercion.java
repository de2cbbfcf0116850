package io.effectivelyonce.elasticsearch.document;

import io.effectivelyonce.core.data.ConnectValues;
import io.effectivelyonce.core.data.Decimals;
import io.effectivelyonce.elasticsearch.index.MappedField;
import java.math.BigDecimal;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.apache.kafka.connect.data.Schema;

/**
 * Finds values that the server accepts and indexes as something else: 10.75 as 10 in a field of whole numbers, or the
 * text 01067 as 1067. The document keeps the value, but searches, sorting and aggregations use the other one.
 */
final class Coercion {
    private static final Set<String> WHOLE = Set.of("byte", "short", "integer", "long", "unsigned_long");
    private static final Set<String> FRACTIONAL = Set.of("half_float", "float", "double", "scaled_float");

    /** Text that a field of numbers takes at its word. */
    private static final Pattern PLAIN_NUMBER = Pattern.compile("-?(0|[1-9]\\d{0,99})(\\.\\d{1,99})?");

    private Coercion() {}

    static boolean isNumber(MappedField field) {
        return WHOLE.contains(field.type()) || FRACTIONAL.contains(field.type());
    }

    /** The test for values of this schema that the field changes; empty if it changes none. */
    static Optional<Predicate<Object>> of(Schema schema, MappedField field) {
        boolean fits = switch (schema.type()) {
            case INT8, INT16, INT32, INT64 -> !field.type().equals("float");
            case FLOAT32 -> !WHOLE.contains(field.type());
            case STRING -> false;
            default -> field.type().equals("double");
        };
        return fits || !isNumber(field) ? Optional.empty() : Optional.of(value -> changes(value, field.type()));
    }

    private static boolean changes(Object value, String type) {
        if (value instanceof String text) {
            return !PLAIN_NUMBER.matcher(text).matches() || rounds(new BigDecimal(text), type);
        }
        if (TextFieldEncodings.isNanOrInfinite(value)) {
            return false;
        }
        Optional<BigDecimal> exact =
                value instanceof Number number ? Optional.of(Decimals.of(number)) : ConnectValues.decimal(value);
        return exact.filter(number -> rounds(number, type)).isPresent();
    }

    private static boolean rounds(BigDecimal number, String type) {
        if (WHOLE.contains(type)) {
            return number.scale() > 0 && Decimals.withoutTrailingZeros(number).scale() > 0;
        }
        float indexed = number.floatValue();
        return type.equals("float")
                && Float.isFinite(indexed)
                && new BigDecimal(Float.toString(indexed)).compareTo(number) != 0;
    }
}
