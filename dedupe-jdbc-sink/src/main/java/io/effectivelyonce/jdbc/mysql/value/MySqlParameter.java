package io.effectivelyonce.jdbc.mysql.value;

import io.effectivelyonce.core.data.ConnectValues;
import io.effectivelyonce.core.data.LogicalType;
import io.effectivelyonce.jdbc.encoding.NamedValueEncoder;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.selector.SelectedValue;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.kafka.connect.data.Struct;

/**
 * Describes how a statement uses one parameter, and converts record values accordingly: {@link #bind} has one case for
 * each use. The server would otherwise convert them silently, such as by rounding. {@code ParameterTypeResolver}
 * derives the description from the statement, using the methods that return a modified copy.
 *
 * <p>For example, the parameter in {@code SET n = if(c, :n, 0)} has the type of the column n and the use
 * {@code BRANCH}.
 *
 * @param type the type that the value is stored as, compared with or converted to; {@code MySqlType.UNKNOWN} converts
 *     nothing
 * @param nullIfLiteral the literal in {@code NULLIF(:name, literal)}, as it is written; empty if there is none. A value
 *     that equals it becomes null, and so needn't fit the type.
 * @param midnight how the parameter interprets a timestamp at midnight with an offset
 */
public record MySqlParameter(MySqlType type, Use use, String nullIfLiteral, LocalMidnight midnight) {
    /** Nothing is known about the parameter's use, so the value is sent in the type that it has in the record. */
    public static final MySqlParameter UNKNOWN = new MySqlParameter(MySqlType.UNKNOWN, Use.DIRECT);

    public static final MySqlParameter TOWARDS_INTEGER = new MySqlParameter(MySqlType.UNKNOWN, Use.TOWARDS_INTEGER);

    public static final MySqlParameter AS_DOUBLE = new MySqlParameter(MySqlType.UNKNOWN, Use.AS_DOUBLE);

    private static final MySqlType DATETIME = MySqlType.of("datetime(6)");

    /**
     * No numeric or time column accepts this text, so the server rejects the record if it takes the branch that uses
     * the value.
     */
    private static final String UNFIT_TEXT = "a value that does not fit its column";

    /** Says how the parameter's value reaches its column, comparison or function. */
    public enum Use {
        /** The value is stored in a column, or compared with a column. */
        DIRECT,
        /**
         * The value goes through a function, a routine or a cast, which may turn text into bytes or bytes into text.
         */
        INDIRECT,
        /** The value goes through a branch of IF or CASE, which the server may not take. */
        BRANCH,
        /**
         * The value is read as a date or time. The sink converts strings in ISO 8601, rejects ambiguous dates, and
         * leaves all other values to the server.
         */
        TIME,
        /** The value becomes a member of a JSON object or an element of a JSON array. */
        JSON_VALUE,
        /**
         * The value goes into JSON through another function, whose result the server treats as a number or a string.
         */
        TOWARDS_JSON,
        /**
         * The value is tested for equality with an expression that is not a column. The type is that of the expression,
         * if the server has reported it.
         */
        EQUALS,
        /**
         * The value is compared by {@code <} or {@code >} with an expression that may be a string. If the value is a
         * number, the server turns both into doubles.
         */
        AS_DOUBLE,
        /** The value may be rounded to an integer by an expression that the sink can't analyse. */
        TOWARDS_INTEGER
    }

    /**
     * JSON text that the statement must parse in the parameter's place. As a plain literal, a boolean would become a
     * number and a document would become a string.
     */
    public record Json(String text) {
        @Override
        public String toString() {
            return text;
        }
    }

    /** Says what a string such as 2026-03-04T00:00:00+01:00 means. A date column stores its written day. */
    public enum LocalMidnight {
        /** The text is converted to UTC, like any other time. */
        IS_AN_INSTANT,
        /** The parameter is compared with a date, and must find the row that the same text has inserted. */
        IS_ITS_DAY,
        /** The parameter is compared with a date by {@code <} or {@code >}. The text fails the task. */
        IS_AMBIGUOUS
    }

    /**
     * Stands for a null or an unfit value where the server must see an exact number. In arithmetic, a bare NULL or a
     * string is a double. That would make a double of a whole IF, and so round its other branch.
     */
    public enum AsInteger {
        /**
         * {@link MySqlParameter#bind} returns a plain null, which {@code MySqlStatement} replaces by this inside an
         * expression if the type is longer than a double.
         */
        NULL("NULL"),
        UNFIT("'" + UNFIT_TEXT + "'");

        private final String literal;

        AsInteger(String literal) {
            this.literal = literal;
        }

        public String sql() {
            return "cast(" + literal + " as signed)";
        }

        /** Returns the value that a preview shows. */
        public String shown() {
            return this == NULL ? null : UNFIT_TEXT;
        }
    }

