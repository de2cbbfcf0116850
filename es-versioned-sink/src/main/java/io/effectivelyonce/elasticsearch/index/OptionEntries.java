package io.effectivelyonce.elasticsearch.index;

import io.effectivelyonce.sink.traits.StoredOptions;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps the {@link StoredOptions} in the {@code _meta} of an index. Each connector has an entry under its name, because
 * two connectors can find the same document ID in different parts of their records. A renamed connector takes over the
 * entry of its earlier name.
 *
 * @param options empty for a sink that neither stores nor compares its options
 */
public record OptionEntries(Optional<StoredOptions> options) {
    public static final OptionEntries NONE = new OptionEntries(Optional.empty());

    private static final String OPTIONS = "options";

    /** Returns the changes that the configuration doesn't accept, by the option that would accept them. */
    Map<String, String> problems(IndexState.Concrete index) {
        return options.map(own -> own.problems(own.changes("index " + index.name(), text(own, index.meta()))))
                .orElse(Map.of());
    }

    /** Returns the same {@code _meta} with the connector's present options. */
    Map<String, Object> addTo(Map<String, Object> meta) {
        if (options.isEmpty()) {
            return meta;
        }
        StoredOptions own = options.get();
        Map<Object, Object> entries = new LinkedHashMap<>(entries(meta));
        entries.put(own.names().get(0), own.updated("", text(own, meta)));
        return IndexMeta.put(meta, OPTIONS, entries);
    }

    /** Returns the change that stores the present options. A data stream's backing index takes no such change. */
    Optional<Map<String, Object>> mappingChange(IndexState.Concrete index) {
        Map<String, Object> meta = addTo(index.meta());
        return index.ofDataStream() || meta.equals(index.meta())
                ? Optional.empty()
                : Optional.of(Map.of("_meta", meta));
    }

    private static String text(StoredOptions own, Map<String, Object> meta) {
        Map<?, ?> entries = entries(meta);
        return own.names().stream()
                .filter(entries::containsKey)
                .findFirst()
                .map(name -> String.valueOf(entries.get(name)))
                .orElse("");
    }

    private static Map<?, ?> entries(Map<String, Object> meta) {
        return IndexMeta.entries(meta).get(OPTIONS) instanceof Map<?, ?> entries ? entries : Map.of();
    }
}
