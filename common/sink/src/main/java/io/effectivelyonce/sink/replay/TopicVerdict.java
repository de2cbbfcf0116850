package io.effectivelyonce.sink.replay;

import io.effectivelyonce.sink.PendingRecord;
import io.effectivelyonce.sink.ReadPosition;
import java.util.List;
import java.util.Optional;

/**
 * Says whether a record is from another log than the one that a sink has read, by the rule of {@link OffsetCheckpoint}.
 * {@link #of} decides that for all sinks whose ids or versions are offsets, and each sink chooses its reaction.
 */
public sealed interface TopicVerdict {

    /** Nothing speaks against the log that the sink has read. */
    record SameTopic() implements TopicVerdict {}

    /** The record is from another log, unless the sink has never seen it and its producer's clock was ahead. */
    record Suspected(String evidence) implements TopicVerdict {}

    /** The record was made after the sink had passed its offset, unless its timestamp is wrong. A check will tell. */
    record NeedsCheck(String evidence, ReadPosition checkpoint) implements TopicVerdict {}

    /** The record is from another log. */
    record AnotherTopic(String evidence) implements TopicVerdict {}

    /** Returns the most certain verdict that one of the partition's marks gives. */
    static TopicVerdict of(PendingRecord<?> record, List<OffsetCheckpoint> marks, long now) {
        Long timestamp = record.record().timestamp();
        TopicVerdict verdict = new SameTopic();
        for (OffsetCheckpoint mark : marks) {
            if (timestamp == null || !mark.isContradictedBy(record.offset(), timestamp)) {
                continue;
            }
            String evidence = mark.describe(timestamp);
            boolean madeSince = mark.wasReadBefore(timestamp, now);
            Optional<Boolean> confirmed = record.assignment().confirmsCheckpointAt(mark.to());
            if (mark.hasSeen(record.offset()) || (madeSince && confirmed.equals(Optional.of(false)))) {
                return new AnotherTopic(evidence);
            }
            if (madeSince && confirmed.isEmpty() && !(verdict instanceof NeedsCheck)) {
                verdict = new NeedsCheck(evidence, new ReadPosition(mark.to(), mark.newest()));
            } else if (verdict instanceof SameTopic) {
                // Doubt remains even if the mark is confirmed: a producer may have written between a mirror's records.
                verdict = new Suspected(evidence);
            }
        }
        return verdict;
    }
}