    public MySqlParameter(MySqlType type, Use use) {
        this(type, use, "", LocalMidnight.IS_AN_INSTANT);
    }

    /**
     * Returns the description for an argument of a function that may return that argument as its result. The type
     * stays. The uses {@code DIRECT} and {@code INDIRECT} are replaced by the given way, and a JSON value becomes
     * {@code TOWARDS_JSON}.
     */
    public MySqlParameter through(Use way) {
        return new MySqlParameter(
                type,
                switch (use) {
                    case DIRECT, INDIRECT -> way;
                    case BRANCH, TIME, EQUALS, AS_DOUBLE, TOWARDS_INTEGER -> use;
                    case JSON_VALUE, TOWARDS_JSON -> Use.TOWARDS_JSON;
                },
                nullIfLiteral,
                midnight);
    }

    public MySqlParameter withType(MySqlType other) {
        return new MySqlParameter(other, use, nullIfLiteral, midnight);
    }

    public MySqlParameter withNullIfLiteral(String literal) {
        return new MySqlParameter(type, use, literal, midnight);
    }

    /** Returns the description for the first argument of a NULLIF whose second is a string, but no literal. */
    public MySqlParameter withNullIfText() {
        // The literal '' stands in for that text, so that a number is sent as its digits.
        return withNullIfLiteral("''");
    }

    public MySqlParameter withMidnight(LocalMidnight meaning) {
        return new MySqlParameter(type, use, nullIfLiteral, meaning);
    }

    /** Returns whether the type has exact numbers that a double would round. */
    public boolean isLongerThanDouble() {
        return type.family() == MySqlType.Family.DECIMAL || type.name().equals("bigint");
    }

    /**
     * Returns whether a type is missing, and so should be looked for elsewhere. A value that goes into JSON needs none.
     */
    public boolean isUnknown() {
        return type.name().isEmpty() && use != Use.JSON_VALUE && use != Use.TOWARDS_JSON;
    }

    /** Returns this description, unless it says nothing at all, or needs a type while the other doesn't. */
    public MySqlParameter orBetterKnown(MySqlParameter other) {
        return equals(UNKNOWN) || (isUnknown() && !other.isUnknown()) ? other : this;
    }

    /**
     * Returns the description for the operands of an expression of unknown form. Only the danger of rounding to an
     * integer carries over.
     */
    public MySqlParameter throughUnknownForm() {
        return becomesInteger() ? TOWARDS_INTEGER : UNKNOWN;
    }

    public boolean becomesInteger() {
        return type.family() == MySqlType.Family.INTEGER || use == Use.TOWARDS_INTEGER;
    }

    /**
     * Returns whether {@link #bind} neither converts nor checks values: there is no type, and the use has no rule that
     * works without one.
     */
    public boolean isSentUnchecked() {
        return type.name().isEmpty() && (use == Use.DIRECT || use == Use.INDIRECT || use == Use.BRANCH);
    }

    /**
     * Converts the record's timestamp, which Connect provides in milliseconds, to a temporal value or a number, as this
     * parameter needs it.
     */
    public SelectedValue timestamp(SelectedValue millis) {
        return MySqlValues.timestamp(millis, use == Use.DIRECT || type.isNumber() ? type : MySqlType.UNKNOWN);
    }

    /**
     * Converts a record's value to the object from which its SQL literal is written, or to {@link Json} or
     * {@link AsInteger}.
     *
     * @param name supplies the parameter's name for errors and warnings
     * @throws RecordException if the server would change the value
     */
    public Object bind(SelectedValue given, NamedValueEncoder encoder, Supplier<String> name) {
        SelectedValue selected = midnight == LocalMidnight.IS_AN_INSTANT ? given : withLocalMidnightAsDay(given, name);
        if (use != Use.DIRECT && !selected.hasValue()) {
            return null;
        }
        SelectedValue value = use == Use.DIRECT ? selected : type.unwrapped(selected);
        return switch (use) {
            case DIRECT -> MySqlValues.of(value, type, encoder, name);
            case INDIRECT -> forFunction(value, encoder, name);
            case BRANCH -> forBranch(value, encoder, name);
            case TIME -> asTextIfNullIfComparesText(MySqlValues.of(value, timeTypeOf(value), encoder, name));
            case JSON_VALUE ->
                value.value() instanceof Boolean || isDocument(value)
                        ? new Json(encoder.of(value, MySqlType.JSON_ARGUMENT, name))
                        : forFunction(value, encoder, name);
            case TOWARDS_JSON -> {
                rejectBoolean(value, name);
                yield forFunction(value, encoder, name);
            }
            case EQUALS -> byRule(bound -> UntypedValues.comparedWith(type, bound), value, encoder, name);
            case AS_DOUBLE -> byRule(UntypedValues::exactAsDouble, value, encoder, name);
            case TOWARDS_INTEGER -> byRule(UntypedValues::whole, value, encoder, name);
        };
    }

