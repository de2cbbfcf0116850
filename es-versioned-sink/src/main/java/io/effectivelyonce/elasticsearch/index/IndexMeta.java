package io.effectivelyonce.elasticsearch.index;

import io.effectivelyonce.sink.inspect.DeleteEntries;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads and changes the sink's entries in the {@code _meta} of a mapping. One of them is the version source, which
 * records where the versions of the index come from. Versions from different sources can't be compared: after a change
 * to lower versions, every write would be a version conflict, which counts as success, and no document would ever
 * change again.
 *
 * <p>Other programs may have entries in {@code _meta} as well, and each write replaces all of it, so their entries are
 * written back unchanged.
 */
final class IndexMeta {
    private static final String OURS = DeleteEntries.META;
    private static final String SOURCE = "version.from";

    /** Its value says since when the index's hard deletes have {@link DeleteEntries}. */
    private static final String DELETES = DeleteEntries.IN_USE;

    private static final String SINCE_CREATION = "since-creation";
    private static final String SINCE_LATER = "since-later";

    /** Says that the index has taken the place of one that was deleted under a running task. */
    private static final String INCOMPLETE = "incomplete";

    /** Its value is the ID of an entry among the {@link DeleteEntries} that stays as long as the others. */
    private static final String SENTINEL = "sentinel";

    private IndexMeta() {}

    /** The recorded version source; empty if there is none. */
    static String versionSource(Map<String, Object> meta) {
        return entries(meta).get(SOURCE) instanceof String source ? source : "";
    }

    /** The same {@code _meta} with this version source. */
    static Map<String, Object> put(Map<String, Object> meta, String source) {
        return put(meta, SOURCE, source);
    }

    /** The recorded lives of the index, the newest first, to which its {@link DeleteEntries} belong. */
    static List<String> lives(Map<String, Object> meta) {
        return entries(meta).get(DeleteEntries.LIVES) instanceof List<?> lives
                ? lives.stream().map(String::valueOf).toList()
                : List.of();
    }

    /** The oldest recorded life, which an index shares with all its copies. */
    static Optional<String> firstLife(Map<String, Object> meta) {
        return lives(meta).stream().reduce((newer, older) -> older);
    }

    /** Whether the newest life was recorded for the index of this name, and not for one that it is a copy of. */
    static boolean hasOwnLife(Map<String, Object> meta, String index) {
        return index.equals(entries(meta).get(DeleteEntries.OWNER));
    }

    static Map<String, Object> withLives(Map<String, Object> meta, String index, List<String> lives) {
        return put(put(meta, DeleteEntries.LIVES, lives), DeleteEntries.OWNER, index);
    }

    static boolean hasDeleteEntries(Map<String, Object> meta) {
        return entries(meta).containsKey(DELETES);
    }

    static boolean hasEntriesSinceCreation(Map<String, Object> meta) {
        return SINCE_CREATION.equals(entries(meta).get(DELETES));
    }

    static Map<String, Object> withDeleteEntries(Map<String, Object> meta, boolean sinceCreation) {
        return put(meta, DELETES, sinceCreation ? SINCE_CREATION : SINCE_LATER);
    }

    static Optional<String> sentinel(Map<String, Object> meta) {
        return entries(meta).get(SENTINEL) instanceof String id ? Optional.of(id) : Optional.empty();
    }

    static Map<String, Object> withSentinel(Map<String, Object> meta, String id) {
        return put(meta, SENTINEL, id);
    }

    static boolean isIncomplete(Map<String, Object> meta) {
        return entries(meta).containsKey(INCOMPLETE);
    }

    static Map<String, Object> asIncomplete(Map<String, Object> meta) {
        return put(meta, INCOMPLETE, true);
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
