package io.effectivelyonce.jdbc.mysql.statement;

import io.effectivelyonce.jdbc.mysql.value.MySqlParameter;
import io.effectivelyonce.jdbc.mysql.value.MySqlParameter.Use;
import io.effectivelyonce.jdbc.mysql.value.MySqlType;
import io.effectivelyonce.sql.Expression;
import io.effectivelyonce.sql.Token;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Knows the argument and result types of those built-in functions for which the server would otherwise convert a value
 * silently. A {@link MySqlParameter} pairs the type that an argument needs with the way in which its value is used.
 * Function names are in lower case, and arguments are counted from 0.
 */
final class BuiltInFunctionTypes {
    static final MySqlType DECIMAL = MySqlType.of("decimal");
    static final MySqlType DATE = MySqlType.of("date");
    static final MySqlType DATETIME = MySqlType.of("datetime(6)");
    static final MySqlType TEXT = MySqlType.of("longtext");
    static final MySqlParameter TIME = new MySqlParameter(DATETIME, Use.TIME);

    private static final MySqlParameter NUMBER = new MySqlParameter(DECIMAL, Use.INDIRECT);
    static final MySqlParameter STRING = new MySqlParameter(TEXT, Use.INDIRECT);
    private static final MySqlParameter DOCUMENT = new MySqlParameter(MySqlType.JSON_ARGUMENT, Use.INDIRECT);
    private static final MySqlParameter JSON_VALUE = new MySqlParameter(MySqlType.UNKNOWN, Use.JSON_VALUE);

    private static final Set<String> RETURN_DATE = names("curdate current_date date last_day utc_date");
    private static final Set<String> RETURN_TIME = names("""
            adddate addtime convert_tz current_timestamp date_add date_sub from_unixtime localtimestamp now str_to_date subdate subtime
            sysdate timestamp timestampadd utc_timestamp""");
    private static final Set<String> TAKE_TIME = names("""
            adddate addtime convert_tz date date_add date_format date_sub datediff day dayname dayofmonth dayofweek dayofyear extract hour
            last_day microsecond minute month monthname quarter second subdate subtime time time_format time_to_sec timediff timestamp
            timestampadd timestampdiff to_days to_seconds unix_timestamp week weekday weekofyear year yearweek""");

    private static final Set<String> TAKE_AND_RETURN_TEXT = names("""
            concat concat_ws lcase left lower lpad ltrim repeat replace reverse right rpad rtrim substr substring substring_index trim ucase
            upper""");

    /** These arguments, written as function:index, must be whole numbers. The server would round a fraction. */
    private static final Set<String> COUNTS = names("""
            adddate:1 elt:0 left:1 lpad:1 repeat:1 right:1 rpad:1 subdate:1 substr:1 substr:2 substring:1 substring:2 substring_index:2""");

    private static final Set<String> TAKE_NUMBERS = names("ceil ceiling floor mod round sum truncate");
    private static final Set<String> TAKE_ONLY_DOCUMENTS =
            names("json_contains json_merge json_merge_patch json_merge_preserve json_overlaps");

    /** These functions take a JSON document, and then paths and values in turn. */
    private static final Set<String> CHANGE_JSON =
            names("json_array_append json_array_insert json_insert json_replace json_set");

    private BuiltInFunctionTypes() {}

    private static Set<String> names(String all) {
        return Set.of(all.split("\\s+"));
    }

    /**
     * Returns the type that a function needs for its argument at this index, or nothing if the function isn't known.
     */
    static Optional<MySqlParameter> argument(String function, int index) {
        if (COUNTS.contains(function + ":" + index)) {
            return Optional.of(OperandTypes.COUNT);
        }
        if (TAKE_TIME.contains(function)) {
            return Optional.of(TIME);
        }
        if (TAKE_AND_RETURN_TEXT.contains(function)) {
            return Optional.of(STRING);
        }
        if (TAKE_NUMBERS.contains(function)) {
            return Optional.of(NUMBER);
        }
        return function.startsWith("json_") ? Optional.of(ofJson(function, index)) : Optional.empty();
    }

    private static MySqlParameter ofJson(String function, int index) {
        return switch (function) {
            case "json_array", "json_arrayagg" -> JSON_VALUE;
            case "json_object", "json_objectagg" -> index % 2 == 1 ? JSON_VALUE : STRING;
            case "json_quote", "json_unquote", "json_valid" -> STRING;
            default -> {
                if (index == 0 || TAKE_ONLY_DOCUMENTS.contains(function)) {
                    yield DOCUMENT;
                }
                yield CHANGE_JSON.contains(function) && index % 2 == 0 ? JSON_VALUE : STRING;
            }
        };
    }

    /** Returns a type from the family of the function's result, or nothing if that family isn't known. */
    static Optional<MySqlType> result(String function) {
        if (RETURN_DATE.contains(function)) {
            return Optional.of(DATE);
        }
        if (RETURN_TIME.contains(function)) {
            return Optional.of(DATETIME);
        }
        return returnsText(function) ? Optional.of(TEXT) : Optional.empty();
    }

    static boolean returnsText(String function) {
        return TAKE_AND_RETURN_TEXT.contains(function) || function.equals("json_unquote");
    }

    /**
     * Returns the type for the amount of an INTERVAL. Only seconds may have a fraction, and a compound unit such as
     * HOUR_MINUTE takes a string.
     */
    static MySqlParameter amountOf(Expression unit) {
        if (unit.has(0, "MICROSECOND", "MINUTE", "HOUR", "DAY", "WEEK", "MONTH", "QUARTER", "YEAR")) {
            return OperandTypes.COUNT;
        }
        return unit.has(0, "SECOND") ? NUMBER : MySqlParameter.UNKNOWN;
    }

    /**
     * Returns the type for the operand of a CAST.
     *
     * @param target the tokens after AS
     */
    static MySqlParameter cast(Expression target) {
        String declared = target.tokens().stream().map(Token::source).collect(Collectors.joining());
        return switch (target.isEmpty() ? "" : target.tokens().get(0).name()) {
            case "signed", "integer", "int" -> new MySqlParameter(MySqlType.of("bigint"), Use.INDIRECT);
            case "unsigned" -> new MySqlParameter(MySqlType.of("bigint unsigned"), Use.INDIRECT);
            case "decimal" ->
                new MySqlParameter(MySqlType.of(target.size() == 1 ? "decimal(10,0)" : declared), Use.INDIRECT);
            case "char", "nchar", "varchar" -> STRING;
            case "json" -> DOCUMENT;
            case "datetime" -> TIME;
            case "date", "time" -> new MySqlParameter(MySqlType.of(declared), Use.TIME);
            default -> MySqlParameter.UNKNOWN;
        };
    }
}
