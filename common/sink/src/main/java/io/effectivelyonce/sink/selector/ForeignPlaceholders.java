package io.effectivelyonce.sink.selector;

import io.effectivelyonce.core.config.Misspellings;
import io.effectivelyonce.core.config.OptionRules;
import io.effectivelyonce.core.config.Risk;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds placeholders in the syntax of other tools, which a sink would send or store as plain text. Each constant is a
 * kind of template, with the forms that have no other usual meaning in it.
 */
public enum ForeignPlaceholders {
    /** In a string of SQL, a name in single braces is usually an array or a JSON path. */
    SQL(":%s, outside of any quotes", Forms.DOLLAR_BRACES, Forms.DOUBLE_BRACES, Forms.DOLLAR),
    TEXT("${%s}", Forms.DOUBLE_BRACES, Forms.BRACES, Forms.DOLLAR, Forms.COLON_AS_VALUE, Forms.JSON_PATH),
    /** GraphQL has its own use for single braces and for variables with a dollar sign. */
    GRAPHQL("${%s}", Forms.DOUBLE_BRACES),
    MUSTACHE("{{%s}}", Forms.BRACES, Forms.DOLLAR);

    /** Each of these regular expressions has the placeholder's name as its only group. */
    private static final class Forms {
        /** Matches a name such as {@code order.id} or {@code order-id}. */
        private static final String NAME = "([\\p{L}_](?:[.-]?[\\p{L}\\p{N}_]){0,100}+)";

        /** Matches a selector of ours, such as {@code value.id}. */
        private static final String SELECTOR = "((?:key|value|header)\\.[\\w.]++)";

        /** Matches <code>${name}</code> and <code>${name:-default}</code>. */
        static final String DOLLAR_BRACES = "\\$\\{ *" + NAME + "[^{}]*}";

        /** Matches <code>{{name}}</code> and <code>{{ .name | filter }}</code>. */
        static final String DOUBLE_BRACES = "\\{\\{[ #.$]*" + NAME + " *(?:\\|[^{}]*)?}}";

        /** Matches <code>{name}</code>. */
        static final String BRACES = "(?<![${])\\{" + NAME + "}";

        /** Matches {@code $name} where a value begins, but not a name in JSON such as {@code "$ref":}. */
        static final String DOLLAR = "(?<=[\"'=: >])\\$" + NAME + "(?![$=]|\"\\s*:)";

        /** Matches {@code :name} as a whole value or part of a path, as in {@code /orders/:name}. */
        static final String COLON_AS_VALUE = "(?<=[\"/=]):" + NAME + "(?=[\"/&?]|$)";

        /** Matches {@code $.name} at the beginning of a value. */
        static final String JSON_PATH = "(?<=[\"=])\\$\\." + NAME;

        /** These forms are foreign in every kind of template. */
        static final List<String> EVERYWHERE = List.of(
                // #{name}, %{[name]} and @{name}
                "[#%@]\\{[ \\[]*" + NAME + "[ \\]]*}",
                // $(name) and %(name)
                "[$%]\\(" + NAME + "\\)",
                // <%= name %>
                "<%= *" + NAME + " *%>",
                // {value.id}
                "(?<![${])\\{" + SELECTOR + "}",
                // $value.id
                "\\$" + SELECTOR,
                // $key and $topic, as in orders-$topic
                "(?<=^|[/_-])\\$(key|topic)\\b");
    }

    private static final Pattern SQL_PARAMETER = Pattern.compile("(?<!:):\\p{L}");

    private static final Pattern FIELD_SELECTOR = Pattern.compile("(key|value|header)\\..+");

    /** Matches the end of a string of SQL, unless a cast makes it an array. */
    private static final Pattern END_OF_STRING = Pattern.compile("'(?!'|::\\w+\\[)");

    /** Matches a call of replace or regexp_replace up to its second argument. */
    private static final Pattern REPLACE = Pattern.compile("(?i)replace\\s*\\([^(),]*,\\s*$");

    private final String syntax;
    private final Pattern forms;

    /**
     * @param syntax the right form of a placeholder in this kind of template, with {@code %s} for its name
     * @param ofThisKind the forms that are foreign in this kind, beside those that are foreign in all
     */
    ForeignPlaceholders(String syntax, String... ofThisKind) {
        this.syntax = syntax;
        this.forms = Pattern.compile(String.join("|", Forms.EVERYWHERE) + "|" + String.join("|", ofThisKind));
    }

