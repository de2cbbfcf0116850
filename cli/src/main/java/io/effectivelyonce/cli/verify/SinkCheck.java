package io.effectivelyonce.cli.verify;

import io.effectivelyonce.cli.connect.ReusedOffsets;
import io.effectivelyonce.cli.evidence.FirstRecordSearch;
import io.effectivelyonce.cli.evidence.Judgement;
import io.effectivelyonce.cli.evidence.RecordEvidence;
import io.effectivelyonce.cli.evidence.RecordState;
import io.effectivelyonce.cli.evidence.RepairAdvice;
import io.effectivelyonce.cli.evidence.SharedVersionComparison;
import io.effectivelyonce.cli.evidence.SinkEvidence;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.sink.DeliveryKind;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.cli.status.Health;
import io.effectivelyonce.cli.status.RemovedRecords;
import io.effectivelyonce.cli.status.SharedConsumerCheck;
import io.effectivelyonce.cli.verify.Tally.Example;
import io.effectivelyonce.cli.verify.Tally.Grade;
import io.effectivelyonce.sink.inspect.RequestsInDoubt;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * Checks the records that a sink has received or handled in a period, and all older records that have no final outcome.
 *
 * <p>A <i>claim</i> is the row in which the sink has stored an event id, and the <i>first record</i> of an id is the
 * one that made the claim. If the target shows nothing of a record that the sink has read, the record's gap says why:
 * with {@code MISSING} there should be a trace, and with {@code UNRECORDED} none is expected, because the sink records
 * nothing or began to record later.
 *
 * <p>The run fails for the grades WRONG and UNKNOWN (evidence is missing), and for {@code tally.fail}. It only reports
 * the grades PENDING (a later or another run can tell) and UNCHECKABLE (no run can), and {@code tally.leaveOut}.
 */
final class SinkCheck {
    /**
     * If more keys than this have changed in a table that the sink copies, the whole table is compared instead of those
     * keys.
     */
    private static final int MOST_KEYS = 100_000;

    private final Verification verification;
    private final Sink sink;
    private final Tally tally;
    private final Instant since;
    private final SupersededRecords superseded;
    /** The source tables that the sink copies without claims, by topic. Only their rows can be checked. */
    private final Map<String, FollowedTable> followed = new TreeMap<>();
    /** The keys of the period's records in the topics of {@link #followed}, each as its fields by name. */
    private final Map<String, Set<Map<String, String>>> changedKeys = new TreeMap<>();
    /** The events whose requests or mails were in doubt when the check began. */
    private final Set<String> idsInDoubt = new HashSet<>();
    /** True if a record of the period was applied, or is known to be a true duplicate. */
    private boolean hasEffect;
    /** True if a record was dropped for a claim whose first record was not found. */
    private boolean hasUnexplainedDrop;

    SinkCheck(Verification verification, Sink sink, Tally tally, Instant since) {
        this.verification = verification;
        this.sink = sink;
        this.tally = tally;
        this.since = since;
        this.superseded = new SupersededRecords(sink, tally);
    }

    /** Returns whether the sink's topics have ever had a record. */
    boolean run() {
        SharedConsumerCheck.conflict(sink)
                .ifPresent(why -> tally.fail("the records that another connector takes", why));
        List<OffsetRange> all = sink.ranges();
        checkTopics(all);
        new RemovedRecords(sink)
                .lost()
                .forEach(gap -> lost(gap, "before the sink had finished it" + RemovedRecords.OTHER_CAUSE));

        SinkEvidence evidence = readEvidence();
        List<OffsetRange> ranges = rangesToCheck(all, evidence);
        List<RequestsInDoubt.Request> inDoubt =
                sink.inspector().requestsInDoubt().map(RequestsInDoubt::list).orElse(List.of());
        inDoubt.forEach(request -> idsInDoubt.add(request.eventId()));

        // These two steps count the records. They read followed and idsInDoubt, which were filled above.
        checkPeriod(ranges, evidence);
        checkOlderRecords(ranges, evidence);

        // The remaining steps need all records to be counted, which fills superseded, changedKeys and the two flags.
        superseded.finish(ranges, hasEffect);
        reportUncertainIds();
        reportOlderRequests(inDoubt);
        compareCopies();
        return all.stream().anyMatch(range -> range.until() > 0);
    }

