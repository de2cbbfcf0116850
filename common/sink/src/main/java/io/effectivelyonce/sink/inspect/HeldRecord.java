package io.effectivelyonce.sink.inspect;

import java.time.Instant;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/**
 * A dead letter that blocks its key, so that the key's later records can't overtake it. The <em>blocking record</em> is
 * the one that the sink rejected. The <em>waiting records</em> are the later ones, which were never tried.
 *
 * @param position the record's place among the held records of its key, whatever their partitions
 * @param eventId the event ID in its stored form; empty if the record has no valid one
 * @param isWaiting whether this is a waiting record. It remains one after the blocking record is repaired.
 */
public record HeldRecord(
        HeldKey key,
        long position,
        int partition,
        long offset,
        Optional<String> eventId,
        boolean isWaiting,
        Instant heldAt) {

    public TopicPartition topicPartition() {
        return new TopicPartition(key.topic(), partition);
    }
}
