package io.effectivelyonce.elasticsearch.config;

import io.effectivelyonce.core.config.OptionGroup;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigDef.Range;

/** Options for the size of bulk requests and for retries. */
public final class BatchOptions {
    static final String BATCH_SIZE = "batch.size";
    static final String BULK_BYTES = "bulk.size.bytes";
    static final String LINGER = "linger.ms";
    static final String IN_FLIGHT = "max.in.flight.requests";
    static final String BUFFERED = "max.buffered.records";

    public static final String UNAVAILABLE_INDEX_TIMEOUT = "unavailable.index.timeout.ms";

    private BatchOptions() {}

    static void addTo(ConfigDef definitions) {
        batches(new OptionGroup(definitions, "Batches"));
        retries(new OptionGroup(definitions, "Retries"));
    }

    private static void batches(OptionGroup group) {
        group.add(
                        BATCH_SIZE,
                        ConfigDef.Type.INT,
                        2_000,
                        Range.between(1, 100_000),
                        Importance.MEDIUM,
                        "The maximum number of operations per bulk request.")
                .add(
                        BULK_BYTES,
                        ConfigDef.Type.INT,
                        5 * 1024 * 1024,
                        Range.between(1_024, 100 * 1024 * 1024),
                        Importance.MEDIUM,
                        "The maximum size of a bulk request, in bytes. A larger document is sent alone. Keep it"
                                + " below the server's http.max_content_length (100 MB by default) and any proxy limit.")
                .add(
                        LINGER,
                        ConfigDef.Type.LONG,
                        1L,
                        Range.between(0, 60_000),
                        Importance.LOW,
                        "How long a partly filled bulk request waits for more records, in milliseconds.")
                .add(
                        IN_FLIGHT,
                        ConfigDef.Type.INT,
                        5,
                        Range.between(1, 1_000),
                        Importance.MEDIUM,
                        "The maximum number of concurrent bulk requests per task. A document is never in two"
                                + " requests at once.")
                .add(
                        BUFFERED,
                        ConfigDef.Type.INT,
                        12_000,
                        Range.atLeast(1),
                        Importance.LOW,
                        "The number of pending records at which a task pauses its partitions. It must be at"
                                + " least batch.size * max.in.flight.requests, and the default is raised to match.");
    }

    private static void retries(OptionGroup group) {
        group.add(
                UNAVAILABLE_INDEX_TIMEOUT,
                ConfigDef.Type.LONG,
                -1L,
                Range.atLeast(-1),
                Importance.LOW,
                "How long records wait for an unwritable index, in milliseconds; -1 waits forever. The"
                        + " records are then rejected, even if the cause is a cluster-wide block due to full disks.");
    }
}