    public boolean occurIn(String text) {
        return find(text).isPresent();
    }

    /**
     * Rejects a foreign placeholder that is evidently meant for the sink. Any other may be meant for the endpoint, and
     * gets only a {@link #warning}.
     */
    public void check(String option, String text, OptionRules rules) {
        findAll(text).filter(found -> isMeantForSink(found, text)).findFirst().ifPresent(found -> {
            String name = nameOf(found);
            rules.reportRisk(
                    option,
                    Risk.LITERAL_PLACEHOLDERS,
                    found.group().endsWith(name)
                            ? message(option, "a word of the form $value.name", "name")
                            : message(option, found.group(), name));
        });
    }

    /**
     * A placeholder is meant for the sink if it contains one of our selectors, or if it is a whole string of SQL other
     * than the search text of replace. JSON paths, which begin with a dollar sign, have their own use for such names.
     */
    private boolean isMeantForSink(MatchResult found, String text) {
        boolean hasSelector = FIELD_SELECTOR.matcher(nameOf(found)).matches();
        if (this != SQL) {
            return hasSelector && !found.group().startsWith("$.");
        }
        boolean isWholeString = text.startsWith("'", found.start() - 1)
                && END_OF_STRING.matcher(text.substring(found.end())).lookingAt();
        return found.group().endsWith("}")
                && (hasSelector || (isWholeString && !isSearchText(text, found.start() - 1)));
    }

    /** Returns whether the string at this position is the search text of replace, which fills a stored template. */
    private static boolean isSearchText(String sql, int start) {
        String before = sql.substring(0, start).replaceAll("'[^']*'", "");
        String longer;
        do {
            longer = before;
            before = longer.replaceAll("\\([^()]*\\)", "");
        } while (!before.equals(longer));
        return REPLACE.matcher(before).find();
    }

    /** Returns a warning that quotes the first foreign placeholder in an option's text, and shows its right form. */
    public Optional<String> warning(String option, String text) {
        return find(text).map(found -> {
            String name = nameOf(found);
            // A word without closing brackets may be the beginning of a secret that a config provider has inserted.
            boolean mayBeSecret = found.group().endsWith(name) && !isSelector(name);
            return mayBeSecret
                    ? message(option, "a word of the form " + found.group().replace(name, "name"), "name")
                    : message(option, found.group(), name);
        });
    }

    /** Returns the warning for an option that may contain a secret, of which it quotes nothing. */
    public Optional<String> warningForSecret(String option, String text) {
        return occurIn(text) ? Optional.of(message(option, "a placeholder of another tool", "name")) : Optional.empty();
    }

    private Optional<MatchResult> find(String text) {
        return findAll(text).findFirst();
    }

    /**
     * Beside working placeholders, a word such as $pageview or $oid is probably meant for the endpoint, or is part of
     * the data.
     */
    private Stream<MatchResult> findAll(String text) {
        boolean hasWorkingPlaceholders = switch (this) {
            case SQL -> SQL_PARAMETER.matcher(text).find();
            case MUSTACHE -> text.contains("{{");
            case TEXT, GRAPHQL -> text.contains("${");
        };
        return forms.matcher(text).results().filter(found -> !(hasWorkingPlaceholders && isPlainDollarWord(found)));
    }

    /** Returns whether the match is a dollar sign and a name that is no selector, such as {@code $oid}. */
    private static boolean isPlainDollarWord(MatchResult found) {
        return !isSelector(nameOf(found)) && found.group().equals("$" + nameOf(found));
    }

    /** Each alternative of the pattern has one group, so the name is in the only group that has matched. */
    private static String nameOf(MatchResult found) {
        return IntStream.rangeClosed(1, found.groupCount())
                .mapToObj(found::group)
                .filter(Objects::nonNull)
                .findFirst()
                .orElseThrow();
    }

    /**
     * Returns whether the name is a complete selector, such as {@code key.id}, and so needs no {@code value.} before
     * it.
     */
    private static boolean isSelector(String name) {
        return name.equals("event.id")
                || SelectorRoot.of(Misspellings.firstWord(name)).isPresent();
    }

    private String message(String option, String found, String name) {
        return option + " has " + found + ", which is plain text here; for a value from the record, write "
                + syntax.formatted(isSelector(name) ? name : "value." + name);
    }
}
