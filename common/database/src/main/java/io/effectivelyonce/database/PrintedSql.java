package io.effectivelyonce.database;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.effectivelyonce.core.PrintableText;
import java.util.Collection;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Escapes identifiers in the SQL that a message prints, so that they cannot start a new line or send control sequences
 * to a terminal.
 */
public final class PrintedSql {
    private static final Pattern QUOTED_NAME = Pattern.compile("\"(?:[^\"]++|\"\")*+\"");

    private PrintedSql() {}

    /**
     * Escapes the invisible characters of a message. A name in double quotes gets PostgreSQL's escapes, so that pasted
     * SQL still means that name. MySQL has no escapes for names.
     */
    public static String of(String message) {
        return PrintableText.isPrintable(message)
                ? message
                : PrintableText.of(QUOTED_NAME
                        .matcher(message)
                        .replaceAll(name -> Matcher.quoteReplacement(escaped(name.group()))));
    }

    /** Returns the statements for the end of a message, each on a line of its own and with a semicolon. */
    public static String lines(Collection<String> statements) {
        return statements.stream().map(sql -> "\n" + of(sql) + ";").collect(Collectors.joining());
    }

    private static String escaped(String quotedName) {
        if (PrintableText.isPrintable(quotedName)) {
            return quotedName;
        }
        StringBuilder escaped = new StringBuilder("U&");
        quotedName.codePoints().forEach(each -> {
            String character = Character.toString(each);
            boolean isKept = each != '\\' && PrintableText.isPrintable(character);
            escaped.append(isKept ? character : "\\+%06X".formatted(each));
        });
        return escaped.toString();
    }

    /** Returns a literal for the text that has only visible characters, and means the same with any settings. */
    public static String literal(IdentifierSyntax syntax, String text) {
        String quoted = "'" + text.replace("'", "''") + "'";
        if (PrintableText.isPrintable(text) && text.indexOf('\\') < 0) {
            return quoted;
        }
        return syntax == IdentifierSyntax.POSTGRES
                ? "E" + PrintableText.of(quoted.replace("\\", "\\\\"))
                : "_utf8mb4 x'" + HexFormat.of().formatHex(text.getBytes(UTF_8)) + "'";
    }
}
