package io.effectivelyonce.outbox.cache;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.apache.kafka.connect.data.Schema;

/**
 * Caches the most recently used results of a pure function. Belongs to one task, so it is used by one thread.
 *
 * <p>The limit applies to the size of the results and not to their number, because the size depends on the content of
 * the rows: documents that all have different fields, or very long strings, must not fill the heap of a worker. A
 * result that is larger than the whole cache is not cached.
 */
public final class BoundedCache<K, V> {
    /** The limit in bytes, roughly. */
    static final int CAPACITY = 4 << 20;

    private record Entry<V>(V result, int weight) {}

    private final ToIntFunction<? super Map.Entry<K, V>> weight;
    private final Map<K, Entry<V>> entries = new LinkedHashMap<>(16, 0.75f, true);
    private int load;

    private BoundedCache(ToIntFunction<? super Map.Entry<K, V>> weight) {
        this.weight = weight;
    }

    /** A cache whose keys are strings, with small results. */
    public static <V> BoundedCache<String, V> withStringKeys() {
        return new BoundedCache<>(
                entry -> SchemaSizeEstimator.OF_NODE + 2 * entry.getKey().length());
    }

    /** A cache of schemas, whose keys are about as large as the schemas. */
    public static <K> BoundedCache<K, Schema> ofSchemas() {
        return new BoundedCache<>(entry -> SchemaSizeEstimator.of(entry.getValue()));
    }

    public V get(K key, Function<? super K, ? extends V> result) {
        Entry<V> known = entries.get(key);
        if (known != null) {
            return known.result;
        }
        V computed = result.apply(key);
        store(key, computed);
        return computed;
    }

    private void store(K key, V result) {
        int size = weight.applyAsInt(Map.entry(key, result));
        if (size > CAPACITY) {
            return;
        }
        entries.put(key, new Entry<>(result, size));
        load += size;
        Iterator<Entry<V>> eldest = entries.values().iterator();
        while (load > CAPACITY) {
            load -= eldest.next().weight;
            eldest.remove();
        }
    }

    int size() {
        return entries.size();
    }
}
