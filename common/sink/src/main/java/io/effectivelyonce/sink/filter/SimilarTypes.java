package io.effectivelyonce.sink.filter;

import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Detects whether two event types are different spellings of the same name. */
final class SimilarTypes {
    /** Matches punctuation, unless it belongs to a number such as -1.5, or ends a value such as A+ or C#. */
    private static final Pattern PUNCTUATION = Pattern.compile("(?!(?<=\\d).\\d|^-\\d|[+#-]+$)[\\p{Punct}\\s]");

    /** Matches a package or a namespace before a capitalised name. */
    private static final Pattern PACKAGE = Pattern.compile("^\"?[\\w.:/$+\\\\-]*[.:/$+\\\\](?=\\p{Lu})");

    /** Matches the assembly that .NET appends to the name of a type. */
    private static final Pattern ASSEMBLY = Pattern.compile(",.*");

    private SimilarTypes() {}

    /**
     * Returns whether the types differ only in case and punctuation, or also in that only one of them has a package or
     * an assembly, as com.shop.OrderPaid and OrderPaid do.
     */
    static boolean areSimilar(String one, String other) {
        return hasName(one, normalize(other)) || hasName(other, normalize(one));
    }

    private static boolean hasName(String type, String name) {
        String className = ASSEMBLY.matcher(type).replaceFirst("");
        return !name.isEmpty()
                && Stream.of(type, className, PACKAGE.matcher(className).replaceFirst(""))
                        .map(SimilarTypes::normalize)
                        .anyMatch(name::equals);
    }

    private static String normalize(String type) {
        return PUNCTUATION.matcher(type).replaceAll("").toLowerCase(Locale.ROOT);
    }
}
