package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.decisions.Decision;
import io.effectivelyonce.cli.sink.InspectedRecord;
import io.effectivelyonce.sink.event.EventContent;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Compares the records that share one claim, which is the row in which the sink has stored their event id. The first
 * record that can have made the claim counts as applied, and the others as dropped.
 */
final class SharedIdComparison {
    /** Only this many event ids are remembered, so records that are further apart are not compared. */
    static final int REMEMBERED = 100_000;

    /** The clock of a producer may be this far ahead of the database's. */
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(10);

    /**
     * Two records are equal if either hash is: producers may format a value differently, and a transform may add the
     * offset to it.
     *
     * @param written the hash of the bytes in Kafka
     * @param converted the hash of the value after converters and transforms
     * @param followsClaim whether the record is newer than its claim, and so can't have made it
     */
    private record Content(EventContent written, EventContent converted, boolean followsClaim) {
        Content completedBy(EventContent otherWritten, EventContent otherConverted) {
            return new Content(written.completedBy(otherWritten), converted.completedBy(otherConverted), followsClaim);
        }
    }

    /** The contents of the first record of each event id, the oldest id first. */
    private final Map<String, Content> contents = new LinkedHashMap<>();

    /**
     * A record that was rejected or skipped may owe its claim to a later record, so it must be compared after all other
     * records.
     */
    static boolean comesLast(RecordEvidence record) {
        List<Decision> ofRecord = record.decisions().stream()
                .filter(each -> each.position().equals(Optional.of(record.position())))
                .toList();
        return record.isClaimed()
                && (record.rejection().isPresent() || !ofRecord.isEmpty())
                && ofRecord.stream().noneMatch(each -> each.kind().writes());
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
     * Adds to the record's evidence whether an earlier record has its id, and whether that record has the same value.
     */
    void compare(RecordEvidence record) {
        if (!record.isClaimed()) {
            return;
        }
        EventContent written = InspectedRecord.writtenContent(record.recordToWrite());
        EventContent converted = record.inspected().content();
        Content first = contents.get(record.id().orElseThrow());
        if (first == null) {
            // The id of an order identifies an event if the sink takes only one of the order's event types.
            if (!record.inspected().filtered()) {
                remember(record.id().orElseThrow(), new Content(written, converted, followsItsClaim(record)));
            }
            return;
        }
        record.context().comparedWithFirst = !first.followsClaim();
        if (first.written().matches(written) || first.converted().matches(converted)) {
            contents.put(record.id().orElseThrow(), first.completedBy(written, converted));
            record.context().bySharedId = Judgement.is(RecordState.DUPLICATE, "");
        } else if (record.inspected().filtered()) {
            record.context().bySharedId = Judgement.is(RecordState.FILTERED, "");
        } else if (comesLast(record)) {
            record.context().bySharedId = Judgement.is(
                    RecordState.SUPERSEDED, "it had no effect, and was sent again under its id with another value");
        } else {
            record.context().bySharedId = Judgement.is(
                    RecordState.CONFLICTING,
                    "it was dropped as a duplicate, but an earlier record with its id has another value");
        }
    }

    private void remember(String id, Content content) {
        if (contents.size() == REMEMBERED) {
            contents.remove(contents.keySet().iterator().next());
        }
        contents.put(id, content);
    }
}
