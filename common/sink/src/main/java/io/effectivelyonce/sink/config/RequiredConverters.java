package io.effectivelyonce.sink.config;

import io.effectivelyonce.core.config.OptionRules;
import io.effectivelyonce.core.config.RawOptions;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Requires a sink to specify its converters. They determine its IDs, keys and values, and a sink cannot see the
 * worker's converters, which Connect would use otherwise.
 */
public final class RequiredConverters {
    public static final String KEY = "key.converter";
    public static final String VALUE = "value.converter";
    public static final String HEADER = "header.converter";
    public static final String STRINGS = "org.apache.kafka.connect.storage.StringConverter";

    private RequiredConverters() {}

    /** Returns the converter options that the sink requires and the configuration lacks. */
    public static List<String> missing(Map<String, String> props, BooleanSupplier readsHeaders) {
        return Stream.of(KEY, VALUE, HEADER)
                .filter(option -> RawOptions.text(props, option).isEmpty())
                .filter(option -> !option.equals(HEADER) || readsHeaders.getAsBoolean())
                .toList();
    }

    public static void check(Map<String, String> props, BooleanSupplier readsHeaders, OptionRules rules) {
        for (String option : missing(props, readsHeaders)) {
            rules.report(option, option + " is required, because " + reasonAndExample(option));
        }
    }

    private static String reasonAndExample(String option) {
        String existing = " If this connector has already run, copy the worker's " + option + " with all its options,"
                + " because a different converter can change stored IDs, keys and versions; effectively-once preview"
                + " --upgrade prints those lines. For a new connector";
        return switch (option) {
            case KEY ->
                "the worker's converter may not fit the topic." + existing + " with string keys, set:\n" + KEY + "="
                        + STRINGS;
            case VALUE ->
                "the worker's converter may not fit the topic, or may change numbers and nulls." + existing
                        + " with JSON values, set:\n" + VALUE + "=io.effectivelyonce.sink.json.ExactJsonConverter";
            default ->
                "the sink reads a header, and Connect's default converter turns 007 into 7." + existing
                        + ", or for SQL statements that bind a header, set:\n"
                        + HEADER + "=" + STRINGS;
        };
    }
}
