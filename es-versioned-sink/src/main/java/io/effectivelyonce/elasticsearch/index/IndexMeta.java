package io.effectivelyonce.elasticsearch.index;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Reads and changes the sink's entries in the {@code _meta} of a mapping. One of them is the version source, which says
 * where the versions of the index come from. Versions from different sources can't be compared: after a change to lower
 * versions, every write would be a version conflict, which counts as success, and no document would ever change again.
 *
 * <p>Other programs may have entries in {@code _meta} as well, and each write replaces all of it, so their entries are
 * written back unchanged.
 */
final class IndexMeta {
    private static final String OURS = "effectively-once";
    private static final String SOURCE = "version.from";

    private IndexMeta() {}

    /** The recorded version source; empty if there is none. */
    static String versionSource(Map<String, Object> meta) {
        return entries(meta).get(SOURCE) instanceof String source ? source : "";
    }

    /** The same {@code _meta} with this version source. */
    static Map<String, Object> put(Map<String, Object> meta, String source) {
        return put(meta, SOURCE, source);
    }

    /** The sink's own entries in {@code _meta}. */
    static Map<?, ?> entries(Map<String, Object> meta) {
        return meta.get(OURS) instanceof Map<?, ?> ours ? ours : Map.of();
    }

    /** The same {@code _meta} with this entry of the sink. */
    static Map<String, Object> put(Map<String, Object> meta, String entry, Object value) {
        Map<String, Object> changed = new LinkedHashMap<>(meta);
        Map<Object, Object> ours = new LinkedHashMap<>(entries(meta));
        ours.put(entry, value);
        changed.put(OURS, ours);
        return changed;
    }
}
