package io.effectivelyonce.jdbc.config;

import io.effectivelyonce.core.config.OptionRules;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.database.IdentifierSyntax;
import io.effectivelyonce.jdbc.sharing.TransactionPerEvent;
import io.effectivelyonce.jdbc.sql.ParsedSql;
import io.effectivelyonce.sql.Expression;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/**
 * Finds a statement that reads session state left by a sorted statement, such as the last generated ID.
 * {@code order.by} also reorders executions across events, so the reader could see the state left by another event.
 */
final class SortedSessionState {
    private static final String LAST_INSERT_ID = "last_insert_id";
    private static final Set<String> OTHER_READERS = Set.of("row_count", "found_rows", "currval", "lastval");

    private SortedSessionState() {}

    /** Rejects the {@code order.by} of such a sorted statement. The SQL of all statements must be valid. */
    static void check(OptionValues values, OptionRules rules) {
        IdentifierSyntax syntax = StatementOptions.syntax(values.configured());
        boolean isPostgres = syntax == IdentifierSyntax.POSTGRES;
        // PostgreSQL commits such events one by one, unless the configuration forbids that.
        boolean sharesTransaction = isPostgres
                ? values.is(TransactionPerEvent.OPTION, "never")
                : !values.is(TransactionPerEvent.OPTION, "always");
        List<String> names = sharesTransaction ? StatementOptions.ordinaryNames(values) : List.of();
        String sorted = null;
        String sortedThatSetsId = null;
        for (String name : names) {
            Expression all = ParsedSql.parse(values.text(StatementOptions.sqlOf(name)), syntax)
                    .expression();
            boolean hasVariable = !isPostgres && hasVariableOfStatements(all);
            if (sorted != null && (hasVariable || !Collections.disjoint(all.calls(), OTHER_READERS))) {
                refuse(sorted, name, rules);
            }
            if (sortedThatSetsId != null && all.calls().contains(LAST_INSERT_ID)) {
                refuse(sortedThatSetsId, name, rules);
            }
            boolean sorts = values.isSet(StatementOptions.orderByOf(name));
            sorted = sorts ? name : sorted;
            sortedThatSetsId = sorts && maySetLastInsertId(all) ? name : sortedThatSetsId;
        }
    }

    /** A setting such as {@code @@time_zone} doesn't count, but the two names of the last generated ID do. */
    private static boolean hasVariableOfStatements(Expression statement) {
        for (int at = 0; at < statement.size(); at++) {
            boolean isUserVariable =
                    statement.has(at, "@") && !statement.has(at - 1, "@") && !statement.has(at + 1, "@");
            boolean isLastId = (statement.has(at - 1, "@") || statement.has(at - 3, "@"))
                    && statement.has(at, LAST_INSERT_ID, "identity");
            if (isUserVariable || isLastId) {
                return true;
            }
        }
        return false;
    }

    /** An insert by a trigger or a function doesn't count, because the server restores the ID when these end. */
    private static boolean maySetLastInsertId(Expression statement) {
        return !statement.has(0, "UPDATE", "DELETE") || statement.calls().contains(LAST_INSERT_ID);
    }

    private static void refuse(String sorted, String reader, OptionRules rules) {
        String option = StatementOptions.orderByOf(sorted);
        rules.refuse(
                option,
                "also sorts the executions of different events, so statement '" + reader + "' could read session"
                        + " state left by another event; remove " + option + ", or set " + TransactionPerEvent.OPTION
                        + "=always");
    }
}
