package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.decisions.Decision;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.sink.InspectedRecord;
import io.effectivelyonce.sink.event.EventContent;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Compares the records that share one claim. The first record that could have written the claim counts as applied, and
 * the others as dropped.
 *
 * <p>The first record of an ID is whichever is passed to {@link #compare} first. Callers must therefore postpone the
 * records that may not have written the claim: see {@link #comesLast} and {@link #followsItsClaim}. A record is
 * <i>filtered</i> if the connector's configuration drops it before the sink claims its ID.
 */
final class SharedIdComparison {
    /** Only this many event IDs are remembered, so records that are further apart are not compared. */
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

    /** The contents of the first record of each event ID, the oldest ID first. */
    private final Map<String, Content> contents = new LinkedHashMap<>();

    /**
     * A record that was rejected or skipped may owe its claim to a later record, so it must be compared after all other
     * records.
     */
    static boolean comesLast(RecordEvidence record) {
        // A decision is what an operator did about a record or its event ID, such as a skip, a dismissal or a redrive.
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
     * Compares a few records with each other, and returns their assessments in the same order. The records that were
     * rejected or skipped are compared last, after those that are newer than their claim.
     */
    static List<Assessment> among(List<RecordEvidence> records) {
        SharedIdComparison ids = new SharedIdComparison();
        Assessment[] assessed = new Assessment[records.size()];
        Comparator<RecordEvidence> byTrust =
                Comparator.comparing(SharedIdComparison::comesLast).thenComparing(SharedIdComparison::followsItsClaim);
        IntStream.range(0, records.size())
                .boxed()
                .sorted(Comparator.comparing(records::get, byTrust))
                .forEach(index -> assessed[index] = ids.compare(records.get(index)));
        return List.of(assessed);
    }

    /** Remembers the first record of an ID. A further record of that ID gets another state in place of "applied". */
    Assessment compare(RecordEvidence record) {
        Assessment alone = Assessment.alone(record);
        if (!record.isClaimed()) {
            return alone;
        }
        String id = record.id().orElseThrow();
        EventContent written = InspectedRecord.writtenContent(record.recordToWrite());
        EventContent converted = record.inspected().content();
        Content first = contents.get(id);
        if (first == null) {
            // A filtered record has made no claim, even if it shares the ID. For example, all events of an order may
            // have the order's ID, while the sink takes only the one that says that it was paid.
            if (!record.inspected().filtered()) {
                long timestamp = record.raw().timestamp();
                remember(id, new Content(written, converted, followsItsClaim(record), record.position(), timestamp));
            }
            return alone;
        }
        boolean isEqual = first.written().matches(written) || first.converted().matches(converted);
        if (isEqual) {
            contents.put(id, first.completedBy(written, converted));
        }
        Judgement judgement = alone.judgement();
        if (alone.state() == RecordState.APPLIED) {
            judgement = isEqual ? new Judgement(RecordState.DUPLICATE, "") : judgeOtherContent(record, first);
        }
        return new Assessment(record, judgement, /* isComparedWithFirst= */ !first.followsClaim());
    }

    private static Judgement judgeOtherContent(RecordEvidence record, Content first) {
        if (record.inspected().filtered()) {
            return new Judgement(RecordState.FILTERED, "");
        }
        if (comesLast(record) && !(isOnlySkipped(record) && first.precedes(record))) {
            return new Judgement(
                    RecordState.SUPERSEDED, "it was not applied, and was sent again under its ID with another value");
        }
        return new Judgement(
                RecordState.CONFLICTING,
                "it was dropped as a duplicate, but an earlier record with its ID has another value");
    }

    /** An earlier record can't be the repair of a skipped one, whose event therefore has not been applied. */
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
