package io.effectivelyonce.cli.verify;

import io.effectivelyonce.cli.connect.ReusedOffsets;
import io.effectivelyonce.cli.evidence.Assessment;
import io.effectivelyonce.cli.evidence.Judgement;
import io.effectivelyonce.cli.evidence.RecordState;
import io.effectivelyonce.cli.evidence.RepairAdvice;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.cli.verify.Tally.Example;
import io.effectivelyonce.cli.verify.Tally.Grade;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * Grades a sink's records, and counts them in the tally.
 *
 * <p>The <i>first record</i> of an ID is the one that wrote its claim. If the target shows nothing of a record that the
 * sink has read, the record's gap explains why: with {@code MISSING} there should be a trace, and with
 * {@code UNRECORDED} none is expected, because the sink records nothing or began to record later.
 *
 * <p>The run fails for the grades WRONG and UNKNOWN (evidence is missing). It only reports the grades PENDING (a later
 * or another run can decide) and UNCHECKABLE (no run can).
 */
final class RecordCounter {
    private final Sink sink;
    private final Tally tally;
    private final Instant since;
    private final CopiedTables copiedTables;
    /** The events whose requests or emails were in doubt when the check began. */
    private final Set<String> idsInDoubt;

    private final SupersededRecords superseded;
    /** True if a record was applied, or is known to be a true duplicate. */
    private boolean hasEffect;
    /** True if a record was dropped for a claim whose first record was not found. */
    private boolean hasUnexplainedDrop;

    RecordCounter(Sink sink, Tally tally, Instant since, CopiedTables copiedTables, Set<String> idsInDoubt) {
        this.sink = sink;
        this.tally = tally;
        this.since = since;
        this.copiedTables = copiedTables;
        this.idsInDoubt = idsInDoubt;
        this.superseded = new SupersededRecords(sink, tally);
    }

    /** Counts the record, unless it is left to the comparison of rows or to {@link #superseded}. */
    void count(Assessment record) {
        Judgement judgement = record.judgement();
        boolean isUnrecorded = judgement.gap() == Judgement.Gap.UNRECORDED;
        if (isUnrecorded && copiedTables.hasSourceTable(record.raw().topic())) {
            copiedTables.rememberChangedKey(record.raw());
            return;
        }
        // SupersededRecords counts a record whose document has a higher version, after a search for the newer record.
        if (superseded.intercept(record)) {
            return;
        }
        if (isUnrecorded
                && record.evidence().isCommittedPast()
                && record.evidence().consumerName().isPresent()) {
            // This only adds an explanation to the report, so the record is still counted below.
            tally.leaveOut(describeUnrecorded(record));
        }
        if (isDroppedForOlderClaim(record, judgement.state())) {
            addDroppedForOlderClaim(record);
        } else {
            addGraded(record, judgement);
        }
    }

    /** Must be called after the last record, because both steps depend on whether any record has been applied. */
    void finish(List<OffsetRange> checked) {
        // Without any effect, this also seeks the newer records of the superseded ones before the checked ranges.
        superseded.finish(checked, hasEffect);
        reportUncertainIds();
    }

    /** Reports the cases in which different events may have had the same ID. */
    private void reportUncertainIds() {
        boolean idsAreOffsets =
                sink.inspector().table().isPresent() && sink.traits().hasOffsetsAsEventIds();
        if (idsAreOffsets) {
            tally.leaveOut("whether an offset was used for two events, which IDs from offsets can't show");
        }
        if (hasUnexplainedDrop && !hasEffect) {
            tally.fail(
                    "whether its duplicates are different events",
                    "It has applied no record of the period, and Kafka no longer has the first records of those that it"
                            + " dropped as duplicates. Check that event.id.from is unique to each event"
                            + (idsAreOffsets ? ReusedOffsets.PRECAUTION : ""));
        }
    }

    /**
     * A takeover from another consumer leaves the same rows as a restore of the database, so only the operator can tell
     * them apart. The time is in minutes, so that partitions that began together share a line.
     */
    private static String describeUnrecorded(Assessment record) {
        return record.evidence()
                .target()
                .claimsBegan()
                .map(time -> "records of " + record.raw().topic() + " from before its stored event IDs, which began at "
                        + time.truncatedTo(ChronoUnit.MINUTES) + ". That is normal if the sink has replaced another"
                        + " one, whose records it must not apply again. If that was its first write after a restore or a"
                        + " failover, the database has lost these events; see"
                        + " docs/runbook/failover.md#if-the-standby-was-older-than-the-sink")
                .orElse("records from before the rows of its table, which began later or has lost its older rows");
    }

