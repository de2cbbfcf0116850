package io.effectivelyonce.jdbc.config;

import static org.apache.kafka.common.config.ConfigDef.NO_DEFAULT_VALUE;

import io.effectivelyonce.core.config.ChoiceValidator;
import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.core.config.RawOptions;
import io.effectivelyonce.database.Database;
import io.effectivelyonce.database.DatabaseOptions;
import io.effectivelyonce.database.IdentifierSyntax;
import io.effectivelyonce.jdbc.sql.ParsedSql;
import io.effectivelyonce.sink.config.SelectorValidator;
import io.effectivelyonce.sink.filter.TypeCondition;
import io.effectivelyonce.sink.selector.SelectorRoot;
import io.effectivelyonce.sql.SqlSyntaxException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigException;

/** The options that define the SQL statements that run for an event. */
public final class StatementOptions {
    static final String STATEMENTS = "statements";
    static final String ON_UNMATCHED = "behavior.on.unmatched";

    /** This text lists the suffixes of the options of a statement, for error messages. */
    static final String SUFFIXES =
            ".sql, .when.from, .when.in, .for.each, .may.be.missing, .rows, .order.by and .on.constraint";

    private StatementOptions() {}

    /** Adds the options whose names do not depend on the configuration. */
    static void define(OptionGroup group) {
        group.add(
                STATEMENTS,
                ConfigDef.Type.LIST,
                "",
                (ConfigDef.Validator) StatementOptions::validateNames,
                Importance.HIGH,
                "The statement names. For each event, all matching statements run in this order. Without statements,"
                        + " the sink uses table mode.");
        group.choice(
                ON_UNMATCHED,
                List.of("ignore", "reject", "fail"),
                Importance.MEDIUM,
                "What happens to a record that no statement matches or, in table mode, to a tombstone that deletes"
                        + " nothing. ignore: the record counts as filtered. reject: the record is invalid. fail:"
                        + " the task fails. Unless you set this option, or explicitly set delete.enabled=false, a"
                        + " tombstone that leaves its row in place is invalid.");
    }

    /** Adds the options of the statement with this name. */
    static void define(ConfigDef options, String name, IdentifierSyntax syntax) {
        OptionGroup group = new OptionGroup(options, "Statement " + name);
        group.add(
                sqlOf(name),
                ConfigDef.Type.STRING,
                NO_DEFAULT_VALUE,
                (key, value) -> validateSql(key, value, syntax),
                Importance.HIGH,
                "One SQL statement with named parameters. :name binds a field of the record value. The other"
                        + " parameters are :key, :value, :topic, :partition, :offset, :timestamp, :header.NAME,"
                        + " :value.A.B, :item.A (with for.each), :event.id and :event.child.LABEL. The last is a"
                        + " UUID for a follow-up event, derived from the event ID, the label and the for.each"
                        + " position.");
        group.add(
                whenFromOf(name),
                ConfigDef.Type.STRING,
                "header.eventType",
                SelectorValidator.IN_RECORD,
                Importance.MEDIUM,
                "The selector of the event type to compare with when.in, such as header.eventType or value.type."
                        + TypeCondition.INHERITED_SELECTOR);
        group.list(
                whenInOf(name),
                Importance.HIGH,
                "The event types for which the statement runs, such as OrderPlaced,OrderPaid. By default, it runs for"
                        + " every record.");
        group.add(
                forEachOf(name),
                ConfigDef.Type.STRING,
                "",
                SelectorValidator.CONTENT,
                Importance.MEDIUM,
                "The selector of an array, such as value.lines. The statement runs once per element, in order, with"
                        + " the element bound to :item.");
        group.list(
                mayBeMissingOf(name),
                Importance.MEDIUM,
                "The parameters that bind NULL if their field or header is missing, or * for all. Any other missing"
                        + " field makes the record invalid.");
        group.add(
                rowsOf(name),
                ConfigDef.Type.STRING,
                "any",
                ChoiceValidator.of(StatementConfig.ExpectedRows.words()),
                Importance.MEDIUM,
                "The number of rows that each execution must affect, or return if the statement returns rows. any:"
                        + " any number. one: exactly one. at-least-one: one or more. Any other count makes the"
                        + " record invalid. The option is required if the statement can match no row, as an UPDATE"
                        + " can, or inserts :event.id or :event.child.LABEL and ignores conflicts.");
        group.add(
                orderByOf(name),
                ConfigDef.Type.LIST,
                "",
                SelectorValidator.startingAt(
                        SelectorRoot.KEY,
                        SelectorRoot.VALUE,
                        SelectorRoot.HEADER,
                        SelectorRoot.ITEM,
                        SelectorRoot.TOPIC,
                        SelectorRoot.PARTITION,
                        SelectorRoot.OFFSET,
                        SelectorRoot.TIMESTAMP),
                Importance.MEDIUM,
                "Selectors, such as item.sku, that identify the rows that the statement changes. Adjacent executions"
                        + " in a transaction are sorted by them to prevent deadlocks between tasks. Equal values"
                        + " keep their order. Executions with different values must be independent.");
        group.list(
                onConstraintOf(name),
                Importance.MEDIUM,
                "Names of CHECK, unique or exclusion constraints, such as no_overdraft. They make the statement a"
                        + " fallback, which runs only if the event's other statements violate one of them. Their changes"
                        + " are then rolled back, the fallback commits with the event ID, and the event counts as"
                        + " applied.");
    }

