package io.effectivelyonce.jdbc.sql;

import io.effectivelyonce.sql.Expression;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Maps each token of a statement to its enclosing parentheses and clause. This takes a single pass, so examining all
 * parameters is linear in the statement's length.
 */
final class StatementOutline {
    /** Stands for the index of a token that doesn't exist. */
    static final int NONE = -1;

    static final String[] OPERATOR_SIGNS = {
        "=", "<", ">", "!", "+", "-", "*", "/", "%", "^", "|", "&", "#", "@", "~", "?", "::"
    };

    private static final String[] CLAUSES =
            "INSERT SELECT VALUES SET UPDATE FROM USING ON WHERE WHEN GROUP HAVING ORDER LIMIT RETURNING"
                    .split(" ", -1);

    /** The whole statement, or the content of a pair of parentheses, of brackets, or of CASE and END. */
    static final class Level {
        /** The index of the token that opens the level, or {@link #NONE} for the whole statement. */
        final int opening;

        /** The index after the token that closes the level. */
        int end;

        int commas;

        /** Is true if the level has an INSERT, or is the query of one. */
        boolean inserts;

        /** The remaining fields are the state of the pass. */
        private int clause = NONE;

        private int between = NONE;
        private boolean awaitsAssignment;

        private Level(int opening) {
            this.opening = opening;
        }
    }

    private final Expression statement;
    private final Level[] levels;
    private final int[] clauses;
    private final int[] betweens;
    private final boolean[] assignments;

    StatementOutline(Expression statement) {
        this.statement = statement;
        this.levels = new Level[statement.size()];
        this.clauses = new int[statement.size()];
        this.betweens = new int[statement.size()];
        this.assignments = new boolean[statement.size()];
        Deque<Level> open = new ArrayDeque<>();
        open.push(new Level(NONE));
        for (int at = 0; at < statement.size(); at++) {
            read(at, open.element());
            if (isKeyword(at, "(", "[", "CASE")) {
                open.push(levelOpenedBy(at));
            } else if (closes(at, open.element())) {
                open.pop().end = at + 1;
            }
        }
        open.forEach(unclosed -> unclosed.end = statement.size());
    }

    private void read(int at, Level level) {
        if (beginsClause(at)) {
            level.clause = at;
            level.inserts |= statement.has(at, "INSERT", "REPLACE");
        }
        levels[at] = level;
        clauses[at] = level.clause;
        betweens[at] = NONE;
        if (level.clause == at || statement.has(at, ",")) {
            level.commas += statement.has(at, ",") ? 1 : 0;
            // MySQL's ON DUPLICATE KEY UPDATE has its assignments without SET.
            level.awaitsAssignment = statement.has(level.clause, "SET")
                    || (statement.has(level.clause, "UPDATE") && statement.has(level.clause - 1, "KEY"));
        } else if (statement.has(at, "=")) {
            assignments[at] = level.awaitsAssignment;
            level.awaitsAssignment = false;
        } else if (isKeyword(at, "BETWEEN")) {
            level.between = at;
        } else if (isKeyword(at, "AND")) {
            betweens[at] = level.between;
            level.between = NONE;
        }
    }

    private Level levelOpenedBy(int opening) {
        Level level = new Level(opening);
        level.inserts = statement.has(opening + 1, "SELECT") && isInClause(opening, "INSERT", "REPLACE");
        return level;
    }

    private boolean closes(int at, Level level) {
        return statement.has(level.opening, "CASE")
                ? isKeyword(at, "END")
                : level.opening != NONE && statement.has(at, ")", "]");
    }

    /** Some of these words can also name a column or a function, as in {@code SET value = values(value)}. */
    private boolean beginsClause(int at) {
        boolean isOperand = statement.has(at - 1, ",", "DISTINCT")
                || (statement.has(at - 1, OPERATOR_SIGNS) && !statement.has(at - 1, "*"))
                || statement.has(at + 1, "=");
        boolean isOfMySql =
                (at == 0 && statement.has(at, "REPLACE")) || (statement.has(at, "VALUE") && statement.has(at + 1, "("));
        return !isOperand && (isKeyword(at, CLAUSES) || isOfMySql);
    }

    private boolean isKeyword(int at, String... words) {
        return statement.has(at, words) && !statement.has(at - 1, ".");
    }

    /** Returns the innermost level around a token. A closing token belongs to the level that it closes. */
    Level levelOf(int index) {
        return levels[index];
    }

    /** Returns whether the token follows one of these keywords at its own level, with no other clause in between. */
    boolean isInClause(int index, String... keywords) {
        return statement.has(clauses[index], keywords);
    }

    /** Returns whether the token is the equals sign that assigns a column its new value. */
    boolean isAssignment(int index) {
        return index >= 0 && assignments[index];
    }

    /** Returns the index of the BETWEEN whose limits this AND separates, or {@link #NONE} for any other token. */
    int betweenOf(int index) {
        return index < 0 ? NONE : betweens[index];
    }
}