    /** Reports missing and empty topics, and fills {@link #followed}. */
    private void checkTopics(List<OffsetRange> all) {
        if (sink.topics().isEmpty()) {
            tally.fail("all of it", "No topic matches its topics.regex");
        }
        for (String topic : sink.topics()) {
            OptionalLong end = all.stream()
                    .filter(range -> range.partition().topic().equals(topic))
                    .mapToLong(OffsetRange::until)
                    .max();
            if (end.isEmpty()) {
                tally.fail("the topic " + topic, "The topic " + topic + " doesn't exist");
            } else if (end.getAsLong() == 0) {
                tally.leaveOut("the topic " + topic + ", which has never had a record");
            }
            // If the lookup throws, the topic has no table to compare, and its records count as not checked.
            Optional<FollowedTable> ifLookupFails = Optional.empty();
            sink.check("the source table for the topic " + topic, () -> copiedWithoutClaims(topic), ifLookupFails)
                    .ifPresent(table -> followed.put(topic, table));
        }
    }

    /**
     * The evidence keeps the dead letters whose records the period may not contain, so that they can be checked. These
     * are the older ones, and the restamped ones, whose timestamp may be that of the dead letter queue.
     */
    private SinkEvidence readEvidence() {
        SinkEvidence evidence = new SinkEvidence(
                sink, original -> original.timestamp() < since.toEpochMilli() || RecordPosition.isRestamped(original));
        evidence.queue().requireWhole();
        evidence.decisions().uncheckedSkips().ifPresent(tally::leaveOut);
        return evidence;
    }

    private List<OffsetRange> rangesToCheck(List<OffsetRange> all, SinkEvidence evidence) {
        return sink.reader().ranges(sink.topics(), since).stream()
                .flatMap(period -> all.stream()
                        .filter(whole -> whole.partition().equals(period.partition()))
                        .map(whole -> {
                            failIfBeginningMayBeRemoved(period, whole);
                            return widened(period, whole, evidence);
                        }))
                .toList();
    }

    /** Counts the open dead letters and the pending skips that lie outside of the checked ranges. */
    private void checkOlderRecords(List<OffsetRange> ranges, SinkEvidence evidence) {
        Predicate<RecordPosition> older = position -> ranges.stream().noneMatch(range -> range.contains(position));
        evidence.deadLetters().stream()
                .filter(each -> each.isOpen() && older.test(each.position()))
                .forEach(this::count);
        evidence.pendingSkips(sink.reader()).stream()
                .filter(older)
                .forEach(skipped -> sink.reader()
                        .find(skipped)
                        .ifPresentOrElse(
                                record -> evidence.assess(List.of(record)).forEach(this::count),
                                () -> lost(skipped.range(), "after it was skipped")));
    }

    /** Reports the cases in which different events may have had the same id. */
    private void reportUncertainIds() {
        boolean idsAreOffsets =
                sink.inspector().table().isPresent() && sink.traits().hasOffsetsAsEventIds();
        if (idsAreOffsets) {
            tally.leaveOut("whether an offset was used for two events, which ids from offsets can't show");
        }
        if (hasUnexplainedDrop && !hasEffect) {
            tally.fail(
                    "whether its duplicates are different events",
                    "It has applied no record of the period, and Kafka no longer has the first records of those that it"
                            + " dropped as duplicates. Check that event.id.from is an id that each event has for itself"
                            + (idsAreOffsets ? ReusedOffsets.PRECAUTION : ""));
        }
    }

    private void reportOlderRequests(List<RequestsInDoubt.Request> inDoubt) {
        if (inDoubt.stream().anyMatch(request -> request.since().isBefore(since))) {
            tally.fail(
                    "older " + sink.deliveryKind().pluralInDoubt(),
                    (sink.deliveryKind() == DeliveryKind.MAIL ? "Mails" : "Requests")
                            + " are in doubt; see: effectively-once unknown list " + sink.name());
        }
    }

    /** Compares the rows of the changed keys with their source, in place of the records that have no claims. */
    private void compareCopies() {
        followed.values().stream()
                .filter(table -> !changedKeys.containsKey(table.topic()))
                .forEach(table -> tally.leaveOut("the table " + table.source()
                        + ", whose rows without a record in the period only --rows compares"));
        changedKeys.forEach((topic, keys) -> {
            tally.leaveOut("the records of " + topic + ", whose rows were compared instead");
            verification.compare(followed.get(topic), Optional.of(keys).filter(few -> few.size() < MOST_KEYS));
        });
    }

