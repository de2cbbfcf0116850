package io.effectivelyonce.jdbc.config;

import io.effectivelyonce.core.config.OptionText;
import io.effectivelyonce.jdbc.sql.NamedParameter;
import io.effectivelyonce.jdbc.sql.ParsedSql;
import io.effectivelyonce.sink.selector.SelectorRoot;
import io.effectivelyonce.sql.SqlSyntaxException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Finds options of a statement that are wrong in combination. Needs no database. */
final class StatementValidator {
    private final Map<String, String> config;
    private final String name;
    private final boolean forEach;
    private final Map<String, String> problems = new LinkedHashMap<>();

    private StatementValidator(Map<String, String> config, String name) {
        this.config = config;
        this.name = name;
        this.forEach = !text(StatementOptions.forEachOf(name)).isBlank();
    }

    /** The problems of all statements, by the key that causes each. */
    static Map<String, String> problems(Map<String, String> config) {
        Map<String, String> problems = new LinkedHashMap<>();
        for (String name : StatementOptions.names(config)) {
            StatementValidator validator = new StatementValidator(config, name);
            validator.when();
            validator.orderBy();
            validator.sql();
            problems.putAll(validator.problems);
        }
        return problems;
    }

    private String text(String key) {
        return config.getOrDefault(key, "");
    }

    private void refuse(String key, String reason) {
        problems.put(key, key + reason);
    }

    private void when() {
        String from = StatementOptions.whenFromOf(name);
        String in = StatementOptions.whenInOf(name);
        if (!text(in).isBlank()) {
            return;
        }
        if (config.containsKey(in)) {
            refuse(
                    in,
                    " is empty, so the statement would run for every record; name the kinds of record, or leave the"
                            + " option out to run it for every record");
        }
        if (config.containsKey(from)) {
            refuse(from, " is set, but " + in + " is empty: the statement would run for every record");
        }
    }

    private void orderBy() {
        String key = StatementOptions.orderByOf(name);
        boolean byItem =
                OptionText.list(config, key).stream().anyMatch(one -> one.equals("item") || one.startsWith("item."));
        if (byItem && !forEach) {
            refuse(key, " starts at item, which exists only with " + StatementOptions.forEachOf(name));
        }
    }

    private void sql() {
        String key = StatementOptions.sqlOf(name);
        if (config.containsKey(key)) {
            try {
                sql(ParsedSql.parse(config.get(key), StatementOptions.syntax(config)));
            } catch (SqlSyntaxException e) {
                // already reported by the option's own check
                return;
            }
        }
    }

    private void sql(ParsedSql sql) {
        String mayBeMissing = StatementOptions.mayBeMissingOf(name);
        List<String> missing = OptionText.list(config, mayBeMissing);
        try {
            sql.named(missing);
        } catch (IllegalArgumentException e) {
            refuse(mayBeMissing, ": " + e.getMessage());
        }
        if (!forEach && usesItem(sql)) {
            refuse(
                    StatementOptions.sqlOf(name),
                    " uses :item, which exists only with " + StatementOptions.forEachOf(name));
        }
        String rows = StatementOptions.rowsOf(name);
        if (sql.verb().equals("CALL") && !config.getOrDefault(rows, "any").equals("any")) {
            refuse(
                    rows,
                    " can't be checked: the database reports no rows for CALL. Let the procedure raise an exception, or select"
                            + " from a function that returns rows");
        }
    }

    private static boolean usesItem(ParsedSql sql) {
        return sql.parameters().stream()
                .anyMatch(parameter -> parameter instanceof NamedParameter.Place place
                        && place.selector().root() == SelectorRoot.ITEM);
    }
}
