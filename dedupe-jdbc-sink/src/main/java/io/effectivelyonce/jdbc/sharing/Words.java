package io.effectivelyonce.jdbc.sharing;

import io.effectivelyonce.database.IdentifierSyntax;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits any SQL, also the body of a function, into names and signs. Unlike the lexers of statements, it refuses nothing. */
final class Words {

    private static final String REST =
            "(?<word>[\\p{L}\\p{N}_][\\p{L}\\p{N}_$]*+)|\\$\\d++|:=|::|[<>!]=|<>|[-=]>+|<@|@>|&&|\\S";

    private static final Pattern POSTGRES = Pattern.compile("(?s)(?<skip>--[^\\n]*+|/\\*.*?\\*/|\\$\\w*\\$)"
            + "|(?<text>[eE]'(?:[^'\\\\]++|\\\\.|'')*+'|'(?:[^']++|'')*+')|(?<quoted>\"[^\"]*+\")|" + REST);

    private static final Pattern MYSQL = Pattern.compile("(?s)(?<skip>(?:--\\s|#)[^\\n]*+|/\\*(?!M?!).*?\\*/)"
            + "|(?<text>'(?:[^'\\\\]++|\\\\.)*+'|\"(?:[^\"\\\\]++|\\\\.)*+\")|(?<quoted>`[^`]*+`)|@@|" + REST);

    private Words() {}

    /**
     * The words, with names as the catalog spells them.
     *
     * @param inTexts whether the content of string literals counts as SQL; if not, each is one quote
     */
    static List<String> of(String sql, IdentifierSyntax syntax, boolean inTexts) {
        boolean postgres = syntax == IdentifierSyntax.POSTGRES;
        List<String> words = new ArrayList<>();
        Matcher next = (postgres ? POSTGRES : MYSQL).matcher(sql);
        while (next.find()) {
            String found = next.group();
            if (next.group("quoted") != null) {
                words.add(found.substring(1, found.length() - 1));
            } else if (postgres && found.equalsIgnoreCase("'now'")) {
                words.addAll(List.of("now", "(", ")"));
            } else if (next.group("text") != null && inTexts) {
                String content =
                        found.substring(found.indexOf(found.charAt(found.length() - 1)) + 1, found.length() - 1);
                words.addAll(of(content.replace("''", "'"), syntax, false));
            } else if (next.group("text") != null) {
                words.add("'");
            } else if (next.group("skip") == null) {
                words.add(postgres ? found.toLowerCase(Locale.ROOT) : found);
            }
        }
        return words;
    }
}
