package io.effectivelyonce.source.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** A condition or a list of assignments that the user has written. It is read only far enough to find its parts and their columns. */
public record SqlFragment(String text) {
    private static final int LONGEST = 10_000;
    private static final Pattern TOKEN = Pattern.compile(
            "(?:'[^']*+')++|(?:\"[^\"]*+\")++|(?:`[^`]*+`)++|[\\p{L}_][\\p{L}\\p{N}_$]*+|\\d[\\d.]*+|--|/\\*|::|#>|\\S");
    private static final Set<String> REFUSED = Set.of(";", "--", "/*", "#", "?", "$", "'", "\"", "`");

    /** The words that may stand in the condition of an index, because their result depends on the row alone. */
    private static final Set<String> CONSTANT_WORDS =
            Set.of("and or not is null true false in between like distinct from coalesce lower upper".split(" ", -1));

    /** Throws {@link IllegalArgumentException} for text that could change the statement around it. */
    static SqlFragment parse(String text) {
        if (text.length() > LONGEST) {
            throw new IllegalArgumentException("is longer than " + LONGEST + " characters");
        }
        if (text.contains("\\'") || text.contains("\\\"")) {
            throw new IllegalArgumentException("has a backslash before a quote; write the quote twice instead");
        }
        SqlFragment fragment = new SqlFragment(text.strip());
        int depth = 0;
        for (String token : fragment.tokens()) {
            depth += token.equals("(") ? 1 : token.equals(")") ? -1 : 0;
            if (REFUSED.contains(token) || depth < 0) {
                throw new IllegalArgumentException("has a stray " + token
                        + "; write a part of one statement, with closed quotes and without comments or parameters");
            }
        }
        if (depth != 0) {
            throw new IllegalArgumentException("has a parenthesis that isn't closed");
        }
        return fragment;
    }

    private List<String> tokens() {
        return TOKEN.matcher(text).results().map(MatchResult::group).toList();
    }

    /** The conditions that must all hold. */
    public List<SqlFragment> conjuncts() {
        return split("or").size() > 1 ? List.of(this) : split("and");
    }

    /** The single assignments of a list. */
    public List<SqlFragment> assignments() {
        return split(",");
    }

    private List<SqlFragment> split(String separator) {
        List<SqlFragment> parts = new ArrayList<>();
        int depth = 0;
        int start = 0;
        boolean inBetween = false;
        for (MatchResult token : TOKEN.matcher(text).results().toList()) {
            String word = token.group().toLowerCase(Locale.ROOT);
            depth += word.matches("[(\\[]|case") ? 1 : word.matches("[)\\]]|end") ? -1 : 0;
            if (depth == 0 && (word.equals("between") || (inBetween && word.equals("and")))) {
                inBetween = !inBetween;
            } else if (depth == 0 && word.equals(separator)) {
                parts.add(new SqlFragment(text.substring(start, token.start()).strip()));
                start = token.end();
            }
        }
        parts.add(new SqlFragment(text.substring(start).strip()));
        return parts;
    }

    public boolean mentions(String column) {
        return tokens().stream().anyMatch(token -> means(token, column));
    }

    /** Whether one of the assignments sets the column. */
    public boolean assigns(String column) {
        return targets().stream().anyMatch(target -> means(target, column));
    }

    /** The expression that one of the assignments gives the column. */
    public Optional<SqlFragment> valueOf(String column) {
        return assignments().stream()
                .filter(one -> one.assigns(column) && one.text.contains("="))
                .findFirst()
                .map(one -> new SqlFragment(one.text.split("=", 2)[1].strip()));
    }

    /** Whether the expression is one text, whole number or boolean, perhaps with a cast. */
    public boolean isConstant() {
        return text.matches("(?i)((?:'[^']*+')++|-?\\d++|true|false)(::[\\w.\"]++)?");
    }

    /** Whether the condition says only that the column is null. */
    public boolean isNullTestOf(String column) {
        return shape(column).equals("Cisnull");
    }

    /** The columns that the assignments set, as they are written. */
    public List<String> targets() {
        return assignments().stream()
                .flatMap(assignment -> assignment.tokens().stream().limit(1))
                .toList();
    }

    /** Whether the condition compares the column with constants by {@code =}, {@code IN} or {@code IS NULL}, or negates it. */
    public boolean fixes(String column) {
        return shape(column).matches("C=-?L|L=C|Cin[-L,]++|Cisnull|notC|CisnullorC=L|C=LorCisnull");
    }

    /** The tokens without parentheses, with C for the column and L for each literal. */
    private String shape(String column) {
        StringBuilder shape = new StringBuilder();
        for (String token : tokens()) {
            shape.append(means(token, column) ? "C" : isLiteral(token) ? "L" : token.toLowerCase(Locale.ROOT));
        }
        return shape.toString().replaceAll("[()]", "");
    }

    /** Whether the result depends on nothing but these columns, and so not on the time or on another table. */
    public boolean dependsOnlyOn(List<String> columns) {
        Predicate<String> known = token -> !Character.isLetter(token.charAt(0))
                || CONSTANT_WORDS.contains(token.toLowerCase(Locale.ROOT))
                || columns.stream().anyMatch(column -> means(token, column));
        List<String> tokens = tokens();
        for (int i = 0; i < tokens.size(); i++) {
            boolean typeOfLiteral = i > 1 && tokens.get(i - 1).equals("::") && isLiteral(tokens.get(i - 2));
            if (!typeOfLiteral && !known.test(tokens.get(i))) {
                return false;
            }
        }
        return true;
    }

    private static boolean isLiteral(String token) {
        return token.matches("(?is)['\"\\d].*|true|false");
    }

    private static boolean means(String token, String column) {
        String quote = token.substring(0, 1);
        return (quote.equals("\"") || quote.equals("`"))
                ? token.equals(quote + column.replace(quote, quote + quote) + quote)
                : token.equalsIgnoreCase(column);
    }

    static Optional<SqlFragment> of(String option) {
        return Optional.ofNullable(option).filter(text -> !text.isBlank()).map(SqlFragment::parse);
    }
}
