package io.effectivelyonce.cli.verify;

import io.effectivelyonce.database.IdentifierSyntax;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/** Writes values into the statements that {@code verify} prints for an operator to run. */
final class SqlLiterals {
    private SqlLiterals() {}

    /**
     * Returns the literal for a string, a {@link BigDecimal} or bytes. A string with more than printable ASCII, or with
     * a backslash, is written as hex digits, because its meaning would depend on the settings of the operator's
     * session.
     */
    static String of(Object value, IdentifierSyntax syntax) {
        boolean postgres = syntax == IdentifierSyntax.POSTGRES;
        if (value instanceof BigDecimal number) {
            return number.toPlainString();
        }
        if (value instanceof byte[] bytes) {
            String hex = HexFormat.of().formatHex(bytes);
            return postgres ? "decode('" + hex + "', 'hex')" : "X'" + hex + "'";
        }
        String text = value.toString();
        if (text.chars().allMatch(SqlLiterals::isPlain)) {
            return "'" + text.replace("'", "''") + "'";
        }
        return postgres ? escapeString(text) : "_utf8mb4 " + of(text.getBytes(StandardCharsets.UTF_8), syntax);
    }

    private static String escapeString(String text) {
        StringBuilder literal = new StringBuilder("E'");
        text.codePoints()
                .forEach(each -> literal.append(
                        isPlain(each) && each != '\'' ? Character.toString(each) : "\\U%08x".formatted(each)));
        return literal.append('\'').toString();
    }

    private static boolean isPlain(int character) {
        return character >= ' ' && character <= '~' && character != '\\';
    }
}
