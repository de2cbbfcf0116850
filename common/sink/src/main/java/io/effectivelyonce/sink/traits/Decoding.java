package io.effectivelyonce.sink.traits;

import io.effectivelyonce.core.config.RawOptions;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes the converters and transforms through which a sink reads its IDs and keys, for the {@link StoredOptions}.
 * Only transforms of the record's key are included. Most changes to value transforms don't affect the IDs, and the
 * exceptions can be detected only by comparing real records.
 */
final class Decoding {
    private static final String CONVERTER = ".converter";
    private static final String TRANSFORMS = "transforms";

    /** Decides whether the key is the payload of an envelope or the whole envelope. */
    private static final String KEY_SCHEMAS = "key.converter.schemas.enable";

    static final List<String> OPTIONS =
            List.of("key" + CONVERTER, KEY_SCHEMAS, "value" + CONVERTER, "header" + CONVERTER, TRANSFORMS);

    /** The options by which Kafka's transforms choose fields. Other options of a transform may contain secrets. */
    private static final List<String> FIELD_OPTIONS =
            List.of("field", "fields", "spec", "renames", "include", "exclude");

    private Decoding() {}

    /**
     * Returns the meaning of each option on which these selectors depend. A converter that the connector leaves to the
     * worker is unknown, so naming it later is no change.
     */
    static Map<String, String> of(Map<String, String> configured, List<String> selectors) {
        Map<String, String> meanings = new HashMap<>();
        for (String selector : selectors) {
            String part = selector.split("\\.", 2)[0].toLowerCase(Locale.ROOT);
            String converter = RawOptions.text(configured, part + CONVERTER);
            if (!converter.isEmpty()) {
                meanings.put(part + CONVERTER, meaningOf(part + CONVERTER, converter));
            }
            if (part.equals("key")) {
                meanings.put(TRANSFORMS, keyTransforms(configured));
                String hasSchemas = RawOptions.text(configured, KEY_SCHEMAS);
                if (!converter.isEmpty() && !hasSchemas.isEmpty()) {
                    meanings.put(KEY_SCHEMAS, hasSchemas.toLowerCase(Locale.ROOT));
                }
            }
        }
        return meanings;
    }

    /**
     * Connect accepts a converter's full name, its simple name, and that without its suffix. A header must be a string
     * to be an ID, so Connect's default converter for headers yields the same IDs as {@code StringConverter}.
     */
    static String meaningOf(String option, String value) {
        return option.endsWith(CONVERTER)
                ? simpleName(value).replaceFirst("Converter$", "").replace("SimpleHeader", "String") + "Converter"
                : value;
    }

    /** Returns a description such as {@code ValueToKey(sku) Cast$Key(string)}. */
    private static String keyTransforms(Map<String, String> configured) {
        return RawOptions.list(configured, TRANSFORMS).stream()
                .map(name -> TRANSFORMS + "." + name + ".")
                .flatMap(prefix -> describeIfOfKey(configured, prefix))
                .collect(Collectors.joining(" "));
    }

    private static Stream<String> describeIfOfKey(Map<String, String> configured, String prefix) {
        String type = simpleName(RawOptions.text(configured, prefix + "type"));
        String fields = FIELD_OPTIONS.stream()
                .flatMap(option -> RawOptions.list(configured, prefix + option).stream())
                .collect(Collectors.joining(","));
        return type.endsWith("Key") ? Stream.of(type + "(" + fields + ")") : Stream.empty();
    }

    private static String simpleName(String className) {
        return className.substring(className.lastIndexOf('.') + 1);
    }
}
