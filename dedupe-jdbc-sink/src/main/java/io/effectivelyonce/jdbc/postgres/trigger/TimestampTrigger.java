package io.effectivelyonce.jdbc.postgres.trigger;

import io.effectivelyonce.sql.Expression;
import io.effectivelyonce.sql.SqlSyntaxException;
import io.effectivelyonce.sql.SqlTokenizer;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Recognises the usual trigger function for a column {@code updated_at}, token by token:
 *
 * <pre>BEGIN NEW.column := time; [NEW.column := time; ...] RETURN NEW; END</pre>
 *
 * <p>A body with any other token is not recognised, however harmless it may be.
 *
 * @param columns the columns that get the time
 * @param readsClock whether a column gets {@code clock_timestamp()}, which reveals the order of the writes
 */
public record TimestampTrigger(Set<String> columns, boolean readsClock) {

    /** This SQL selects the user's functions that have the name of a function which a recognised body may call. */
    public static final String FROM_FUNCTIONS_WITH_SAME_NAME =
            " FROM pg_proc WHERE proname = ANY ('{now,transaction_timestamp,clock_timestamp,timezone}')"
                    + " AND pronamespace <> 'pg_catalog'::regnamespace";

    /**
     * Returns the trigger if the PL/pgSQL body has exactly the recognised form.
     *
     * @param ambiguous the names of built-in functions that the search path might resolve to a user's function
     */
    public static Optional<TimestampTrigger> match(String body, List<String> ambiguous) {
        Expression all;
        try {
            all = new Expression(SqlTokenizer.forPostgres(body).readAll());
        } catch (SqlSyntaxException e) {
            return Optional.empty();
        }
        // The assignments end before the five tokens "; RETURN NEW ; END", which a semicolon may follow.
        int end = all.size() - (all.has(all.size() - 1, ";") ? 6 : 5);
        if (!all.has(0, "BEGIN") || !hasSequence(all, end, ";", "RETURN", "NEW", ";", "END")) {
            return Optional.empty();
        }
        Set<String> columns = new HashSet<>();
        for (Expression assignment : all.part(1, end).split(";")) {
            // The tokens are: NEW, a dot, the column, the operator, and then the value.
            if (!hasSequence(assignment, 0, "NEW", ".")
                    || !assignment.has(3, ":=", "=")
                    || !isTime(assignment.from(4), ambiguous)) {
                return Optional.empty();
            }
            columns.add(assignment.tokens().get(2).name());
        }
        return Optional.of(new TimestampTrigger(columns, all.calls().contains("clock_timestamp")));
    }

    /** Returns whether the value is the current time, which may be converted to a constant time zone. */
    private static boolean isTime(Expression value, List<String> ambiguous) {
        int last = value.size() - 1;
        if (hasSequence(value, last - 3, "AT", "TIME", "ZONE")) {
            return isZone(value.from(last)) && isTime(value.part(0, last - 3), ambiguous);
        }
        if (value.has(0, "CURRENT_TIMESTAMP", "LOCALTIMESTAMP")) {
            return last == 0
                    || (last == 3 && value.has(1, "(") && value.part(2, 3).isLiteral() && value.has(3, ")"));
        }
        if (value.has(0, "(") && value.has(last, ")")) {
            return isTime(value.part(1, last), ambiguous);
        }
        int name = hasSequence(value, 0, "pg_catalog", ".") ? 2 : 0;
        if (!value.has(name + 1, "(")
                || !value.has(last, ")")
                || ambiguous.contains(value.tokens().get(0).name())) {
            return false;
        }
        List<Expression> arguments = value.part(name + 2, last).split(",");
        return switch (value.tokens().get(name).name()) {
            case "now", "transaction_timestamp", "clock_timestamp" -> last == name + 2;
            case "timezone" -> arguments.size() == 2 && isZone(arguments.get(0)) && isTime(arguments.get(1), ambiguous);
            default -> false;
        };
    }

    private static boolean isZone(Expression zone) {
        return (zone.size() == 1 || (zone.size() == 3 && hasSequence(zone, 1, "::", "text")))
                && zone.tokens().get(0).source().matches("'[\\w/+:-]+'");
    }

    private static boolean hasSequence(Expression expression, int from, String... words) {
        for (int i = 0; i < words.length; i++) {
            if (!expression.has(from + i, words[i])) {
                return false;
            }
        }
        return true;
    }
}