    /** Returns whether an older record that wasn't found has made the claim, so that it may be another event. */
    private boolean isDroppedForOlderClaim(Assessment record, RecordState state) {
        return isAppliedOrDuplicate(state)
                && !isBeforePeriod(record)
                && !record.isComparedWithFirst()
                && hasOlderClaim(record);
    }

    private static boolean isAppliedOrDuplicate(RecordState state) {
        return state == RecordState.APPLIED || state == RecordState.DUPLICATE;
    }

    private boolean isBeforePeriod(Assessment record) {
        return record.raw().timestamp() < since.toEpochMilli();
    }

    /**
     * Returns whether the claim is from before the period, or older than the record by more than any time zone
     * explains.
     */
    private boolean hasOlderClaim(Assessment record) {
        return record.evidence().isClaimedBefore(since.minus(Verification.CLOCK_SKEW))
                || record.evidence()
                        .isClaimedBefore(
                                Instant.ofEpochMilli(record.raw().timestamp()).minus(Duration.ofDays(1)));
    }

    /** Whose claim it is doesn't matter if the sink filters the record out anyway. */
    private void addDroppedForOlderClaim(Assessment record) {
        if (record.evidence().inspected().filtered()) {
            tally.add(Grade.CORRECT, RecordState.FILTERED, 1);
        } else {
            hasUnexplainedDrop = true;
            tally.add(Grade.PENDING, RecordState.DUPLICATE, 1);
        }
    }

    private void addGraded(Assessment record, Judgement judgement) {
        RecordState state = judgement.state();
        if (isAppliedOrDuplicate(state) && !record.evidence().inspected().filtered()) {
            hasEffect = true;
        }
        Grade grade = grade(record, judgement, isBeforePeriod(record));
        if (grade == Grade.WRONG || grade == Grade.UNKNOWN || state == RecordState.REJECTED) {
            tally.add(grade, state, 1, () -> example(record, record.raw()));
        } else {
            tally.add(grade, state, 1);
        }
    }

    /**
     * A record from before the period should have a final outcome by now, so it is wrong if it has none. A held record
     * is wrong at once, because no later event of its key is applied.
     */
    private Grade grade(Assessment record, Judgement judgement, boolean isBeforePeriod) {
        return switch (judgement.state()) {
            case APPLIED, DUPLICATE, SUPERSEDED, FILTERED, DISMISSED -> Grade.CORRECT;
            case REJECTED -> isBeforePeriod || record.hold().isPresent() ? Grade.WRONG : Grade.CORRECT;
            case NOT_READ_YET -> isBeforePeriod ? Grade.WRONG : Grade.PENDING;
            case FAILED, CONFLICTING -> Grade.WRONG;
            case NOT_APPLIED, UNKNOWN, CANNOT_KNOW ->
                switch (judgement.gap()) {
                    case MISSING -> Grade.WRONG;
                    case UNRECORDED ->
                        sink.connector().hasNoLiveTask() && !record.evidence().isCommittedPast()
                                ? Grade.UNKNOWN
                                : Grade.UNCHECKABLE;
                    case NONE -> !isBeforePeriod && isBeingSent(record) ? Grade.PENDING : Grade.UNKNOWN;
                };
        };
    }

    /**
     * Returns whether the record's request or email has no result yet, although a task may still record one. A task
     * that isn't running leaves its requests without a result.
     */
    private boolean isBeingSent(Assessment record) {
        return record.evidence().hasAttemptWithoutResult()
                && record.id().filter(idsInDoubt::contains).isEmpty()
                && !sink.connector().is("STOPPED")
                && sink.connector().taskStates().stream().allMatch("RUNNING"::equals);
    }

    private Example example(Assessment record, ConsumerRecord<byte[], byte[]> raw) {
        Map<String, String> values = new TreeMap<>();
        values.put("key", sink.records().printedKey(raw));
        values.put("value", sink.records().printedValue(raw));
        RepairAdvice advice = new RepairAdvice(record);
        return new Example(
                record.position().toString(),
                record.id().orElse(""),
                record.why(),
                advice.precaution(sink.name()).orElse(""),
                advice.fix(sink.name()).orElse(""),
                advice.alternative(sink.name()).orElse(""),
                values);
    }
}
