package io.effectivelyonce.core.config;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds values that still contain a reference such as {@code ${env:NAME}}. Connect leaves a reference unchanged,
 * without an error, if the worker has no provider of that name or the provider doesn't know the key. Any other message
 * about the value would mislead.
 */
public final class UnresolvedReferences {
    /**
     * Matches a reference to a config provider. A template's placeholder doesn't match, even if its time pattern or its
     * default contains a colon.
     */
    private static final Pattern REFERENCE = Pattern.compile("\\$\\{(?!timestamp\\.)([^}:?]+):[^}]*}");

    private UnresolvedReferences() {}

    /**
     * The keys whose value contains a reference, each with its error message. The message includes the reference, never
     * the rest of the value.
     *
     * @param ours selects the keys that are checked
     */
    public static Map<String, String> in(Map<String, String> config, Predicate<String> ours) {
        Map<String, String> problems = new TreeMap<>();
        config.forEach((key, value) -> {
            Matcher reference = REFERENCE.matcher(value == null ? "" : value);
            if (ours.test(key) && reference.find()) {
                problems.put(
                        key,
                        "holds " + reference.group()
                                + ", which the worker has not resolved: the worker needs a config provider named '"
                                + reference.group(1)
                                + "' (config.providers in the worker's properties) with permission to read it, and"
                                + " the referenced entry must exist. A byte order mark hides the first entry of a"
                                + " file");
            }
        });
        return problems;
    }
}
