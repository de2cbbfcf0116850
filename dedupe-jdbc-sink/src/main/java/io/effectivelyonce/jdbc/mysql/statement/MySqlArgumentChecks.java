package io.effectivelyonce.jdbc.mysql.statement;

import io.effectivelyonce.jdbc.mysql.value.MySqlParameter;
import io.effectivelyonce.jdbc.mysql.value.MySqlType;
import io.effectivelyonce.jdbc.sql.ParameterPlace;
import io.effectivelyonce.jdbc.statement.ArgumentCheck;
import io.effectivelyonce.jdbc.statement.ConvertedHeaderCheck;
import io.effectivelyonce.jdbc.statement.ListCheck;
import io.effectivelyonce.jdbc.statement.StatementParameter;
import java.util.regex.Pattern;

/** Chooses the checks for values that MySQL would treat otherwise than those of a Java application. */
final class MySqlArgumentChecks {
    private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/]++={0,2}");

    private MySqlArgumentChecks() {}

    static ArgumentCheck of(StatementParameter parameter, MySqlParameter binding) {
        MySqlType type = binding.type();
        ArgumentCheck check = ListCheck.of(
                        parameter,
                        type.name().matches("json|set") ? ListCheck.Holds.LISTS : ListCheck.Holds.SINGLE_VALUES,
                        adviceForList(parameter.place()))
                .and(
                        type.family() == MySqlType.Family.TEXT
                                ? ConvertedHeaderCheck.forText(parameter)
                                : ConvertedHeaderCheck.forOtherType(parameter));
        // A text that goes directly into a binary column is rejected when it is encoded.
        boolean storesTextAsBytes =
                type.family() == MySqlType.Family.BYTES && binding.use() != MySqlParameter.Use.DIRECT;
        return storesTextAsBytes ? check.and(base64(parameter)) : check;
    }

    private static String adviceForList(ParameterPlace place) {
        String name = place.written();
        String contains = "json_contains(" + name + ", json_array(COLUMN)) in place of COLUMN ";
        String limits = ", and note that it heeds case and uses no index";
        return switch (place.list()) {
            case "in" -> "write " + contains + "in (" + name + ")" + limits;
            case "not in" -> "write not " + contains + "not in (" + name + ")" + limits;
            case "json_array" -> "write json_extract(" + name + ", '$') in place of json_array(" + name + ")";
            default -> "read its elements from json_table(" + name + ", '$[*]' columns (element TYPE path '$'))";
        };
    }

    private static ArgumentCheck base64(StatementParameter parameter) {
        String name = parameter.place().written();
        return argument -> {
            if (argument.value() instanceof String text
                    && text.length() % 4 == 0
                    && BASE64.matcher(text).matches()) {
                parameter.warn(
                        "a text that looks like base64 is used as bytes without being decoded. Write from_base64("
                                + name + ") to decode it, or cast(" + name
                                + " as char) only if you want its characters.");
            }
        };
    }
}
