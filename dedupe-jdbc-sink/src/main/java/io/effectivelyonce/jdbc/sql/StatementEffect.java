package io.effectivelyonce.jdbc.sql;

import io.effectivelyonce.database.IdentifierSyntax;
import io.effectivelyonce.sql.Expression;
import io.effectivelyonce.sql.SqlSyntaxException;
import java.util.stream.IntStream;

/**
 * Describes a statement's effect, as far as its tokens reveal it. Unlike {@link TableStatement}, this class accepts
 * every form of statement.
 */
public final class StatementEffect {
    private StatementEffect() {}

    /**
     * Returns true for a delete, and for an upsert or update whose new values are known not to depend on the row.
     * Nothing is known of a string that isn't a valid statement, such as an unresolved reference.
     */
    public static boolean onlyOverwrites(String text, IdentifierSyntax syntax) {
        try {
            ParsedSql sql = ParsedSql.parse(text, syntax);
            Expression all = sql.expression();
            // A row that is found by the event's ID belongs to that event alone.
            return !sql.bindsEventId() && (all.has(0, "DELETE") || setsOnlyNewValues(all));
        } catch (SqlSyntaxException e) {
            return false;
        }
    }

    private static boolean setsOnlyNewValues(Expression all) {
        if (!all.has(0, "INSERT", "UPDATE") || !all.contains("UPDATE")) {
            return false;
        }
        // MySQL's upsert has no SET, and can give the new row an alias in front of ON DUPLICATE KEY UPDATE.
        int on = all.find("ON");
        String newRow = all.has(on - 2, "AS") && all.has(on + 1, "DUPLICATE")
                ? all.tokens().get(on - 1).source()
                : "excluded";
        Expression update = all.from(all.find("UPDATE") + 1);
        Expression list = update.contains("SET") ? update.from(update.find("SET") + 1) : update;
        return list.part(0, list.find("WHERE", "RETURNING")).split(",").stream()
                .map(assignment -> assignment.from(assignment.find("=") + 1))
                .allMatch(value -> IntStream.range(0, value.size()).allMatch(at -> isIndependent(value, at, newRow)));
    }

    /** Any name that isn't listed here may be a column of the stored row, or a function that reads it. */
    private static boolean isIndependent(Expression value, int at, String newRow) {
        boolean ofNewRow = (value.has(at, newRow) && value.has(at + 1, "."))
                || (value.has(at - 2, newRow, "VALUES") && value.has(at - 1, ".", "("));
        boolean ofType = value.has(at - 1, "::", "AS", "DOUBLE", "CHARACTER", "TIMESTAMP", "WITH", "WITHOUT", "TIME");
        boolean isKeyword = value.has(at, "CAST", "AS", "VALUES", "TRUE", "FALSE", "NULL", "NOW", "CURRENT_TIMESTAMP");
        return !value.tokens().get(at).isName() || ofNewRow || ofType || isKeyword;
    }
}
