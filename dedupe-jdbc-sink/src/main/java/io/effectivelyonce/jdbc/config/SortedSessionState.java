package io.effectivelyonce.jdbc.config;

import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.jdbc.sharing.TransactionPerEvent;
import io.effectivelyonce.sql.Expression;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds a statement that reads what a sorted statement has left in the session. {@code order.by} also sorts the
 * executions of neighbouring events, so the last execution before the reader may belong to another event.
 */
public final class SortedSessionState {
    private static final String LAST_INSERT_ID = "last_insert_id";
    private static final Set<String> OTHER_READERS = Set.of("row_count", "found_rows", "currval", "lastval");

    private SortedSessionState() {}

    public static Optional<String> warning(JdbcSinkConfig config) {
        boolean isPostgres = config.connection().kind() == DatabaseKind.POSTGRES;
        // PostgreSQL commits such events one by one, unless the configuration forbids that.
        boolean sharesTransaction = isPostgres
                ? config.transactionPerEvent() == TransactionPerEvent.NEVER
                : config.transactionPerEvent() != TransactionPerEvent.ALWAYS;
        List<StatementConfig> statements = sharesTransaction ? config.statements() : List.of();
        StatementConfig sorted = null;
        StatementConfig sortedThatSetsId = null;
        for (StatementConfig statement : statements) {
            Expression all = statement.sql().expression();
            boolean hasVariable = !isPostgres && hasVariableOfStatements(all);
            if (sorted != null && (hasVariable || !Collections.disjoint(all.calls(), OTHER_READERS))) {
                return Optional.of(message(statement, sorted));
            }
            if (sortedThatSetsId != null && all.calls().contains(LAST_INSERT_ID)) {
                return Optional.of(message(statement, sortedThatSetsId));
            }
            sorted = statement.sorts() ? statement : sorted;
            sortedThatSetsId = statement.sorts() && maySetLastInsertId(all) ? statement : sortedThatSetsId;
        }
        return Optional.empty();
    }

    /** A setting such as {@code @@time_zone} doesn't count, but the two names of the last generated id do. */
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

    /** An insert by a trigger or a function doesn't count, because the server restores the id when these end. */
    private static boolean maySetLastInsertId(Expression statement) {
        return !statement.has(0, "UPDATE", "DELETE") || statement.calls().contains(LAST_INSERT_ID);
    }

    private static String message(StatementConfig reader, StatementConfig sorted) {
        String option = StatementOptions.orderByOf(sorted.name());
        return "statement '" + reader + "' reads what an earlier statement has left in the session, but " + option
                + " also sorts the executions of different events, so it can read another event's value; remove "
                + option;
    }
}
