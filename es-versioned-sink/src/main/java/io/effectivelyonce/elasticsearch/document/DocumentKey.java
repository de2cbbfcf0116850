package io.effectivelyonce.elasticsearch.document;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Identifies a document. The server compares the versions of operations with the same key.
 *
 * @param routing the value that selects the shard; empty if the ID selects it. The same ID with a different routing
 *     value may be in a different shard, where it is a different document
 */
public record DocumentKey(String index, String id, Optional<String> routing) {
    /** The same document under another name of its index. */
    public DocumentKey in(String name) {
        return new DocumentKey(name, id, routing);
    }

    /** Returns the document's entry in a multi-get request. */
    public Map<String, String> address() {
        Map<String, String> address = new HashMap<>(Map.of("_index", index, "_id", id));
        routing.ifPresent(value -> address.put("routing", value));
        return address;
    }
}
