package io.effectivelyonce.elasticsearch.document;

import io.effectivelyonce.elasticsearch.config.VersionType;
import io.effectivelyonce.sink.json.UnavailableValue;
import io.effectivelyonce.sink.json.ValueFormat;
import java.util.Map;
import java.util.Optional;

/** Operations for tests, on documents of one index. */
public final class TestOperations {
    private static final BulkOperationSerializer SERIALIZER =
            new BulkOperationSerializer(VersionType.EXTERNAL, Optional.empty(), format(true), Optional.empty());

    private TestOperations() {}

    static ValueFormat format(boolean compactMaps) {
        return new ValueFormat(compactMaps, false, new UnavailableValue("__debezium_unavailable_value"));
    }

    public static BulkOperation write(String id, long version) {
        return SERIALIZER.index(key(id), version, null, Map.of());
    }

    public static BulkOperation writeTo(String index) {
        return SERIALIZER.index(new DocumentKey(index, "a", Optional.empty()), 1, null, Map.of());
    }

    static BulkOperation document(String json) {
        return SERIALIZER.index(key("a"), 1, null, json);
    }

    public static BulkOperation routed(String id, String routing) {
        return SERIALIZER.index(new DocumentKey("products", id, Optional.of(routing)), 1, null, Map.of());
    }

    public static BulkOperation delete(String id, long version) {
        return SERIALIZER.delete(key(id), version).winningTie();
    }

    public static DocumentKey key(String id) {
        return new DocumentKey("products", id, Optional.empty());
    }

    /** As in {@code write a 1}. */
    public static String text(BulkOperation operation) {
        return (operation.removes() ? "delete " : "write ") + operation.key().id() + " " + operation.version();
    }
}
