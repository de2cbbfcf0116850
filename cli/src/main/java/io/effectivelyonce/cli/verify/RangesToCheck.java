package io.effectivelyonce.cli.verify;

import io.effectivelyonce.cli.evidence.Assessment;
import io.effectivelyonce.cli.evidence.SinkEvidence;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.sink.Sink;
import java.time.Instant;
import java.util.List;

/**
 * Selects the offsets to check in each partition of a sink. These are the offsets in the period, plus any earlier
 * offsets that the sink has yet to read or processed only during the period.
 */
final class RangesToCheck {
    private final Sink sink;
    private final SinkEvidence evidence;
    private final Tally tally;
    private final Instant since;

    RangesToCheck(Sink sink, SinkEvidence evidence, Tally tally, Instant since) {
        this.sink = sink;
        this.evidence = evidence;
        this.tally = tally;
        this.since = since;
    }

    /** Returns a range within each of the whole partitions, and fails the check if Kafka may have cut into one. */
    List<OffsetRange> within(List<OffsetRange> wholePartitions) {
        return sink.reader().ranges(sink.topics(), since).stream()
                .flatMap(period -> wholePartitions.stream()
                        .filter(whole -> whole.partition().equals(period.partition()))
                        .map(whole -> {
                            failIfBeginningMayBeRemoved(period, whole);
                            return extendBackwards(period, whole);
                        }))
                .toList();
    }

    /** Fails the check if the period begins at the oldest record that is left, and retention may have cut into it. */
    private void failIfBeginningMayBeRemoved(OffsetRange period, OffsetRange whole) {
        String topic = whole.partition().topic();
        boolean beginsAtRemoval = since.isAfter(Instant.EPOCH) && whole.from() > 0 && period.from() <= whole.from();
        if (beginsAtRemoval && !isKnownToKeepPeriod(topic)) {
            tally.fail(
                    "the beginning of the period in " + topic,
                    "Kafka may have removed records of this period from " + topic + "; use a later --since");
        }
    }

    private boolean isKnownToKeepPeriod(String topic) {
        return sink.admin().retention(topic).stream().anyMatch(each -> each.keepsAllSince(since));
    }

    /**
     * From offset 100, this probes the first record of the stretches 99, 97 to 98, 93 to 96, and so on. If record 93 is
     * the first probe that needs no check, the result is the partition from offset 94 on. The search goes on past a
     * stretch without a record.
     */
    private OffsetRange extendBackwards(OffsetRange period, OffsetRange whole) {
        long nextToRead = evidence.offsets().start(whole);
        long from = Math.min(period.from(), nextToRead);
        for (long step = 1; from > whole.from(); step *= 2) {
            OffsetRange stretch = whole.notBefore(from - step).before(from);
            for (Assessment probe : firstRecordIfAny(stretch)) {
                if (!needsCheck(probe)) {
                    return whole.notBefore(probe.position().offset() + 1);
                }
            }
            from = stretch.from();
        }
        return whole;
    }

    private List<Assessment> firstRecordIfAny(OffsetRange stretch) {
        return evidence.assess(sink.reader().firstOfEach(List.of(stretch)), stretch.partition()::equals);
    }

    /** Returns whether a record from before the period is missing in the target, or was handled during the period. */
    private boolean needsCheck(Assessment older) {
        return older.isMissing() || older.at().filter(since::isBefore).isPresent();
    }
}
