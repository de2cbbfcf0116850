package io.effectivelyonce.core.config;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Reads keys that the plugin doesn't define, such as Connect's own keys or those of another connector. */
public final class RawOptions {
    private RawOptions() {}

    /** Returns the value without spaces around it; empty if the option isn't set. */
    public static String text(Map<String, String> props, String key) {
        return props.getOrDefault(key, "").trim();
    }

    /** Returns the elements of a list that aren't empty. */
    public static List<String> list(Map<String, String> props, String key) {
        return split(text(props, key));
    }

    public static List<String> split(String list) {
        return Stream.of(list.split(","))
                .map(String::trim)
                .filter(element -> !element.isEmpty())
                .toList();
    }
}
