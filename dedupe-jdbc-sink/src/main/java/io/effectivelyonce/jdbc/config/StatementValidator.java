package io.effectivelyonce.jdbc.config;

import static io.effectivelyonce.jdbc.config.StatementOptions.STATEMENTS;

import io.effectivelyonce.core.config.Misspellings;
import io.effectivelyonce.core.config.OptionRules;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.jdbc.sql.IgnoredConflicts;
import io.effectivelyonce.jdbc.sql.MissableRows;
import io.effectivelyonce.jdbc.sql.NamedParameter;
import io.effectivelyonce.jdbc.sql.ParsedSql;
import io.effectivelyonce.jdbc.sql.QuotedParameters;
import io.effectivelyonce.jdbc.sql.UncountedWrites;
import io.effectivelyonce.sink.selector.SelectorRoot;
import io.effectivelyonce.sql.Token;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Checks the rules between the options of each statement. These checks need no database. */
final class StatementValidator {
    private StatementValidator() {}

    static void check(OptionValues values, OptionRules rules) {
        // If the list of statements is missing, an error on each key of a statement would hide that cause.
        if (values.isConfigured(STATEMENTS)) {
            checkUnknownKeys(values, rules);
        }
        List<String> names = StatementOptions.names(values.configured());
        Set<String> parameters = names.stream()
                .map(StatementOptions::sqlOf)
                .filter(rules::areValid)
                .flatMap(key ->
                        ParsedSql.parse(values.text(key), StatementOptions.syntax(values.configured()))
                                .tokens()
                                .stream())
                .map(Token::source)
                .filter(source -> source.startsWith(":"))
                .collect(Collectors.toSet());
        for (String name : names) {
            checkSelectors(name, values, rules);
            checkFallback(name, values, rules);
            if (rules.areValid(StatementOptions.sqlOf(name))) {
                checkSql(name, parameters, values, rules);
            }
        }
        if (names.stream().map(StatementOptions::sqlOf).allMatch(rules::areValid)) {
            SortedSessionState.check(values, rules);
        }
    }

    private static void checkUnknownKeys(OptionValues values, OptionRules rules) {
        List<String> names = StatementOptions.names(values.configured());
        Map<String, String> misspelt = new Misspellings(values.definedKeys(), key -> false).in(values.configured());
        for (String key : values.configured().keySet()) {
            if (key.startsWith(STATEMENTS + ".") && !values.definedKeys().contains(key)) {
                String unknown = "unknown key '" + key + "': " + STATEMENTS + " lists " + names + ", and each has "
                        + StatementOptions.SUFFIXES;
                rules.report(key, misspelt.getOrDefault(key, unknown));
            }
        }
    }

    private static void checkSelectors(String name, OptionValues values, OptionRules rules) {
        String whenIn = StatementOptions.whenInOf(name);
        if (values.isConfigured(whenIn) && !values.isSet(whenIn)) {
            rules.refuse(
                    whenIn,
                    "is empty, so the statement would run for every record; list the event types, or remove the"
                            + " option to run the statement for every record");
        }
        rules.ifConfigured(StatementOptions.whenFromOf(name)).hasNoEffectWithout(whenIn);

        String orderBy = StatementOptions.orderByOf(name);
        String forEach = StatementOptions.forEachOf(name);
        boolean sortsByItem =
                values.getList(orderBy).stream().anyMatch(one -> one.equals("item") || one.startsWith("item."));
        if (sortsByItem && !values.isSet(forEach)) {
            rules.refuse(orderBy, "starts at item, which exists only with " + forEach);
        }
    }

    private static void checkFallback(String name, OptionValues values, OptionRules rules) {
        String key = StatementOptions.onConstraintOf(name);
        if (!values.isConfigured(key)) {
            return;
        }
        if (values.getList(key).stream().allMatch(String::isBlank)) {
            rules.refuse(
                    key,
                    "is empty, so the statement would run for every event; list the constraints that it responds to,"
                            + " or remove the option");
        } else if (StatementOptions.ordinaryNames(values).isEmpty()) {
            rules.refuse(
                    key,
                    "makes the statement a fallback, but all statements are fallbacks, so none would run; add the"
                            + " statement that applies the event to " + STATEMENTS);
        } else if (values.is(DedupeOptions.MODE, "none")) {
            rules.refuse(
                    key,
                    "requires stored event IDs, because a redelivered event could otherwise be both declined and"
                            + " applied; remove " + DedupeOptions.MODE + "=none");
        } else if (values.is(BatchOptions.BATCH_ORDER, "statement")) {
            rules.refuse(
                    key,
                    "can't be combined with " + BatchOptions.BATCH_ORDER + "=statement, because a later event of the"
                            + " batch could then hide a violation; remove " + BatchOptions.BATCH_ORDER);
        }
    }

