package io.effectivelyonce.jdbc.config;

import io.effectivelyonce.core.config.OptionRules;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.core.config.Risk;
import io.effectivelyonce.database.DatabaseOptions;
import io.effectivelyonce.jdbc.sql.ParsedSql;
import io.effectivelyonce.sink.selector.ForeignPlaceholders;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds placeholders that were meant for other tools in statements and table names. It rejects those that are evidently
 * mistakes, and warns of those that may be part of a stored template or of the SQL.
 */
final class UnfilledPlaceholders {
    /** Matches a parameter as .NET writes it. MySQL reads it as a user variable, which is null unless it was set. */
    private static final Pattern AT_PARAMETER = Pattern.compile("[(,=]\\s*@(\\w+)");

    private static final Pattern SETS_VARIABLE = Pattern.compile("(?i):=|\\binto\\s+@|\\bcall\\b");

    /** Matches a placeholder of MyBatis, with which MySQL begins a comment that hides the rest of the line. */
    private static final Pattern HIDDEN_PLACEHOLDER = Pattern.compile("\\s*#\\{ *([\\w.]+)");

    private UnfilledPlaceholders() {}

    static void check(OptionValues values, OptionRules rules) {
        String format = TableModeOptions.TABLE_NAME_FORMAT;
        if (ForeignPlaceholders.TEXT.occurIn(values.text(format))) {
            rules.reportRisk(
                    format,
                    Risk.LITERAL_PLACEHOLDERS,
                    format + " has another tool's placeholder, which is plain text here; write ${topic} or"
                            + " ${topic.table}");
        }
        // On PostgreSQL, @ is an operator.
        boolean hasUserVariables = !values.text(DatabaseOptions.URL).contains(":postgresql:");
        for (String key : statementKeys(values)) {
            if (rules.areValid(key)) {
                ParsedSql sql = parse(key, values);
                ForeignPlaceholders.SQL.check(key, withoutComments(sql), rules);
                hiddenPlaceholder(key, sql)
                        .or(() -> unsetVariable(key, sql, values).filter(message -> hasUserVariables))
                        .ifPresent(message -> rules.reportRisk(key, Risk.LITERAL_PLACEHOLDERS, message));
            }
        }
    }

    /** Returns the warnings for a valid configuration. */
    static List<String> warnings(OptionValues values) {
        List<String> warnings = new ArrayList<>();
        if (!Risk.LITERAL_PLACEHOLDERS.isAcceptedIn(values.configured())) {
            for (String key : statementKeys(values)) {
                ParsedSql sql = parse(key, values);
                unsetVariable(key, sql, values)
                        .or(() -> ForeignPlaceholders.SQL.warning(key, withoutComments(sql)))
                        .ifPresent(warnings::add);
            }
        }
        return warnings;
    }

    private static Optional<String> hiddenPlaceholder(String key, ParsedSql sql) {
        return sql.tokens().stream()
                .map(token -> HIDDEN_PLACEHOLDER.matcher(token.gap()))
                .filter(Matcher::lookingAt)
                .findFirst()
                .map(found -> notAParameter(key, "#{" + found.group(1) + "}", found.group(1)));
    }

    private static Optional<String> unsetVariable(String key, ParsedSql sql, OptionValues values) {
        Matcher variable = AT_PARAMETER.matcher(withoutComments(sql).replaceAll("'[^']*'|\"[^\"]*\"", "''"));
        return variable.find() && !maySetVariables(values)
                ? Optional.of(notAParameter(key, "@" + variable.group(1), variable.group(1)))
                : Optional.empty();
    }

    /** A statement can set a variable, and so can the driver when it connects. */
    private static boolean maySetVariables(OptionValues values) {
        return values.text(DatabaseOptions.URL).matches(".*(sessionVariables|initSql).*")
                || values.isSet(DatabaseOptions.PREFIX + "sessionVariables")
                || values.isSet(DatabaseOptions.PREFIX + "initSql")
                || statementKeys(values).stream()
                        .anyMatch(key -> SETS_VARIABLE.matcher(values.text(key)).find());
    }

    private static String notAParameter(String key, String found, String name) {
        return key + " has " + found + ", which is not a parameter here; for a value from the record, write :"
                + (name.matches("(key|value|header)\\..+") ? name : "value." + name);
    }

    private static List<String> statementKeys(OptionValues values) {
        return StatementOptions.names(values.configured()).stream()
                .map(StatementOptions::sqlOf)
                .toList();
    }

    private static ParsedSql parse(String key, OptionValues values) {
        return ParsedSql.parse(values.text(key), StatementOptions.syntax(values.configured()));
    }

    private static String withoutComments(ParsedSql sql) {
        return sql.tokens().stream()
                .map(token -> (token.gap().isEmpty() ? "" : " ") + token.source())
                .collect(Collectors.joining());
    }
}