    /**
     * Counts the records of the ranges. Two further checks watch them for updates that were dropped as stale: because
     * the producer's versions have begun again ({@code stale}), or because {@code version.from} has changed
     * ({@code source}).
     */
    private void checkPeriod(List<OffsetRange> ranges, SinkEvidence evidence) {
        SharedVersionComparison versions = new SharedVersionComparison(sink, evidence);
        versions.readBefore(ranges, verification.rate::acquire);
        StalePeriodCheck stale = new StalePeriodCheck(sink, versions);
        Optional<VersionSourceCheck> source = VersionSourceCheck.of(sink, evidence);
        new FirstRecordSearch(sink, evidence, since).read(ranges, record -> {
            // This must come first, because it changes the record's state if an earlier change has the same version.
            versions.compare(record);
            stale.add(record);
            source.ifPresent(check -> check.add(record));
            count(record);
        });
        stale.finish(ranges, tally);
        source.ifPresent(check -> check.finish(since, tally));
    }

    /**
     * Returns the source table of a topic if the sink copies it into a database without claims, so that only comparing
     * rows can check it.
     */
    private Optional<FollowedTable> copiedWithoutClaims(String topic) {
        boolean hasEvidence = sink.inspector().table().isPresent()
                || sink.inspector().cluster().isPresent();
        return hasEvidence ? Optional.empty() : Optional.of(FollowedTable.of(sink, topic, verification.pipeline));
    }

    /** Fails the check if the period begins at the oldest record that is left, and retention may have cut into it. */
    private void failIfBeginningMayBeRemoved(OffsetRange period, OffsetRange whole) {
        String topic = whole.partition().topic();
        boolean beginsAtRemoval = since.isAfter(Instant.EPOCH) && whole.from() > 0 && period.from() <= whole.from();
        if (beginsAtRemoval && !isKnownToKeepPeriod(topic)) {
            tally.fail(
                    "the beginning of the period in " + topic,
                    "Kafka may have removed records of this period from " + topic + "; begin later with --since");
        }
    }

    private boolean isKnownToKeepPeriod(String topic) {
        return sink.admin().retention(topic).stream().anyMatch(each -> each.keepsAllSince(since));
    }

    /**
     * Extends a partition's range backwards to the older records that the sink has yet to read, or has handled only
     * during the period.
     */
    private OffsetRange widened(OffsetRange period, OffsetRange whole, SinkEvidence evidence) {
        long nextToRead = evidence.offsets().start(whole);
        long from = Math.min(period.from(), nextToRead);
        // From offset 100, the search probes the first record of the stretches 99, 97 to 98, 93 to 96, and so on. If
        // record 93 is the first probe that needs no check, the range is the partition from offset 94 on.
        for (long step = 1; from > whole.from(); step *= 2) {
            OffsetRange stretch = whole.notBefore(from - step).before(from);
            for (RecordEvidence probe :
                    evidence.assessWithin(whole.partition(), sink.reader().firstOfEach(List.of(stretch)))) {
                if (!needsCheck(probe)) {
                    return whole.notBefore(probe.position().offset() + 1);
                }
            }
            from = stretch.from();
        }
        return whole;
    }

    /** Returns whether a record from before the period is missing in the target, or was handled during the period. */
    private boolean needsCheck(RecordEvidence older) {
        return older.isMissing() || older.at().filter(since::isBefore).isPresent();
    }

    private void lost(OffsetRange gap, String when) {
        String why = "Kafka removed this " + when + ". If an event is missing, no command can repair this";
        String remedy = "effectively-once acknowledge " + sink.name();
        Example example = new Example(gap.text(), "", why, RemovedRecords.REMEDY, remedy);
        tally.add(Grade.WRONG, Health.State.LOST, gap.size(), example);
    }

    /** Adds a record to the tally, unless the comparison of rows or {@link #superseded} takes it over. */
    private void count(RecordEvidence record) {
        verification.rate.acquire(1);
        ConsumerRecord<byte[], byte[]> raw = record.raw();
        Judgement judgement = record.judgement();
        if (judgement.gap() == Judgement.Gap.UNRECORDED && followed.containsKey(raw.topic())) {
            rememberChangedKey(raw);
            return;
        }
        // If the record's document has a higher version, superseded counts it, after seeking the record of that
        // version.
        if (superseded.intercept(record)) {
            return;
        }
        if (judgement.gap() == Judgement.Gap.UNRECORDED
                && record.isCommittedPast()
                && record.consumerName().isPresent()) {
            tally.leaveOut(describeUnrecorded(record));
        }
        addToTally(record, judgement);
    }

    private void rememberChangedKey(ConsumerRecord<byte[], byte[]> raw) {
        Set<Map<String, String>> keys = changedKeys.computeIfAbsent(raw.topic(), absent -> new HashSet<>());
        if (keys.size() < MOST_KEYS) {
            keys.add(Map.copyOf(sink.records().keyFields(raw)));
        }
    }

