package io.effectivelyonce.elasticsearch.document;

import io.effectivelyonce.core.data.ConnectValues;
import io.effectivelyonce.core.data.Decimals;
import io.effectivelyonce.core.data.LogicalType;
import java.math.BigDecimal;
import java.util.Date;
import java.util.Optional;
import org.apache.kafka.connect.data.Struct;

/**
 * Converts primary key values other than strings and integers to text. Values that are equal in the database produce
 * the same string, so a row keeps its document ID when the scale of the column changes.
 */
final class PrimaryKeyText {

    /** No ID has more digits. A decimal such as 1E+999999999 would need a gigabyte. */
    private static final int MAX_DIGITS = 512;

    private PrimaryKeyText() {}

    /** Empty for values of other types. */
    static Optional<String> of(Object value) {

        if (value instanceof Date date) {
            // a number, like Debezium's own types for times
            return Optional.of(Long.toString(date.toInstant().toEpochMilli()));
        }
        return value instanceof Boolean
                ? Optional.of(value.toString())
                : ConnectValues.decimal(value).flatMap(PrimaryKeyText::plain);
    }

    /** Whether a struct is a single number and not an object with fields. */
    static boolean isDecimal(Object value) {
        return value instanceof Struct struct && LogicalType.of(struct.schema()) == LogicalType.DECIMAL;
    }

    private static Optional<String> plain(BigDecimal decimal) {
        if (Decimals.wholeDigits(decimal) > MAX_DIGITS) {
            return Optional.empty();
        }
        BigDecimal shortest = Decimals.withoutTrailingZeros(decimal);
        return Math.abs((long) shortest.scale()) > MAX_DIGITS
                ? Optional.empty()
                : Optional.of(shortest.toPlainString());
    }
}
