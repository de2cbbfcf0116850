package io.effectivelyonce.sink.collision;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/** Infers what it can about a connector's topics from the value of {@code topics.regex}, without querying Kafka. */
record TopicPattern(String regex) {
    private static final Pattern INNERMOST_GROUP = Pattern.compile("\\((?:\\?:)?([^()]*)\\)");
    private static final Pattern WILDCARD = Pattern.compile("[*+]|\\\\[dw]|\\[\\w-?\\w");
    private static final int MAX_ALTERNATIVES = 1_000;

    /** Returns whether the pattern has a wildcard, and so takes further topics as soon as somebody creates them. */
    boolean hasWildcard() {
        return WILDCARD.matcher(regex).find();
    }

    /** Returns the topics that the pattern spells out, as {@code (eu|us)\.orders} does. It may match others too. */
    List<String> spelledOut() {
        try {
            return alternatives(regex)
                    .limit(MAX_ALTERNATIVES)
                    .map(text -> text.replaceAll("[\\\\\\[\\]^$]", ""))
                    .filter(name -> name.matches("[\\w.-]+"))
                    .filter(Pattern.compile(regex).asMatchPredicate())
                    .distinct()
                    .toList();
        } catch (PatternSyntaxException e) {
            // Connect itself reports an invalid pattern.
            return List.of();
        }
    }

    private static Stream<String> alternatives(String text) {
        Matcher group = INNERMOST_GROUP.matcher(text);
        if (!group.find()) {
            return Stream.of(text.split("\\|", -1));
        }
        String before = text.substring(0, group.start());
        String after = text.substring(group.end());
        return alternatives(group.group(1)).flatMap(choice -> alternatives(before + choice + after));
    }
}
