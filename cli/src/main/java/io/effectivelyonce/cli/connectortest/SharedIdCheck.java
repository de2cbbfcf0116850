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
 * Finds the records of a test that lose their effect because another event has their id, version or idempotency key.
 */
final class SharedIdCheck {
    private static final String ID_REMEDY = "; set event.id.from to an id that each event has for itself";

    private record Line(int number, InspectedRecord record) {}

    private final Sink sink;
    /** The first line that the sink has accepted for each event id, and for each version of a row or document. */
    private final Map<Object, Line> firstLines = new HashMap<>();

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
        Line current = new Line(line, record);
        Optional<Line> sameId = record.id().map(id -> firstLines.putIfAbsent(id, current));
        Optional<Line> sameVersion = sink.records()
                .writeSet(record.raw())
                .filter(writes -> writes.version().isPresent())
                .map(writes -> firstLines.putIfAbsent(writes, current));
        if (outcome != Outcome.DUPLICATE) {
            return sameId.filter(first -> sendsKey(record) && writesOtherData(first.record(), record))
                    .map(first -> "its request has the idempotency key of line " + first.number()
                            + " but other contents, so the service would ignore or refuse it" + ID_REMEDY);
        }
        if (record.isKnownToTarget()) {
            return Optional.of(RecordResult.ALREADY_THERE);
        }
        return sameId.filter(first -> hasOtherValue(first.record(), record) || writesOtherData(first.record(), record))
                .map(first -> "it has the event id of line " + first.number()
                        + " but another value or key, so it was dropped" + ID_REMEDY)
                .or(() -> sameVersion
                        .filter(first -> writesOtherData(first.record(), record))
                        .map(first -> "it has the key and the version of line " + first.number()
                                + " but another value, so it was dropped; set version.from to a number that rises with"
                                + " each change, and give each row or document a key of its own"));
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
