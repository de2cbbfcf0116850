package io.effectivelyonce.sink.replay;

import io.effectivelyonce.sink.PendingRecord;
import io.effectivelyonce.sink.ReadPosition;
import java.util.List;
import java.util.Optional;

/**
 * The verdict on whether a record comes from a different topic with the same name as the one that a sink has read, by
 * the rule in {@link OffsetCheckpoint}. {@link #of} decides this for all sinks whose IDs or versions are offsets, and
 * each sink chooses how to react.
 */
public sealed interface TopicVerdict {

    /** Nothing speaks against the topic that the sink has read. */
    record SameTopic() implements TopicVerdict {}

    /**
     * The record is from another topic of the same name, unless the sink has never seen it and its producer's clock was
     * ahead.
     */
    record Suspected(String evidence) implements TopicVerdict {}

    /**
     * The record was made after the sink had read past its offset, unless its timestamp is wrong. A check will tell.
     */
    record NeedsCheck(String evidence, ReadPosition checkpoint) implements TopicVerdict {}

    /** The record is from another topic of the same name. */
    record AnotherTopic(String evidence) implements TopicVerdict {}

    /** Returns the most certain verdict that one of the partition's checkpoints yields. */
    static TopicVerdict of(PendingRecord<?> record, List<OffsetCheckpoint> checkpoints, long now) {
        Long timestamp = record.record().timestamp();
        TopicVerdict verdict = new SameTopic();
        for (OffsetCheckpoint checkpoint : checkpoints) {
            if (timestamp == null || !checkpoint.isContradictedBy(record.offset(), timestamp)) {
                continue;
            }
            String evidence = checkpoint.describe(timestamp);
            boolean madeSince = checkpoint.wasReadBefore(timestamp, now);
            Optional<Boolean> confirmed = record.assignment().confirmsCheckpointAt(checkpoint.to());
            if (checkpoint.hasSeen(record.offset()) || (madeSince && confirmed.equals(Optional.of(false)))) {
                return new AnotherTopic(evidence);
            }
            if (madeSince && confirmed.isEmpty() && !(verdict instanceof NeedsCheck)) {
                verdict = new NeedsCheck(evidence, new ReadPosition(checkpoint.to(), checkpoint.newest()));
            } else if (verdict instanceof SameTopic) {
                // The suspicion remains even if the checkpoint is confirmed: a producer may have written between a
                // mirror's records.
                verdict = new Suspected(evidence);
            }
        }
        return verdict;
    }
}
