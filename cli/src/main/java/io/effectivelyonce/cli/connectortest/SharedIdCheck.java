package io.effectivelyonce.cli.connectortest;

import io.effectivelyonce.cli.sink.InspectedRecord;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.inspect.Effect;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds test records that would not be applied, because the target already has them or because another event has the
 * same idempotency key. A different event that reuses the ID or version of an earlier line is rejected by the task
 * itself.
 */
final class SharedIdCheck {
    private record Line(int number, InspectedRecord record) {}

    private final Sink sink;
    /** The first line that the sink has accepted for each event ID. */
    private final Map<String, Line> firstLines = new HashMap<>();

    SharedIdCheck(Sink sink) {
        this.sink = sink;
    }

    /**
     * Must be called for each line in turn. Returns why its event is lost, unless it is new or a true duplicate.
     *
     * @param record has what the target showed of the record before the test began
     */
    Optional<String> check(int line, InspectedRecord record, Outcome outcome) {
        if (outcome == Outcome.REJECTED || outcome == Outcome.FILTERED) {
            return Optional.empty();
        }
        Optional<Line> sameId = record.id().map(id -> firstLines.putIfAbsent(id, new Line(line, record)));
        if (outcome == Outcome.DUPLICATE) {
            return Optional.of(RecordResult.ALREADY_THERE).filter(why -> record.isKnownToTarget());
        }
        return sameId.filter(first -> sendsKey(record) && writesOtherData(first.record(), record))
                .map(first -> "its request has the idempotency key of line " + first.number()
                        + " but other contents, so the service would ignore or reject it; set event.id.from to an ID"
                        + " that is unique to each event");
    }

    private boolean sendsKey(InspectedRecord record) {
        return record.evidence().protectedUntil().isPresent() || sink.traits().sendsKeys();
    }

    /** A producer may format one value in two ways, and a transform may add the offset to it. */
    private static boolean hasOtherValue(InspectedRecord first, InspectedRecord second) {
        return !InspectedRecord.writtenContent(first.raw()).matches(InspectedRecord.writtenContent(second.raw()))
                && !first.content().matches(second.content());
    }

    /** Different records can have the same effect, as a delete event and its tombstone do. */
    private boolean writesOtherData(InspectedRecord first, InspectedRecord second) {
        return (hasOtherValue(first, second)
                        || first.content().type() != second.content().type()
                        || !Arrays.equals(first.raw().key(), second.raw().key()))
                && !effects(first).equals(effects(second));
    }

    private Optional<List<Effect>> effects(InspectedRecord record) {
        return sink.records().decode(record.raw()).flatMap(sink.inspector()::preview);
    }
}