    private void addToTally(RecordEvidence record, Judgement judgement) {
        ConsumerRecord<byte[], byte[]> raw = record.raw();
        RecordState state = judgement.state();
        boolean isBeforePeriod = raw.timestamp() < since.toEpochMilli();
        boolean isAppliedOrDuplicate = state == RecordState.APPLIED || state == RecordState.DUPLICATE;
        if (isAppliedOrDuplicate && !isBeforePeriod && !record.isComparedWithFirst() && hasOlderClaim(record)) {
            addDroppedForOlderClaim(record);
            return;
        }
        if (isAppliedOrDuplicate && !record.inspected().filtered()) {
            hasEffect = true;
        }
        Grade grade = grade(record, judgement, isBeforePeriod);
        if (grade == Grade.WRONG || grade == Grade.UNKNOWN || state == RecordState.REJECTED) {
            tally.add(grade, state, 1, () -> example(record, raw));
        } else {
            tally.add(grade, state, 1);
        }
    }

    /**
     * Counts a record whose claim was made by an older record that wasn't found, so that nothing shows that both are
     * the same event. That doesn't matter if the sink filters the record out anyway.
     */
    private void addDroppedForOlderClaim(RecordEvidence record) {
        if (record.inspected().filtered()) {
            tally.add(Grade.CORRECT, RecordState.FILTERED, 1);
        } else {
            hasUnexplainedDrop = true;
            tally.add(Grade.PENDING, RecordState.DUPLICATE, 1);
        }
    }

    /**
     * A takeover from another consumer leaves the same rows as a restore of the database, so only the operator can tell
     * them apart. The time is in minutes, so that partitions that began together share a line.
     */
    private static String describeUnrecorded(RecordEvidence record) {
        return record.target()
                .claimsBegan()
                .map(time -> "records of " + record.raw().topic() + " from before its claims, which began at "
                        + time.truncatedTo(ChronoUnit.MINUTES) + ". That is normal if the sink has replaced another"
                        + " one, whose records it must not apply again. If that was its first write after a restore or a"
                        + " failover, the database has lost these events; see"
                        + " docs/runbook/failover.md#if-the-standby-was-older-than-the-sink")
                .orElse("records from before the rows of its table, which began later or has lost its older rows");
    }

    /**
     * Returns whether the claim is from before the period, or older than the record by more than any time zone
     * explains.
     */
    private boolean hasOlderClaim(RecordEvidence record) {
        return record.isClaimedBefore(since.minus(Verification.CLOCK_SKEW))
                || record.isClaimedBefore(
                        Instant.ofEpochMilli(record.raw().timestamp()).minus(Duration.ofDays(1)));
    }

    /** A record from before the period should have a final outcome by now, so it is wrong if it has none. */
    private Grade grade(RecordEvidence record, Judgement judgement, boolean isBeforePeriod) {
        return switch (judgement.state()) {
            case APPLIED, DUPLICATE, SUPERSEDED, FILTERED, DISMISSED -> Grade.CORRECT;
            case REJECTED -> isBeforePeriod ? Grade.WRONG : Grade.CORRECT;
            case NOT_READ_YET -> isBeforePeriod ? Grade.WRONG : Grade.PENDING;
            case FAILED, CONFLICTING -> Grade.WRONG;
            case NOT_APPLIED, UNKNOWN, CANNOT_KNOW ->
                switch (judgement.gap()) {
                    case MISSING -> Grade.WRONG;
                    case UNRECORDED ->
                        sink.connector().hasNoLiveTask() && !record.isCommittedPast()
                                ? Grade.UNKNOWN
                                : Grade.UNCHECKABLE;
                    case NONE -> !isBeforePeriod && isBeingSent(record) ? Grade.PENDING : Grade.UNKNOWN;
                };
        };
    }

    /**
     * Returns whether the record's request or mail has no result yet, although a task may still record one. A task that
     * isn't running leaves its requests without a result.
     */
    private boolean isBeingSent(RecordEvidence record) {
        return record.hasAttemptWithoutResult()
                && record.id().filter(idsInDoubt::contains).isEmpty()
                && !sink.connector().is("STOPPED")
                && sink.connector().taskStates().stream().allMatch("RUNNING"::equals);
    }

    private Example example(RecordEvidence record, ConsumerRecord<byte[], byte[]> raw) {
        Map<String, String> values = new TreeMap<>();
        values.put("key", sink.records().printedKey(raw));
        values.put("value", sink.records().printedValue(raw));
        RepairAdvice advice = new RepairAdvice(record);
        return new Example(
                record.position().toString(),
                record.id().orElse(""),
                record.why(),
                advice.precaution(sink.name()).orElse(""),
                advice.remedy(sink.name()).orElse(""),
                advice.alternative(sink.name()).orElse(""),
                values);
    }
}
