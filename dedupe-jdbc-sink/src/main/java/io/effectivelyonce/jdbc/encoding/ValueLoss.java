package io.effectivelyonce.jdbc.encoding;

import io.effectivelyonce.core.config.Risk;
import io.effectivelyonce.sink.RecordException;
import java.util.Optional;
import java.util.regex.Pattern;

/** A way in which a stored value differs from the record's value. */
public enum ValueLoss {
    /** The value gets the precision and format that the user has declared for the column, as with any client. */
    DECLARED_PRECISION,

    /** A string of digits, such as a postcode, becomes a number, so "007" and "7" become the same value. */
    LEADING_ZEROS,

    /** MySQL's type json turns a whole number of more than 64 bits, such as an ID, into a double. */
    WHOLE_NUMBER_IN_JSON;

    private static final Pattern PADDED = Pattern.compile("-?0\\d+");

    /** Returns what a numeric type loses of a zero-padded string. With a fraction, the string is an amount. */
    public static Optional<ValueLoss> ofPadding(Object value) {
        if (!(value instanceof String text) || !PADDED.matcher(text).lookingAt()) {
            return Optional.empty();
        }
        return Optional.of(PADDED.matcher(text).matches() ? LEADING_ZEROS : DECLARED_PRECISION);
    }

    /** Rejects the record, unless the column's declaration asks for this loss. */
    void rejectIfUndeclared(ColumnType type) {
        if (this == LEADING_ZEROS) {
            throw new RecordException("the database expects " + type.name() + ", in which the string would lose its"
                    + " leading zeros; make the column varchar, or send a number. If the zeros are only padding, "
                    + Risk.ROUNDED_NUMBERS.howToAccept());
        }
        if (this == WHOLE_NUMBER_IN_JSON) {
            throw new RecordException("an integer has more digits than MySQL's json keeps; make the column longtext,"
                    + " or send the number as a string. If it may be rounded, "
                    + Risk.ROUNDED_NUMBERS.howToAccept());
        }
    }
}
