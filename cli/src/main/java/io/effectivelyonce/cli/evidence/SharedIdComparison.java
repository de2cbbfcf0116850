package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.decisions.Decision;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.sink.InspectedRecord;
import io.effectivelyonce.sink.event.EventContent;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Compares the records that share one claim. The first record that can have made the claim counts as applied, and the
 * others as dropped.
 *
 * <p>The first record of an id is the one that is given to {@link #compare} first. So callers must hold back the
 * records that can't be trusted to have made the claim: see {@link #comesLast} and {@link #followsItsClaim}. A record
 * is <i>filtered</i> if the connector's configuration drops it before the sink claims its id.
 */
final class SharedIdComparison {
    /** Only this many event ids are remembered, so records that are further apart are not compared. */
    static final int REMEMBERED = 100_000;

    /** The clock of a producer may be this far ahead of the database's. */
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(10);

    /**
     * The hashes of a record's value and of its header {@code eventType}, taken at two stages. Two records are equal if
     * they match at either stage: producers may format a value differently, and a transform may add the offset to it. A
     * record without the header matches every event type.
     *
     * @param written the hashes of the bytes in Kafka
     * @param converted the hashes after converters and transforms
     * @param followsClaim whether the record is newer than its claim, and so can't have made it
     * @param timestamp orders the record against those of other partitions
     */
    private record Content(
            EventContent written,
            EventContent converted,
            boolean followsClaim,
            RecordPosition position,
            long timestamp) {
        /**
         * Adopts a duplicate's event type if this content has none, so that a record of another type is noticed later.
         */
        Content completedBy(EventContent otherWritten, EventContent otherConverted) {
            return new Content(
                    written.completedBy(otherWritten),
                    converted.completedBy(otherConverted),
                    followsClaim,
                    position,
                    timestamp);
        }

        boolean precedes(RecordEvidence other) {
            return position.partition().equals(other.position().partition())
                    ? position.offset() < other.position().offset()
                    : timestamp < other.raw().timestamp();
        }
    }

    /** The contents of the first record of each event id, the oldest id first. */
    private final Map<String, Content> contents = new LinkedHashMap<>();

    /**
     * A record that was rejected or skipped may owe its claim to a later record, so it must be compared after all other
     * records.
     */
    static boolean comesLast(RecordEvidence record) {
        // A decision is what an operator did about a record or its event id, such as a skip, a dismissal or a redrive.
        List<Decision> ofRecord = record.decisions().stream()
                .filter(each -> each.position().equals(Optional.of(record.position())))
                .toList();
        boolean wasSetAside = record.rejection().isPresent() || !ofRecord.isEmpty();
        boolean wasWrittenByCli = ofRecord.stream().anyMatch(each -> each.kind().writes());
        return record.isClaimed() && wasSetAside && !wasWrittenByCli;
    }

    /** Returns whether the record was produced after its claim was made, which must then be that of another record. */
    static boolean followsItsClaim(RecordEvidence record) {
        return record.isClaimedBefore(
                Instant.ofEpochMilli(record.raw().timestamp()).minus(CLOCK_SKEW));
    }

    static boolean mayHaveMadeClaim(RecordEvidence record) {
        return record.isClaimed() && !record.inspected().filtered() && !comesLast(record) && !followsItsClaim(record);
    }

    boolean knowsIdOf(RecordEvidence record) {
        return record.id().filter(contents::containsKey).isPresent();
    }

    /**
     * Remembers the first record of an id, and compares each further one with it. The result goes into the further
     * record's context: {@code bySharedId} is the state that it gets in place of "applied", and
     * {@code comparedWithFirst} says whether the remembered record can have made the claim.
     */
    void compare(RecordEvidence record) {
        if (!record.isClaimed()) {
            return;
        }
        EventContent written = InspectedRecord.writtenContent(record.recordToWrite());
        EventContent converted = record.inspected().content();
        Content first = contents.get(record.id().orElseThrow());
        if (first == null) {
            // A filtered record has made no claim, even if it shares the id. For example, all events of an order may
            // have the order's id, while the sink takes only the one that says that it was paid.
            if (!record.inspected().filtered()) {
                remember(
                        record.id().orElseThrow(),
                        new Content(
                                written,
                                converted,
                                followsItsClaim(record),
                                record.position(),
                                record.raw().timestamp()));
            }
            return;
        }
        record.context().comparedWithFirst = !first.followsClaim();
        if (first.written().matches(written) || first.converted().matches(converted)) {
            contents.put(record.id().orElseThrow(), first.completedBy(written, converted));
            record.context().bySharedId = Judgement.is(RecordState.DUPLICATE, "");
        } else if (record.inspected().filtered()) {
            record.context().bySharedId = Judgement.is(RecordState.FILTERED, "");
        } else if (comesLast(record) && !(isOnlySkipped(record) && first.precedes(record))) {
            record.context().bySharedId = Judgement.is(
                    RecordState.SUPERSEDED, "it had no effect, and was sent again under its id with another value");
        } else {
            record.context().bySharedId = Judgement.is(
                    RecordState.CONFLICTING,
                    "it was dropped as a duplicate, but an earlier record with its id has another value");
        }
    }

    /** An earlier record can't be the repair of a skipped one, whose event therefore has had no effect. */
    private static boolean isOnlySkipped(RecordEvidence record) {
        return record.lastDecision()
                .filter(last -> last.kind() == Decision.Kind.SKIPPED)
                .isPresent();
    }

    private void remember(String id, Content content) {
        if (contents.size() == REMEMBERED) {
            contents.remove(contents.keySet().iterator().next());
        }
        contents.put(id, content);
    }
}
