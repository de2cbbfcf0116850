package io.effectivelyonce.jdbc.config;

import static io.effectivelyonce.jdbc.config.StatementOptions.STATEMENTS;
import static io.effectivelyonce.jdbc.config.TableModeOptions.DELETE_COLUMN;
import static io.effectivelyonce.jdbc.config.TableModeOptions.DELETE_ENABLED;
import static io.effectivelyonce.jdbc.config.TableModeOptions.DELETE_MODE;
import static io.effectivelyonce.jdbc.config.TableModeOptions.DELETE_WHEN_FROM;
import static io.effectivelyonce.jdbc.config.TableModeOptions.DELETE_WHEN_IN;
import static io.effectivelyonce.jdbc.config.TableModeOptions.INSERT_MODE;
import static io.effectivelyonce.jdbc.config.TableModeOptions.PK_FIELDS;
import static io.effectivelyonce.jdbc.config.TableModeOptions.PK_MODE;
import static io.effectivelyonce.jdbc.config.TableModeOptions.TABLE_NAME_FORMAT;
import static io.effectivelyonce.jdbc.config.TableModeOptions.VERSION_COLUMN;
import static io.effectivelyonce.jdbc.config.TableModeOptions.VERSION_FROM;

import io.effectivelyonce.core.config.OptionRules;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.core.config.RawOptions;
import io.effectivelyonce.sink.config.TransformedTopicNames;
import java.util.ArrayList;
import java.util.List;

/** Checks the rules between the options of table mode, and that a configuration has either table mode or statements. */
final class TableModeValidator {
    private static final int COORDINATES = 3;

    private TableModeValidator() {}

    static void check(OptionValues values, OptionRules rules) {
        if (TableModeOptions.isChosen(values)) {
            checkKey(values, rules);
            checkDeletes(values, rules);
            checkTombstones(values, rules);
            checkVersions(values, rules);
            checkFields(values, rules);
            rules.parse(TABLE_NAME_FORMAT, format -> {
                // Mapping a topic throws if the format is invalid, or if two topics get one table by shortening.
                TableModeOptions.tables(values).of("topic");
                TransformedTopicNames.in(values.configured()).forEach(TableModeOptions.tables(values)::of);
            });
        } else if (values.isSet(STATEMENTS)) {
            TableModeOptions.ALL.stream()
                    .filter(values::isConfigured)
                    .forEach(key -> rules.refuse(
                            key,
                            "can't be combined with " + STATEMENTS
                                    + ": either statements or these options determine what is written; remove"
                                    + " one of them"));
        } else {
            rules.refuse(
                    STATEMENTS,
                    "is missing: list the statements to run, or set " + INSERT_MODE + " and " + PK_MODE
                            + " to write rows without SQL. Other JDBC sinks use " + INSERT_MODE + "=insert by default");
        }
    }

    private static void checkKey(OptionValues values, OptionRules rules) {
        List<String> fields = values.getList(PK_FIELDS);
        if (values.is(PK_MODE, "none") && values.is(INSERT_MODE, "upsert", "update")) {
            rules.refuse(
                    PK_MODE,
                    "is none, but " + INSERT_MODE + "=" + values.text(INSERT_MODE)
                            + " requires a key; specify its source");
        }
        if (values.is(PK_MODE, "none") && !fields.isEmpty()) {
            rules.refuse(PK_FIELDS, "specifies a key, but " + PK_MODE + " is none");
        }
        if (values.is(PK_MODE, "kafka") && !fields.isEmpty() && fields.size() != COORDINATES) {
            rules.refuse(PK_FIELDS, "must list three columns, for topic, partition and offset, or none");
        }
        rules.ifEquals(PK_MODE, "record_header").requires(PK_FIELDS, "list the headers that form the key");
        if (fields.stream().distinct().count() < fields.size()) {
            rules.refuse(PK_FIELDS, "lists a field twice");
        }
    }

    /** Debezium's sink lists fields as {@code topic:field}. No field has such a name, so only keys would be written. */
    private static void checkFields(OptionValues values, OptionRules rules) {
        List<String> topics = new ArrayList<>(RawOptions.list(values.configured(), "topics"));
        topics.addAll(TransformedTopicNames.in(values.configured()));
        for (String field : values.getList(TableModeOptions.FIELDS_WHITELIST)) {
            if (topics.stream().anyMatch(topic -> field.startsWith(topic + ":"))) {
                rules.refuse(
                        TableModeOptions.FIELDS_WHITELIST,
                        "has " + field + ", which would never be written; list each field without the topic, and use"
                                + " a connector for each topic that needs a list of its own");
                return;
            }
        }
    }

    private static void checkDeletes(OptionValues values, OptionRules rules) {
        for (String key : List.of(DELETE_WHEN_FROM, DELETE_WHEN_IN, DELETE_MODE, DELETE_COLUMN)) {
            rules.ifConfigured(key).hasNoEffectWithout(DELETE_ENABLED, "true");
        }
        rules.ifConfigured(DELETE_COLUMN).hasNoEffectWithout(DELETE_MODE, "soft");

        boolean onlyTombstones = values.getList(DELETE_WHEN_IN).stream().allMatch(String::isEmpty);
        if (onlyTombstones && values.isConfigured(DELETE_WHEN_FROM)) {
            rules.refuse(DELETE_WHEN_FROM, "is set, but " + DELETE_WHEN_IN + " is empty");
        }
        boolean deletesLackKey =
                values.is(PK_MODE, "none", "kafka") || (values.is(PK_MODE, "record_value") && onlyTombstones);
        if (values.getBoolean(DELETE_ENABLED) && deletesLackKey) {
            rules.refuse(
                    DELETE_ENABLED,
                    "requires a key that is present in delete records: set " + PK_MODE
                            + " to record_key or record_header, or to record_value with " + DELETE_WHEN_IN);
        }
        if (values.is(DELETE_MODE, "soft") && values.getList(PK_FIELDS).contains(values.text(DELETE_COLUMN))) {
            rules.refuse(DELETE_COLUMN, "refers to a key column");
        }
    }

    /** With the key in the value, a tombstone doesn't name its row, so the sink can't see whether that row stays. */
    private static void checkTombstones(OptionValues values, OptionRules rules) {
        String option = StatementOptions.ON_UNMATCHED;
        if (values.is(PK_MODE, "record_value")
                && !values.isConfigured(option)
                && !TableModeOptions.ignoresTombstones(values)) {
            rules.report(
                    option,
                    option + " has no default with " + PK_MODE
                            + "=record_value, because a tombstone then can't delete its row. Set " + option
                            + "=reject to make such a tombstone invalid, or " + option
                            + "=ignore to skip it and keep the row");
        }
    }

    private static void checkVersions(OptionValues values, OptionRules rules) {
        rules.ifSet(VERSION_COLUMN).hasNoEffectWithout(VERSION_FROM);
        rules.ifSet(VERSION_FROM).hasNoEffectWithout(VERSION_COLUMN);
        if (values.isSet(VERSION_FROM) && values.is(INSERT_MODE, "insert")) {
            rules.refuse(VERSION_FROM, "requires " + INSERT_MODE + " upsert or update: insert changes no row");
        }
        String column = values.text(VERSION_COLUMN);
        if (values.getList(PK_FIELDS).contains(column)) {
            rules.refuse(VERSION_COLUMN, "refers to a key column");
        }
        if (!column.isEmpty() && values.is(DELETE_MODE, "soft") && column.equals(values.text(DELETE_COLUMN))) {
            rules.refuse(VERSION_COLUMN, "and " + DELETE_COLUMN + " refer to the same column");
        }
    }
}
