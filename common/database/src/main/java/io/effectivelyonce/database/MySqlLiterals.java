package io.effectivelyonce.database;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.effectivelyonce.sql.SqlTokenizer;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.HexFormat;

/**
 * Writes values into statements for MySQL and MariaDB, as literals that mean the same in every {@code sql_mode}.
 *
 * <p>The drivers' own escaping isn't safe. They escape by the mode that the server last reported, and that report is
 * wrong after a procedure has changed the mode. So no literal from this class contains a backslash, which is the only
 * character that the modes read differently.
 */
public final class MySqlLiterals {
    /** A string's backslashes are replaced by the first of these characters that the string doesn't contain. */
    private static final String SUBSTITUTES = "~^|`\1\2\3\4\5\6\7\16\17\20\21\22\23\24\25\26\27\30\31";

    private MySqlLiterals() {}

    /** Returns the statement with a literal in place of each {@code ?} outside of quotes and comments. */
    public static String inline(String sql, Object... arguments) {
        if (arguments.length == 0) {
            return sql;
        }
        StringBuilder text = new StringBuilder(sql.length() + 16 * arguments.length);
        SqlTokenizer tokenizer = SqlTokenizer.forMySql(sql);
        int from = 0;
        for (Object argument : arguments) {
            int questionMark = tokenizer.readToQuestionMark();
            if (questionMark < 0) {
                throw new IllegalArgumentException("The statement has fewer parameters than arguments");
            }
            text.append(sql, from, questionMark);
            if (questionMark > 0 && Character.isLetterOrDigit(sql.charAt(questionMark - 1))) {
                text.append(' ');
            }
            text.append(of(argument));
            from = questionMark + 1;
        }
        return text.append(sql, from, sql.length()).toString();
    }

    /** Returns the SQL literal for null, a string, bytes, a number, a boolean or a date. */
    public static String of(Object value) {
        if (value == null) {
            return "NULL";
        }
        if (value instanceof String text) {
            return text.indexOf('\\') < 0 ? quoted(text) : withBackslashes(text);
        }
        if (value instanceof byte[] bytes) {
            return "_binary " + hexadecimal(bytes);
        }
        if (value instanceof BigDecimal number) {
            return number.toPlainString();
        }
        if (value instanceof Number || value instanceof Boolean) {
            return value.toString();
        }
        if (value instanceof LocalDate) {
            return quoted(value.toString());
        }
        throw new IllegalArgumentException(
                "MySQL has no literal for a " + value.getClass().getName());
    }

    private static String quoted(String text) {
        return "'" + text.replace("'", "''") + "'";
    }

    /**
     * Sends the text with a substitute for each backslash, inside a call of {@code replace} that restores the
     * backslashes. A hexadecimal literal is only the last resort: it has twice the size, and the server may refuse to
     * compare it with a literal of another collation.
     */
    private static String withBackslashes(String text) {
        for (int i = 0; i < SUBSTITUTES.length(); i++) {
            char substitute = SUBSTITUTES.charAt(i);
            if (text.indexOf(substitute) < 0) {
                return "replace(" + quoted(text.replace('\\', substitute)) + ",'" + substitute + "',_ascii x'5c')";
            }
        }
        return "_utf8mb4 " + hexadecimal(text.getBytes(UTF_8));
    }

    private static String hexadecimal(byte[] bytes) {
        return "x'" + HexFormat.of().formatHex(bytes) + "'";
    }
}