    /** Converts the value to the type, unless NULLIF discards it or a function on its way may convert it. */
    private Object forFunction(SelectedValue value, NamedValueEncoder encoder, Supplier<String> name) {
        boolean staysAsItIs = becomesNull(value.value()) || isLeftToFunction(value);
        return asTextIfNullIfComparesText(MySqlValues.of(value, staysAsItIs ? MySqlType.UNKNOWN : type, encoder, name));
    }

    /** A function may convert between text, bytes and times, as UNHEX and DATE_FORMAT do. */
    private boolean isLeftToFunction(SelectedValue value) {
        return switch (type.family()) {
            case BYTES, GEOMETRY -> !MySqlBytesEncoder.isUuidFor(type, value.value());
            case TEXT, OTHER ->
                ConnectValues.isBytes(value.value())
                        || LogicalType.of(value.schema()).isTemporal();
            default -> false;
        };
    }

    private Object forBranch(SelectedValue value, NamedValueEncoder encoder, Supplier<String> name) {
        try {
            return forFunction(value, encoder, name);
        } catch (RecordException e) {
            if (type.isNumber() || type.isTime()) {
                // The server may take the other branch, so it decides whether the record fails.
                return isLongerThanDouble() ? AsInteger.UNFIT : UNFIT_TEXT;
            }
            throw e;
        }
    }

    private static void rejectBoolean(SelectedValue value, Supplier<String> name) {
        if (value.value() instanceof Boolean) {
            throw new RecordException("a boolean would become 1 or 0 on its way into JSON; pass it to the JSON function"
                            + " directly, or as in json_extract(coalesce(cast(:name as char), 'false'), '$')")
                    .withContext(name.get());
        }
    }

    /** Lets the rule convert or reject the value as the record has it. A boolean is exempt. */
    private Object byRule(
            UnaryOperator<Object> rule, SelectedValue value, NamedValueEncoder encoder, Supplier<String> name) {
        Object asInRecord = MySqlValues.of(value, MySqlType.UNKNOWN, encoder, name);
        try {
            return asTextIfNullIfComparesText(value.value() instanceof Boolean ? asInRecord : rule.apply(asInRecord));
        } catch (RecordException e) {
            throw e.withContext(name.get());
        }
    }

    /**
     * Replaces a midnight with an offset by its day for {@code IS_ITS_DAY}, and rejects it for {@code IS_AMBIGUOUS}.
     */
    private SelectedValue withLocalMidnightAsDay(SelectedValue given, Supplier<String> name) {
        Optional<String> day =
                MySqlTimeEncoder.dayOfLocalMidnight(MySqlValues.unwrapped(given).value());
        if (day.isPresent() && midnight == LocalMidnight.IS_ITS_DAY) {
            return SelectedValue.ofText(day.get());
        }
        if (day.isPresent()) {
            throw new RecordException(
                            RecordException.Reaction.FAIL,
                            "a midnight with an offset would be compared with a date as its time in UTC, which can be on"
                                    + " the day before. Write cast(:name as date) for its written day, or cast(:name as"
                                    + " datetime(6)) only if you want that time")
                    .withContext(name.get());
        }
        return given;
    }

    /**
     * Sends a number as a string if NULLIF compares it with a string, because the number 0 would equal any non-numeric
     * string.
     */
    private Object asTextIfNullIfComparesText(Object bound) {
        boolean comparesWithText = nullIfLiteral.startsWith("'");
        return comparesWithText && bound instanceof Number number ? plain(number) : bound;
    }

    private static boolean isDocument(SelectedValue value) {
        return value.value() instanceof Map
                || value.value() instanceof List
                || (value.value() instanceof Struct && LogicalType.of(value.schema()) == LogicalType.NONE);
    }

    private static String plain(Number number) {
        return number instanceof BigDecimal decimal ? decimal.toPlainString() : number.toString();
    }

    private boolean becomesNull(Object value) {
        return !nullIfLiteral.isEmpty()
                && nullIfLiteral.equals(value instanceof String ? "'" + value + "'" : value.toString());
    }

    /**
     * Returns the type for a string that is read as a date or time. A whole timestamp keeps its date even if the type
     * is TIME, and a time of day is converted only for that type. An ambiguous date gets a type so that it is rejected.
     * Any other value is left to the server.
     */
    private MySqlType timeTypeOf(SelectedValue value) {
        if (becomesNull(value.value()) || !(value.value() instanceof String text)) {
            return MySqlType.UNKNOWN;
        }
        if (MySqlTimeEncoder.isTimestamp(text) || MySqlTimeEncoder.isAmbiguousDate(text)) {
            return type.family() == MySqlType.Family.TIME ? DATETIME : type;
        }
        return type.family() == MySqlType.Family.TIME && MySqlTimeEncoder.isTimeOfDay(text) ? type : MySqlType.UNKNOWN;
    }
}
