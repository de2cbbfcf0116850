package io.effectivelyonce.elasticsearch.client;

/**
 * Recognises outages that the server reports with a client error status. The errors are the same for a whole request
 * and for a single operation in a bulk request.
 */
public final class ClusterErrors {
    /** Describes a block for messages. */
    public static final String BLOCKED = "writing is blocked (index.blocks.*), or the whole cluster is";

    private ClusterErrors() {}

    /**
     * Returns whether the index or the cluster is blocked, by a user or because a disk is full. OpenSearch has a type
     * of its own for the block on new indices.
     */
    public static boolean isBlock(String type) {
        return type.equals("cluster_block_exception") || type.equals("index_create_block_exception");
    }

    /**
     * Returns whether the cluster has reached its limit of shards. The error loses its own type when the elected master
     * hands it on to another node.
     */
    public static boolean isShardLimit(String type, String reason) {
        return type.equals("validation_exception") || reason.startsWith("Validation Failed: 1: this action would add");
    }
}
