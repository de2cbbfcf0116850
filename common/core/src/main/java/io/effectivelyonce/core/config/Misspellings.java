package io.effectivelyonce.core.config;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Detects misspelt keys, which differ from one of the plugin's keys by at most two letters. Connect ignores unknown
 * keys, so a typo would silently leave the default in effect.
 */
public final class Misspellings {
    private static final int NEAR = 2;

    private static final Set<String> CONNECT_KEYS = Set.of(
            "name",
            "topics",
            "topics.regex",
            "transforms",
            "predicates",
            "task.class",
            "tasks.max",
            "tasks.max.enforce");
    private static final Pattern CONNECT_FAMILIES =
            Pattern.compile("(transforms|predicates|errors|consumer\\.override|producer\\.override|admin\\.override"
                    + "|key\\.converter|value\\.converter|header\\.converter|connector|config)(\\..+)?");

    private final Set<String> ours;
    private final Predicate<String> othersKey;
    private final Set<String> families;

    /**
     * @param ours the keys of the plugin
     * @param othersKey whether a key is known to belong to something else, such as Connect or a driver, and is correct
     *     as it is
     */
    public Misspellings(Set<String> ours, Predicate<String> othersKey) {
        this(ours, othersKey, Set.of());
    }

    /**
     * @param families the first words, up to a dot, that only the plugin uses; an unknown key that starts with such a
     *     word is rejected even if it resembles no known key
     */
    public Misspellings(Set<String> ours, Predicate<String> othersKey, Set<String> families) {
        this.ours = Set.copyOf(ours);
        this.othersKey = othersKey;
        this.families = Set.copyOf(families);
    }

    /** The misspelt keys of a configuration, each with its error message. */
    public Map<String, String> in(Map<String, ?> config) {
        Map<String, String> problems = new TreeMap<>();
        for (String key : config.keySet()) {
            intended(key)
                    .ifPresent(meant -> problems.put(key, "unknown key '" + key + "'; did you mean '" + meant + "'?"));
        }
        return problems;
    }

    /** Returns the option that a misspelt key probably means; empty if the key isn't misspelt. */
    public Optional<String> intended(String key) {
        if (!isUnknown(key)) {
            return Optional.empty();
        }
        return families.contains(firstWord(key)) ? Optional.of(mostSimilar(key)) : nearest(key, NEAR);
    }

    /** Returns a warning for each unknown key. */
    public List<String> warnings(Set<String> keys) {
        return keys.stream()
                .filter(this::isUnknown)
                .sorted()
                .map(key -> "The unknown option '" + key + "' is ignored; the most similar option is '"
                        + mostSimilar(key) + "'")
                .toList();
    }

    private boolean isUnknown(String key) {
        return !ours.contains(key) && !othersKey.test(key);
    }

    /** Prefers a key with the same words in another order, which may also be one of Connect's. */
    private String mostSimilar(String key) {
        return Stream.concat(ours.stream(), CONNECT_KEYS.stream())
                .filter(known -> !known.equals(key) && words(known).equals(words(key)))
                .min(Comparator.naturalOrder())
                .or(() -> nearest(key, Integer.MAX_VALUE))
                .orElseThrow();
    }

    /** Returns the words of a key without their order and their plural, so that max.task equals tasks.max. */
    private static List<String> words(String key) {
        return Stream.of(key.split("\\.", -1))
                .map(word -> word.replaceFirst("s$", ""))
                .sorted()
                .toList();
    }

    /**
     * Returns the plugin's key that best fits this one among those within the distance. A key with the same first word
     * is preferred, then one that only continues this key, and then the nearest one.
     */
    private Optional<String> nearest(String key, int maxDistance) {
        Map<String, Integer> distances = ours.stream()
                .filter(known -> Math.abs(key.length() - known.length()) <= maxDistance)
                .collect(Collectors.toMap(known -> known, known -> distance(key, known)));
        return distances.keySet().stream()
                .filter(known -> distances.get(known) <= maxDistance)
                .min(Comparator.comparingInt((String known) -> firstWord(known).equals(firstWord(key)) ? 0 : 1)
                        .thenComparingInt(known -> known.startsWith(key + ".") ? 0 : 1)
                        .thenComparingInt(distances::get)
                        .thenComparing(known -> known));
    }

    /** Returns the part of a key before its first dot. */
    public static String firstWord(String key) {
        int dot = key.indexOf('.');
        return dot < 0 ? key : key.substring(0, dot);
    }

    /** Returns whether Connect itself reads this key of a connector. */
    public static boolean belongsToConnect(String key) {
        return CONNECT_KEYS.contains(key) || CONNECT_FAMILIES.matcher(key).matches();
    }

    /** Returns the optimal string alignment distance, in which a swap of two adjacent letters counts as one change. */
    public static int distance(String a, String b) {
        // d[i][j] is the distance between the first i letters of a and the first j letters of b.
        int[][] d = new int[a.length() + 1][b.length() + 1];
        for (int i = 0; i <= a.length(); i++) {
            for (int j = 0; j <= b.length(); j++) {
                if (i == 0 || j == 0) {
                    d[i][j] = i + j;
                    continue;
                }
                int substitution = a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1;
                d[i][j] = Math.min(d[i - 1][j - 1] + substitution, Math.min(d[i - 1][j], d[i][j - 1]) + 1);
                if (i > 1 && j > 1 && a.charAt(i - 1) == b.charAt(j - 2) && a.charAt(i - 2) == b.charAt(j - 1)) {
                    d[i][j] = Math.min(d[i][j], d[i - 2][j - 2] + 1);
                }
            }
        }
        return d[a.length()][b.length()];
    }

    /**
     * Returns whether two names of fields differ only in case, underscores and hyphens, or, if they aren't short, also
     * by one letter.
     */
    public static boolean areSimilarNames(String name, String other) {
        String a = name.toLowerCase(Locale.ROOT).replaceAll("[-_]", "");
        String b = other.toLowerCase(Locale.ROOT).replaceAll("[-_]", "");
        return a.equals(b) || (b.length() > 4 && Math.abs(a.length() - b.length()) <= 1 && distance(a, b) == 1);
    }
}
