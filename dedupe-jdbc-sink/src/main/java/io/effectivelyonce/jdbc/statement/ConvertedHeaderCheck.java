package io.effectivelyonce.jdbc.statement;

import io.effectivelyonce.core.data.ConnectValues;
import io.effectivelyonce.jdbc.sql.NamedParameter;
import io.effectivelyonce.sink.selector.SelectorRoot;
import java.util.Date;
import java.util.function.Predicate;

/**
 * Warns of a header that Connect's default header converter may have changed. That converter rounds 1234567.89 to a
 * float, reads a date in the worker's time zone, and turns 01067 into a number. Most values survive, so none is
 * rejected.
 */
public final class ConvertedHeaderCheck {
    private ConvertedHeaderCheck() {}

    /** Returns the check for a parameter of a text type, which any conversion of the header can change. */
    public static ArgumentCheck forText(StatementParameter parameter) {
        return of(parameter, value -> value != null && !(value instanceof String) && !ConnectValues.isBytes(value));
    }

    public static ArgumentCheck forOtherType(StatementParameter parameter) {
        return of(parameter, value -> value instanceof Float || value instanceof Double || value instanceof Date);
    }

    private static ArgumentCheck of(StatementParameter parameter, Predicate<Object> mayHaveChanged) {
        if (!(parameter.source() instanceof NamedParameter.FromRecord field)
                || field.selector().root() != SelectorRoot.HEADER) {
            return ArgumentCheck.NONE;
        }
        return argument -> {
            if (mayHaveChanged.test(argument.value())) {
                parameter.warn("the header converter has converted the header, which can round a number, drop leading"
                        + " zeros or shift a time. Set header.converter=org.apache.kafka.connect.storage.StringConverter"
                        + " on the connector. If statements find rows by this header, first stop the sink and correct"
                        + " the stored values, or the statements miss those rows.");
            }
        };
    }
}
