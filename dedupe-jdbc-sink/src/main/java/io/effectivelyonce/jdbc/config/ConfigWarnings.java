package io.effectivelyonce.jdbc.config;

import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.sink.event.EventIdOptions;
import io.effectivelyonce.sink.filter.EventFilter;
import io.effectivelyonce.sink.selector.ForeignPlaceholders;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds likely mistakes in a valid configuration. */
final class ConfigWarnings {
    /** Matches a parameter as .NET writes it. MySQL reads it as a user variable, which is null unless it was set. */
    private static final Pattern AT_PARAMETER = Pattern.compile("[(,=]\\s*@(\\w+)");

    private static final Pattern SETS_VARIABLE = Pattern.compile("(?i):=|\\binto\\s+@|\\bcall\\b");

    private static final Pattern HIDDEN_PLACEHOLDER = Pattern.compile("\\s*#\\{ *([\\w.]+)");

    private ConfigWarnings() {}

    static List<String> of(OptionValues values) {
        JdbcSinkConfig config = JdbcSinkConfig.of(values);
        List<String> warnings = new ArrayList<>();
        aboutDefaultId(values).ifPresent(warnings::add);
        for (StatementConfig statement : config.allStatements()) {
            aboutForeignPlaceholders(statement, config).ifPresent(warnings::add);
        }
        if (ForeignPlaceholders.TEXT.occurIn(values.text(TableModeOptions.TABLE_NAME_FORMAT))) {
            warnings.add(TableModeOptions.TABLE_NAME_FORMAT
                    + " has a placeholder of another tool, which is plain text here; write ${topic} or ${topic.table}");
        }
        warnings.addAll(aboutIgnoredOptions(config, values));
        return warnings;
    }

    /** Warns if a sink without statements takes its ids from the default header. The values may be invalid. */
    static Optional<String> aboutDefaultId(OptionValues values) {
        boolean hasStatements = values.isSet(StatementOptions.STATEMENTS)
                || (!TableModeOptions.isChosen(values)
                        && values.configured().keySet().stream()
                                .anyMatch(key -> key.startsWith(StatementOptions.STATEMENTS + ".")));
        boolean usesDefault =
                !hasStatements && values.is(DedupeOptions.MODE, "table") && !values.isConfigured(EventIdOptions.FROM);
        return usesDefault
                ? Optional.of(EventIdOptions.FROM
                        + " is not set, so a record without the header id is invalid. Set it to header.id if"
                        + " that is right; for topics without ids set " + EventIdOptions.FROM
                        + "=topic,partition,offset, with the further options in"
                        + " docs/guides/migrating.md#from-another-jdbc-sink")
                : Optional.empty();
    }

    private static Optional<String> aboutForeignPlaceholders(StatementConfig statement, JdbcSinkConfig config) {
        String key = StatementOptions.sqlOf(statement.name());
        String sql = statement.sql().tokens().stream()
                .map(token -> withoutComments(token.gap()) + token.source())
                .collect(Collectors.joining());
        Matcher variable = AT_PARAMETER.matcher(sql.replaceAll("'[^']*'", "''"));
        if (variable.find()
                && config.allStatements().stream()
                        .noneMatch(each ->
                                SETS_VARIABLE.matcher(each.sql().toString()).find())) {
            return Optional.of(key + " has @" + variable.group(1)
                    + ", which is not a parameter here; for a value from the record, write :value."
                    + variable.group(1));
        }
        return ForeignPlaceholders.SQL.warning(key, sql);
    }

    /**
     * Reduces the white space and comments before a token to one space. It keeps a placeholder of MyBatis, with which
     * MySQL begins a comment that hides the rest of the line.
     */
    private static String withoutComments(String gap) {
        Matcher placeholder = HIDDEN_PLACEHOLDER.matcher(gap);
        if (placeholder.lookingAt()) {
            return " #{" + placeholder.group(1) + "} ";
        }
        return gap.isEmpty() ? "" : " ";
    }

    private static List<String> aboutIgnoredOptions(JdbcSinkConfig config, OptionValues values) {
        List<String> warnings = new ArrayList<>();
        if (config.table().isPresent()) {
            values.configured().keySet().stream()
                    .filter(key -> key.startsWith(StatementOptions.STATEMENTS + "."))
                    .forEach(key -> warnings.add(key + " has no effect in table mode; to run statements, name them in "
                            + StatementOptions.STATEMENTS + ", and remove the options of table mode"));
        }
        if (config.onUnmatched().isPresent() && values.isSet(EventFilter.IN)) {
            warnings.add(StatementOptions.ON_UNMATCHED + " has no effect on the records that " + EventFilter.IN
                    + " leaves out, which are filtered");
        }
        EventIdOptions.placeholderWarning(values, DedupeOptions.CONSUMER).ifPresent(warnings::add);
        return warnings;
    }
}