    private static void checkSql(String name, Set<String> parameters, OptionValues values, OptionRules rules) {
        String key = StatementOptions.sqlOf(name);
        ParsedSql sql = ParsedSql.parse(values.text(key), StatementOptions.syntax(values.configured()));
        String mayBeMissing = StatementOptions.mayBeMissingOf(name);
        rules.parse(mayBeMissing, text -> sql.named(values.getList(mayBeMissing)));

        String forEach = StatementOptions.forEachOf(name);
        if (usesItem(sql) && !values.isSet(forEach)) {
            rules.refuse(key, "uses :item, which exists only with " + forEach);
        }
        String rows = StatementOptions.rowsOf(name);
        if (sql.verb().equals("CALL") && !values.is(rows, "any")) {
            rules.refuse(
                    rows,
                    "can't be checked: the database reports no rows for CALL. Make the procedure raise an exception,"
                            + " or select from a function that returns rows");
        }
        if (!values.isSet(rows)) {
            requireRowsIfAmbiguous(rows, sql, rules);
        } else if (!values.is(rows, "any")) {
            UncountedWrites.in(sql.expression())
                    .ifPresent(query -> rules.refuse(
                            rows,
                            "can't be checked: " + howToCount(query) + ". If no row is a correct result, set " + rows
                                    + "=any"));
        }
        checkQuotedParameters(key, QuotedParameters.in(sql, parameters), rules);
    }

    private static String howToCount(String query) {
        return "the database counts only the rows of the outer statement, so it can't detect if the WITH query "
                + query
                + " finds no row. Make that query a separate statement with its own rows option, or add a RETURNING"
                + " clause and read from it in the outer statement, as in INSERT ... SELECT ... FROM " + query;
    }

    private static void checkQuotedParameters(String key, List<String> quoted, OptionRules rules) {
        if (!quoted.isEmpty()) {
            rules.refuse(
                    key,
                    "has " + String.join(", ", quoted)
                            + " in quotes, where it is plain text. To use the record's value,"
                            + " move it out of the quotes. To keep the text, split it after the colon, as in concat(':', '"
                            + quoted.get(0).substring(1) + "')");
        }
    }

    private static void requireRowsIfAmbiguous(String rows, ParsedSql sql, OptionRules rules) {
        Optional<NamedParameter> id = IgnoredConflicts.insertedId(sql.expression());
        if (id.isPresent()) {
            rules.report(
                    rows,
                    rows + " is missing: the statement inserts :" + id.get() + " and ignores conflicts. If a row"
                            + " already has that ID, as in the event's own outbox, the new row is lost and the event"
                            + " still counts as applied. Remove the clause that ignores the conflict, which changes no"
                            + " ID and makes a collision reject the record. If the row may be skipped, set " + rows
                            + "=any");
            return;
        }
        // No count is a safe default: beside a guard of versions, it would reject a late event with all its statements.
        if (MissableRows.in(sql.expression())) {
            rules.report(
                    rows,
                    rows
                            + " is missing: the statement can match no row, as when a payment arrives before its"
                            + " account, and the event would then count as applied. To reject such a record, set "
                            + rows + "=one, or "
                            + rows + "=at-least-one. If no row is a correct result, as with a version guard, set "
                            + rows + "=any"
                            + UncountedWrites.in(sql.expression())
                                    .map(query -> ". Before you require a row, note that " + howToCount(query))
                                    .orElse(""));
        }
    }

    private static boolean usesItem(ParsedSql sql) {
        return sql.parameters().stream()
                .anyMatch(parameter -> parameter instanceof NamedParameter.FromRecord place
                        && place.selector().root() == SelectorRoot.ITEM);
    }
}
