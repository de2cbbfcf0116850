package io.effectivelyonce.elasticsearch.index;

import io.effectivelyonce.sink.json.JsonObjects;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** The settings and the mapping that the user has configured for created indices. */
record CreateIndexRequest(Map<String, Object> settings, Map<String, Object> mapping) {

    /**
     * The body of the request, including what writes with versions require: the version source, and
     * {@code index.gc_deletes}.
     */
    String body(String versionSource, Optional<Duration> gcDeletes) {
        Map<String, Object> allSettings = new LinkedHashMap<>(settings);
        if (gcDeletes.isPresent() && !setsGcDeletes()) {
            allSettings.put("index.gc_deletes", gcDeletes.get().toMillis() + "ms");
        }
        Map<String, Object> fullMapping = new LinkedHashMap<>(mapping);
        fullMapping.put("_meta", IndexMeta.put(IndexState.metaOf(mapping), versionSource));
        return JsonObjects.text(Map.of("settings", allSettings, "mappings", fullMapping));
    }

    /** The server takes a setting in three spellings. */
    private boolean setsGcDeletes() {
        return settings.containsKey("index.gc_deletes")
                || settings.containsKey("gc_deletes")
                || (settings.get("index") instanceof Map<?, ?> nested && nested.containsKey("gc_deletes"));
    }
}
