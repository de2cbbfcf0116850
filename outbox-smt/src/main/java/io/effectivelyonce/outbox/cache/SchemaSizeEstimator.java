package io.effectivelyonce.outbox.cache;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;

/** Estimates how many bytes a schema takes, including its key in the cache. */
final class SchemaSizeEstimator {
    /** The size of an entry, a field or a schema without its strings. */
    static final int OF_NODE = 150;

    private SchemaSizeEstimator() {}

    static int of(Schema schema) {
        return (int) Math.min(Integer.MAX_VALUE, weigh(schema, Collections.newSetFromMap(new IdentityHashMap<>())));
    }

    /** A struct counts once, because it may contain itself. */
    private static long weigh(Schema schema, Set<Schema> seen) {
        if (schema.type() == Schema.Type.STRUCT && !seen.add(schema)) {
            return OF_NODE;
        }
        long weight = OF_NODE + (schema.name() == null ? 0 : 2L * schema.name().length());
        return switch (schema.type()) {
            case STRUCT -> {
                for (Field field : schema.fields()) {
                    weight += 2L * field.name().length() + weigh(field.schema(), seen);
                }
                yield weight;
            }
            case ARRAY -> weight + weigh(schema.valueSchema(), seen);
            case MAP -> weight + weigh(schema.keySchema(), seen) + weigh(schema.valueSchema(), seen);
            default -> weight;
        };
    }
}
