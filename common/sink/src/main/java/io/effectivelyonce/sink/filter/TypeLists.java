package io.effectivelyonce.sink.filter;

import static io.effectivelyonce.sink.filter.EventFilter.FROM;
import static io.effectivelyonce.sink.filter.EventFilter.IN;

import io.effectivelyonce.core.config.OptionRules;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.core.config.RawOptions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Parses and validates the options that list event types: the connector's {@code when.in}, and the nested lists of
 * statements and deletes. A statement sees only the records that match {@code when.in}.
 */
public final class TypeLists {
    private static final Pattern NOT_A_LIST = Pattern.compile("[|;*\"\\[]");

    /** Matches a type and the comma after it. The name of a generic type of .NET has a backtick of its own. */
    private static final Pattern ENTRY = Pattern.compile("\\s*(?:`(?<quoted>.+?)`\\s*|(?<plain>[^,]*)),");

    private TypeLists() {}

    /** Returns the types that an option lists. Commas separate them, except within backticks around a whole type. */
    public static List<String> of(OptionValues values, String option) {
        String text = RawOptions.text(values.configured(), option);
        List<String> types = new ArrayList<>();
        Matcher entry = ENTRY.matcher(text.isEmpty() ? "" : text + ",");
        while (entry.find()) {
            types.add(entry.group("quoted") == null ? entry.group("plain").trim() : entry.group("quoted"));
        }
        return types;
    }

    /** Returns, for each listed type, the options that list it. */
    public static Map<String, Set<String>> optionsByType(OptionValues values) {
        Map<String, Set<String>> options = new HashMap<>();
        values.configured().keySet().stream()
                .filter(key -> key.endsWith(IN))
                .forEach(key -> of(values, key)
                        .forEach(type -> options.computeIfAbsent(type, first -> new HashSet<>())
                                .add(key)));
        return options;
    }

    public static List<String> warnings(OptionValues values) {
        List<String> warnings = new ArrayList<>();
        if (values.isConfigured(FROM)
                && !values.isSet(IN)
                && innerLists(values).allMatch(list -> values.isSet(fromOf(list)))) {
            warnings.add(FROM + " has no effect without " + IN + ": every record is handled");
        }
        values.configured().forEach((key, value) -> {
            if (key.endsWith(IN)
                    && !value.contains("`")
                    && NOT_A_LIST.matcher(value).find()) {
                warnings.add(key + " is matched literally, so patterns don't work and quotes match only quotes;"
                        + " separate several values with commas");
            }
        });
        return warnings;
    }

    /** Rejects a statement that would never run for one of its types. {@link EventFilter} passes deletes anyway. */
    public static void check(OptionValues values, OptionRules rules) {
        if (!values.isSet(IN)) {
            return;
        }
        Set<String> passed = Set.copyOf(of(values, IN));
        String from = values.optional(FROM).orElse(EventFilter.DEFAULT_FROM);
        // Only the records show whether a list without a selector falls back on when.from. That is assumed if when.in
        // shares a type with an inner list.
        boolean fallsBack = innerLists(values).anyMatch(list -> !Collections.disjoint(passed, of(values, list)));
        for (String list : innerLists(values).toList()) {
            boolean readsSameType =
                    values.text(fromOf(list)).equals(from) || (fallsBack && !values.isSet(fromOf(list)));
            List<String> filtered = of(values, list).stream()
                    .filter(type -> !passed.contains(type))
                    .toList();
            if (readsSameType && !filtered.isEmpty() && !list.equals(EventFilter.DELETE_IN)) {
                rules.refuse(
                        list,
                        "has no effect for " + String.join(", ", filtered) + ", because " + IN
                                + " filters such records first; add these types to " + IN + ", or remove them here");
            }
        }
    }

    private static Stream<String> innerLists(OptionValues values) {
        return values.definedKeys().stream()
                .filter(key -> key.endsWith("." + IN) && values.isSet(key))
                .sorted();
    }

    static String fromOf(String list) {
        return list.substring(0, list.length() - IN.length()) + FROM;
    }
}
