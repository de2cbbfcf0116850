package io.effectivelyonce.elasticsearch.bulk;

import io.effectivelyonce.core.Backoff;
import io.effectivelyonce.elasticsearch.queue.OperationQueue;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Waits until the replicas of shards have the same operations as the primary. */
final class GlobalCheckpoints {
    /** Replication takes no longer than this, unless there is a problem. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(2);

    private static final Duration FIRST_PAUSE = Duration.ofMillis(4);
    private static final Duration MAX_PAUSE = Duration.ofMillis(100);

    private final ShardClient client;
    private final OperationQueue queue;
    private final Duration maxWait;

    GlobalCheckpoints(ShardClient client, OperationQueue queue) {
        this(client, queue, MAX_WAIT);
    }

    GlobalCheckpoints(ShardClient client, OperationQueue queue, Duration maxWait) {
        this.maxWait = maxWait;
        this.client = client;
        this.queue = queue;
    }

    /**
     * Waits briefly until all copies have these operations, and all earlier ones, on disk.
     *
     * @param sequenceNumbers the sequence number of an operation for each shard
     * @return the shards for which this couldn't be confirmed
     */
    Set<Shard> await(Map<Shard, Long> sequenceNumbers) throws InterruptedException {
        Set<Shard> behind = new HashSet<>(sequenceNumbers.keySet());
        Backoff pauses = new Backoff(FIRST_PAUSE, MAX_PAUSE);
        long until = System.nanoTime() + maxWait.toNanos();
        do {
            for (String index : behind.stream().map(Shard::index).collect(Collectors.toSet())) {
                Map<Shard, Long> checkpoints = client.globalCheckpoints(index);
                behind.removeIf(shard -> checkpoints.getOrDefault(shard, -1L) >= sequenceNumbers.get(shard));
            }
        } while (behind.stream().anyMatch(shard -> client.hasStatistics(shard.index()))
                && until - System.nanoTime() > 0
                && queue.pause(pauses.next()));
        return behind;
    }
}
