package io.effectivelyonce.jdbc.mysql.statement;

import io.effectivelyonce.jdbc.mysql.value.MySqlParameter;
import io.effectivelyonce.jdbc.mysql.value.MySqlType;
import io.effectivelyonce.jdbc.sql.ParameterPlace;
import io.effectivelyonce.jdbc.statement.ArgumentCheck;
import io.effectivelyonce.jdbc.statement.ListCheck;
import io.effectivelyonce.jdbc.statement.StatementParameter;
import java.util.regex.Pattern;

/** Chooses the checks for arguments that MySQL would treat differently than if a Java application had sent them. */
final class MySqlArgumentChecks {
    private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/]++={0,2}");
    private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?");
    private static final Pattern FRACTION = Pattern.compile("-?\\d+\\.\\d+");
    private static final Pattern TIME_OUTSIDE_UTC =
            Pattern.compile("\\d{4}-\\d\\d-\\d\\d[T ][\\d:.]+ ?[+-](?![0:]+$)\\d\\d(:?\\d\\d)?");

    private MySqlArgumentChecks() {}

    static ArgumentCheck of(StatementParameter parameter, MySqlParameter binding) {
        MySqlType type = binding.type();
        boolean holdsLists = type.name().matches("json|set")
                || type.equals(OperandTypes.TEXT_OF_JSON)
                || parameter.place().list().startsWith("json_");
        ArgumentCheck check = ListCheck.of(
                parameter,
                holdsLists ? ListCheck.Holds.LISTS : ListCheck.Holds.SINGLE_VALUES,
                adviceForList(parameter.place(), type) + ". If a single JSON string is meant, write json_unquote("
                        + parameter.place().written() + ")");
        ParameterPlace place = parameter.place();
        boolean isUntyped = type.name().isEmpty() && !place.hasCast() && !place.isComparedWithColumn();
        if (isUntyped && (place.isOrdered() || place.equalsParameter())) {
            return check.and(comparedAsTexts(parameter));
        }
        // A string that goes directly into a binary column is rejected when it is encoded.
        boolean storesTextAsBytes =
                type.family() == MySqlType.Family.BYTES && binding.use() != MySqlParameter.Use.DIRECT;
        return storesTextAsBytes ? check.and(base64(parameter)) : check;
    }

    /**
     * The shorter json_contains is no advice, because it finds no date, no null and no number that is sent as a string.
     * After NOT it would match all those rows.
     */
    private static String adviceForList(ParameterPlace place, MySqlType type) {
        String name = place.written();
        String table = "json_table(" + name + ", '$[*]' columns (element TYPE path '$'))";
        String element = type.family() == MySqlType.Family.BYTES ? "unhex(replace(element, '-', ''))" : "element";
        String meaning = type.family() == MySqlType.Family.BYTES
                ? "text as TYPE if the elements are UUIDs"
                : "the column's type and collation as TYPE";
        String query = "(select " + element + " from " + table + " elements)";
        return switch (place.list()) {
            case "in" -> "write in " + query + ", with " + meaning;
            // A null yields no elements, so every row would match.
            case "not in" -> "write not in " + query + " and " + name + " is not null, with " + meaning;
            case "json_array" -> "write json_extract(" + name + ", '$') in place of json_array(" + name + ")";
            default -> "read its elements from " + table;
        };
    }

    /**
     * JSON represents timestamps as strings, and often amounts too, whereas a Java application sends them with their
     * types.
     */
    private static ArgumentCheck comparedAsTexts(StatementParameter parameter) {
        String cast = "cast(" + parameter.place().written() + " as ";
        String otherwise = ", or " + cast + "char) only if you want a string";
        String ofNumber =
                "a number in a string would be compared as a string, so 90 is greater than 100, and 1.0 is not 1.00."
                        + " Write "
                        + cast + "decimal(65, 30))" + otherwise;
        String ofTime = "a timestamp would be compared as a string, regardless of its offset. Write " + cast
                + "datetime(6))" + otherwise;
        // Whole numbers are equal as strings if they are equal as numbers.
        Pattern numbers = parameter.place().isOrdered() ? NUMBER : FRACTION;
        return argument -> {
            if (argument.value() instanceof String text) {
                if (numbers.matcher(text).matches()) {
                    throw parameter.needsEdit(ofNumber);
                } else if (TIME_OUTSIDE_UTC.matcher(text).matches()) {
                    throw parameter.needsEdit(ofTime);
                }
            }
        };
    }

    private static ArgumentCheck base64(StatementParameter parameter) {
        String name = parameter.place().written();
        return argument -> {
            if (argument.value() instanceof String text
                    && text.length() % 4 == 0
                    && BASE64.matcher(text).matches()) {
                throw parameter.needsEdit(
                        "a string that looks like base64 would be used as bytes without being decoded. Write"
                                + " from_base64("
                                + name + ") to decode it, or cast(" + name
                                + " as char) only if you want its characters");
            }
        };
    }
}
