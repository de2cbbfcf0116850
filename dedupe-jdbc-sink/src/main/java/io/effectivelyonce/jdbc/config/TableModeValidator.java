package io.effectivelyonce.jdbc.config;

import io.effectivelyonce.core.config.OptionText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Finds options of table mode that are wrong in combination. */
final class TableModeValidator {
    private static final int COORDINATES = 3;

    private final Map<String, String> config;
    private final Map<String, String> problems = new LinkedHashMap<>();

    private TableModeValidator(Map<String, String> config) {
        this.config = config;
    }

    /** The problems, by the key that causes each. */
    static Map<String, String> problems(Map<String, String> config) {
        TableModeValidator validator = new TableModeValidator(config);
        if (TableModeOptions.chosen(config)) {
            validator.keys();
            validator.format();
            validator.deletes();
            validator.guard();
        } else {
            validator.oneOfTheTwo();
        }
        return validator.problems;
    }

    private void oneOfTheTwo() {
        if (config.getOrDefault(StatementOptions.STATEMENTS, "").isBlank()) {
            problem(
                    StatementOptions.STATEMENTS,
                    "is missing: name the statements to run, or set " + TableModeOptions.INSERT_MODE + " and "
                            + TableModeOptions.PK_MODE + " for rows without SQL");
            return;
        }
        TableModeOptions.ALL.stream()
                .filter(config::containsKey)
                .forEach(
                        key -> problem(
                                key,
                                "can't be combined with " + StatementOptions.STATEMENTS
                                        + ": either statements or these options determine what is written; leave out one of them"));
    }

    private void keys() {
        String mode = value(TableModeOptions.PK_MODE, "none");
        List<String> fields = list(TableModeOptions.PK_FIELDS);
        if (mode.equals("none")
                && List.of("upsert", "update").contains(value(TableModeOptions.INSERT_MODE, "insert"))) {
            problem(
                    TableModeOptions.PK_MODE,
                    "is none, but " + TableModeOptions.INSERT_MODE + "=" + value(TableModeOptions.INSERT_MODE, "")
                            + " needs a key; choose where it comes from");
        }
        if (mode.equals("none") && !fields.isEmpty()) {
            problem(TableModeOptions.PK_FIELDS, "names a key, but " + TableModeOptions.PK_MODE + " is none");
        }
        if (mode.equals("kafka") && !fields.isEmpty() && fields.size() != COORDINATES) {
            problem(TableModeOptions.PK_FIELDS, "must name three columns, for topic, partition and offset, or none");
        }
        if (mode.equals("record_header") && fields.isEmpty()) {
            problem(TableModeOptions.PK_FIELDS, "must name the headers that make the key");
        }
        if (fields.stream().distinct().count() < fields.size()) {
            problem(TableModeOptions.PK_FIELDS, "names a field twice");
        }
    }

    private void format() {
        try {
            TableModeOptions.tables(config).of("topic");
            KnownTopics.in(config).forEach(TableModeOptions.tables(config)::of);
        } catch (IllegalArgumentException e) {
            problems.put(TableModeOptions.TABLE_NAME_FORMAT, e.getMessage());
        }
    }

    private void deletes() {
        String mode = value(TableModeOptions.PK_MODE, "none");
        boolean enabled = Boolean.parseBoolean(value(TableModeOptions.DELETE_ENABLED, "false"));
        boolean hasDeleteKinds = !list(TableModeOptions.DELETE_WHEN_IN).isEmpty();
        if (enabled
                && (mode.equals("none") || mode.equals("kafka") || (mode.equals("record_value") && !hasDeleteKinds))) {
            problem(
                    TableModeOptions.DELETE_ENABLED,
                    "needs a key that deletions contain: set " + TableModeOptions.PK_MODE
                            + " to record_key or record_header, or to" + " record_value with "
                            + TableModeOptions.DELETE_WHEN_IN);
        }
        if (!enabled) {
            for (String key : List.of(
                    TableModeOptions.DELETE_WHEN_FROM,
                    TableModeOptions.DELETE_WHEN_IN,
                    TableModeOptions.DELETE_MODE,
                    TableModeOptions.DELETE_COLUMN)) {
                if (config.containsKey(key)) {
                    problem(key, "has no effect while " + TableModeOptions.DELETE_ENABLED + " is false");
                }
            }
        } else if (config.containsKey(TableModeOptions.DELETE_WHEN_FROM) && !hasDeleteKinds) {
            problem(TableModeOptions.DELETE_WHEN_FROM, "is set, but " + TableModeOptions.DELETE_WHEN_IN + " is empty");
        }
        if (config.containsKey(TableModeOptions.DELETE_COLUMN)
                && value(TableModeOptions.DELETE_MODE, "hard").equals("hard")) {
            problem(TableModeOptions.DELETE_COLUMN, "is set, but " + TableModeOptions.DELETE_MODE + " is hard");
        }
        if (list(TableModeOptions.PK_FIELDS).contains(value(TableModeOptions.DELETE_COLUMN, "deleted"))
                && value(TableModeOptions.DELETE_MODE, "hard").equals("soft")) {
            problem(TableModeOptions.DELETE_COLUMN, "names a column of the key");
        }
    }

    private void guard() {
        String from = value(TableModeOptions.VERSION_FROM, "");
        String column = value(TableModeOptions.VERSION_COLUMN, "");
        if (from.isEmpty() && !column.isEmpty()) {
            problem(TableModeOptions.VERSION_COLUMN, "is set, but " + TableModeOptions.VERSION_FROM + " is empty");
        }
        if (!from.isEmpty() && column.isEmpty()) {
            problem(TableModeOptions.VERSION_FROM, "is set, but " + TableModeOptions.VERSION_COLUMN + " is empty");
        }
        if (!from.isEmpty() && value(TableModeOptions.INSERT_MODE, "insert").equals("insert")) {
            problem(
                    TableModeOptions.VERSION_FROM,
                    "needs " + TableModeOptions.INSERT_MODE + " upsert or update: insert changes no row");
        }
        if (list(TableModeOptions.PK_FIELDS).contains(column)) {
            problem(TableModeOptions.VERSION_COLUMN, "names a column of the key");
        }
        if (!column.isEmpty()
                && value(TableModeOptions.DELETE_MODE, "hard").equals("soft")
                && column.equals(value(TableModeOptions.DELETE_COLUMN, "deleted"))) {
            problem(TableModeOptions.VERSION_COLUMN, "and " + TableModeOptions.DELETE_COLUMN + " name the same column");
        }
    }

    private void problem(String key, String problem) {
        problems.putIfAbsent(key, key + " " + problem);
    }

    private String value(String key, String defaultValue) {
        return config.getOrDefault(key, defaultValue).trim();
    }

    private List<String> list(String key) {
        return OptionText.list(config, key);
    }
}