    /** Returns the names that {@code statements} lists, without those that cannot be part of the name of an option. */
    static List<String> names(Map<String, String> config) {
        return RawOptions.list(config, STATEMENTS).stream()
                .filter(name -> name.matches("[\\w-]+"))
                .distinct()
                .toList();
    }

    public static String sqlOf(String statement) {
        return STATEMENTS + "." + statement + ".sql";
    }

    static String whenFromOf(String statement) {
        return STATEMENTS + "." + statement + ".when.from";
    }

    static String whenInOf(String statement) {
        return STATEMENTS + "." + statement + ".when.in";
    }

    static String forEachOf(String statement) {
        return STATEMENTS + "." + statement + ".for.each";
    }

    public static String mayBeMissingOf(String statement) {
        return STATEMENTS + "." + statement + ".may.be.missing";
    }

    public static String rowsOf(String statement) {
        return STATEMENTS + "." + statement + ".rows";
    }

    static String orderByOf(String statement) {
        return STATEMENTS + "." + statement + ".order.by";
    }

    static String onConstraintOf(String statement) {
        return STATEMENTS + "." + statement + ".on.constraint";
    }

    /** Returns the names of the statements that are not fallbacks. */
    static List<String> ordinaryNames(OptionValues values) {
        return names(values.configured()).stream()
                .filter(name -> !values.isSet(onConstraintOf(name)))
                .toList();
    }

    static List<String> fallbackNames(OptionValues values) {
        return names(values.configured()).stream()
                .filter(name -> values.isSet(onConstraintOf(name)))
                .toList();
    }

    private static void validateNames(String key, Object value) {
        if (!(value instanceof List<?> names)) {
            return;
        }
        if (names.stream().distinct().count() < names.size()) {
            throw new ConfigException(key, value, "must not list a statement twice");
        }
        names.stream()
                .filter(name -> !((String) name).matches("[\\w-]+"))
                .findFirst()
                .ifPresent(name -> {
                    throw new ConfigException(key, name, "a name may contain only letters, digits, _ and -");
                });
    }

    private static void validateSql(String key, Object value, IdentifierSyntax syntax) {
        if (value != null) {
            try {
                ParsedSql.parse((String) value, syntax);
            } catch (SqlSyntaxException e) {
                throw new ConfigException(key + ": " + e.getMessage());
            }
        }
    }

    /** Returns the SQL syntax of the database that the configured URL names. */
    static IdentifierSyntax syntax(Map<String, String> config) {
        return Database.of(Objects.toString(config.get(DatabaseOptions.URL), "").strip())
                .identifiers();
    }
}
