package io.effectivelyonce.jdbc.sql;

import io.effectivelyonce.sql.Expression;
import io.effectivelyonce.sql.Token;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Finds parameter names inside string literals, where the database reads them as plain text. */
public final class QuotedParameters {
    private static final String NAME = ":(?!(?:true|false|null)\\b)[\\p{L}_][\\p{L}\\p{N}_]*(?:\\.[\\p{L}\\p{N}_]+)*";

    /** Matches a parameter that is a whole word of a string or a LIKE pattern, or a whole string within JSON. */
    private static final Pattern WORD = Pattern.compile("(?<=['% ])" + NAME + "(?=['% ,])|(?<=\")" + NAME + "(?=\")");

    /** Matches a name between any punctuation, which may also be plain text, as in the route {@code /orders/:id}. */
    private static final Pattern EMBEDDED = Pattern.compile("(?<![\\p{L}\\p{N}:?\\[])(?>" + NAME + ")(?!:)");

    private static final Pattern PART_OF_RECORD = Pattern.compile(":(event|header|key|value)\\..*");

    private QuotedParameters() {}

    /**
     * Returns each such name once, with its colon.
     *
     * @param known the parameters that the connector's statements use, each with its colon
     */
    public static List<String> in(ParsedSql sql, Set<String> known) {
        List<String> literals = new ArrayList<>();
        collect(sql.expression(), /* inConcat= */ false, literals);
        List<String> names = new ArrayList<>();
        for (String literal : literals) {
            WORD.matcher(literal).results().map(MatchResult::group).forEach(names::add);
            EMBEDDED.matcher(literal)
                    .results()
                    .map(MatchResult::group)
                    .filter(name ->
                            known.contains(name) || PART_OF_RECORD.matcher(name).matches())
                    .forEach(names::add);
        }
        return names.stream().distinct().toList();
    }

    private static void collect(Expression part, boolean inConcat, List<String> literals) {
        int at = 0;
        while (at < part.size()) {
            if (part.has(at, "(")) {
                Expression content = part.part(at + 1, part.after(at) - 1);
                if (part.has(at - 1, "REPLACE", "REGEXP_REPLACE")) {
                    collectFromReplace(content.split(","), literals);
                } else {
                    collect(content, part.has(at - 1, "CONCAT"), literals);
                }
                at = part.after(at);
                continue;
            }
            Token token = part.tokens().get(at);
            if (isString(token) && !isSuffix(part, at, inConcat)) {
                literals.add(token.source());
            }
            at++;
        }
    }

    /** The second argument is the text to search for, which may well be a placeholder of a stored template. */
    private static void collectFromReplace(List<Expression> arguments, List<String> literals) {
        for (int i = 0; i < arguments.size(); i++) {
            if (i != 1) {
                collect(arguments.get(i), /* inConcat= */ false, literals);
            }
        }
    }

    /** Returns whether a literal is appended to a value, as in {@code :id || ':reply'}, so that its colon separates. */
    private static boolean isSuffix(Expression part, int at, boolean inConcat) {
        int previous = inConcat && part.has(at - 1, ",") ? at - 2 : part.has(at - 1, "|") ? at - 3 : -1;
        return previous >= 0
                && (!isString(part.tokens().get(previous)) || isJsonPath(part, previous))
                && part.tokens().get(at).source().startsWith(":", 1);
    }

    /** Returns whether a literal follows {@code ->>}, and so ends a value that is read from JSON. */
    private static boolean isJsonPath(Expression part, int at) {
        return part.has(at - 1, ">") && part.has(at - 2, ">");
    }

    /** Double quotes enclose a string on MySQL, and no real name on PostgreSQL looks like a parameter. */
    private static boolean isString(Token token) {
        return token.source().endsWith("'") || token.source().endsWith("\"");
    }
}
