package io.effectivelyonce.sink.inspect;

import java.time.Instant;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/**
 * A dead letter that holds its key, so that the key's later records can't overtake it. The key's <em>head</em> is a
 * record that the sink has rejected, and its <em>followers</em> are the later records, which were never tried.
 *
 * @param position the record's place among the held records of its key, whatever their partitions
 * @param eventId the event id in its stored form; empty if the record has no valid one
 * @param isFollower whether the record was never tried. A follower stays one after its head was repaired.
 */
public record HeldRecord(
        HeldKey key,
        long position,
        int partition,
        long offset,
        Optional<String> eventId,
        boolean isFollower,
        Instant heldAt) {

    public TopicPartition topicPartition() {
        return new TopicPartition(key.topic(), partition);
    }
}
