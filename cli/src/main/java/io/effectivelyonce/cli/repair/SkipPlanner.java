package io.effectivelyonce.cli.repair;

import io.effectivelyonce.cli.connect.ReusedOffsets;
import io.effectivelyonce.cli.decisions.Decision;
import io.effectivelyonce.cli.evidence.Assessment;
import io.effectivelyonce.cli.evidence.EarlierRecord;
import io.effectivelyonce.cli.evidence.RepairAdvice;
import io.effectivelyonce.cli.evidence.ReplayPlan;
import io.effectivelyonce.cli.evidence.ReplayPlanner;
import io.effectivelyonce.cli.evidence.RiskFlag;
import io.effectivelyonce.cli.evidence.SinkEvidence;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.ExitCodes;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.cli.sink.SinkOffsets;
import io.effectivelyonce.cli.sink.SinkOffsets.ReadState;
import io.effectivelyonce.core.MessageParts;
import io.effectivelyonce.core.PrintedCommand;
import io.effectivelyonce.sink.config.TaskPurpose;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/**
 * Plans to move a sink's offset past one record, for a skip or a correction in place, and refuses if that isn't safe.
 * The new offset also lies past the uncommitted records before that one, so the CLI first writes those itself. An
 * earlier record that can't be written is an obstacle, and must be skipped first.
 *
 * <p>A task <i>resumes</i> at the offset that Kafka has committed, or at the one that the sink has stored in its
 * database if that is lower. If the task has no offset, or one that is out of range, {@code auto.offset.reset} decides.
 *
 * <p>For example, a task has failed at 41, Kafka has committed 38, and the restored database has 35. The task would
 * resume at 35, so the CLI stops the connector, writes those of the records 35 to 40 that the target lacks, and moves
 * the offset to 42. If both offsets are 42 already, as after an interrupted skip, it only resumes the connector.
 *
 * <p>--force accepts the risk of the other records, and overrides the refusals in {@link #whyOnlyWaiting},
 * {@link #whyOffsetMayBeReused} and {@link #whyMayNeverBeRead}. It overrides no other refusal.
 */
public final class SkipPlanner {
    /**
     * What the other records would do when the tasks resume.
     *
     * @param evidence has the offsets at which the tasks would resume
     * @param resumesPastRecord whether those offsets are past the record already, so that the connector is only resumed
     */
    record Reading(SinkEvidence evidence, ReplayPlan plan, boolean resumesPastRecord) {
        Plan.Refusal risk() {
            return Plan.Refusal.unless(
                    plan.neededFlag(),
                    "nothing was changed, because the sink would also read the records above; only if you have checked"
                            + " that they do no harm, add " + plan.neededFlag().option());
        }
    }

    private final RepairRequest request;
    private final Sink sink;
    private final String connector;
    private final boolean corrects;
    private final SinkEvidence evidence;
    private final List<OffsetRange> partitionRanges;
    private final RecordPosition position;
    final Assessment record;

    /** The offsets that Kafka had when the command began. */
    private final SinkOffsets kafkaOffsets;

    /** The records at which tasks have failed. An interrupted correction counts as such a failure. */
    private final List<RecordPosition> failedRecords;

    /**
     * Finds the record.
     *
     * @param given is empty to choose the record at which a task has failed
     * @param corrects whether the operator corrects the record, and so would rather not skip an earlier one
     */
    private SkipPlanner(RepairRequest request, Optional<RecordPosition> given, boolean corrects) {
        this.request = request;
        this.sink = request.sink();
        this.connector = request.connector();
        this.corrects = corrects;
        this.evidence = new SinkEvidence(sink);
        this.partitionRanges = sink.ranges();
        List<RecordPosition> failed = FailedRecords.of(sink, evidence.offsets(), partitionRanges);
        this.position = given.or(() -> failed.stream().findFirst())
                .orElseThrow(() -> new CommandException(
                        "no task of " + connector + " has failed at a record; see status, or specify --record"));
        if (!sink.topics().contains(position.partition().topic())) {
            throw new CommandException(connector + " doesn't read " + position + "; its topics are " + sink.topics());
        }
        this.record = evidence.assess(List.of(sink.reader().at(position))).get(0);
        // After an interrupted correction has stopped the connector, Connect has forgotten the task's failure, and a
        // sink that has committed nothing looks like one whose offsets have expired. Only the decision tells them
        // apart.
        boolean continuesCorrection = wasBeingCorrected() || precedesInterruptedCorrection();
        this.failedRecords = continuesCorrection && failed.isEmpty() ? List.of(position) : failed;
        this.kafkaOffsets = continuesCorrection ? withEarliestOffsets() : evidence.offsets();
    }

    /** Finds the record, and returns the plan that the planner makes for it, headed by its position and event ID. */
    static Plan atRecord(
            RepairRequest request,
            Optional<RecordPosition> given,
            boolean corrects,
            Function<SkipPlanner, Plan> planner) {
        if (request.sink().connector().failedWith(MessageParts.COLLIDING_TOPICS)) {
            return Plan.refused("nothing was changed: " + request.connector() + " has failed because two topics"
                    + " have the same IDs, so a skip would lose a new event; follow " + MessageParts.COLLIDING_TOPICS);
        }
        SkipPlanner skip = new SkipPlanner(request, given, corrects);
        return planner.apply(skip)
                .after(List.of(Section.field("record", skip.position), Section.field("id", skip.record.id())));
    }

    /**
     * Plans a skip. If no record is specified, the plan only reports the record, so that a second run skips no other.
     */
    public static Plan plan(RepairRequest request, Optional<RecordPosition> given) {
        return atRecord(
                request,
                given,
                /* corrects= */ false,
                skip -> skip.whyOnlyWaiting()
                        .map(Plan::refused)
                        .orElseGet(() -> skip.afterReading(given.isPresent() ? skip::planSkip : skip::nameCommand)));
    }

    private Plan planSkip(Reading reading) {
        Decision skip = request.intend(Decision.Kind.SKIPPED, record.evidence());
        List<Step> skipRecord =
                List.of(new Step.Store(List.of(skip)), moveOffset(), new Step.Store(List.of(skip.done())));
        return Plan.of(
                List.of(reading.risk()),
                summary(reading, ""),
                steps(reading, List.of(), skipRecord, /* ifPassed= */ List.of()));
    }

    /** Connect forgets a failure when the connector is stopped, so the record's key counts too. */
    private Optional<String> whyOnlyWaiting() {
        boolean waits = record.why().contains(MessageParts.HOLD_LIMIT)
                || EarlierRecord.of(record, sink.settings()) == EarlierRecord.BEHIND_HOLD;
        if (!waits || request.isForced() || isPast(kafkaOffsets, position)) {
            return Optional.empty();
        }
        return Optional.of("nothing was changed: " + position + " only waits for the repair of blocked keys,"
                + " and a skip would let later events of its key overtake it. To discard the event, add --force."
                + " Otherwise redrive or dismiss the blocked keys; see: "
                + PrintedCommand.of("dead-letters list", connector));
    }

    private Plan nameCommand(Reading reading) {
        RiskFlag needed = reading.plan().neededFlag();
        boolean unsafe = !request.accepted().includes(needed);
        String advice = "Nothing was changed. To skip it"
                + (unsafe ? ", if you have checked that the above does no harm: " : ": ")
                + PrintedCommand.of("skip", connector)
                        .with("--record", position)
                        .with(needed == RiskFlag.NONE ? "--execute" : needed.option() + " --execute");
        return Plan.incomplete(List.of(), advice, ExitCodes.okIf(!unsafe));
    }

    /**
     * Returns whether an earlier run has begun to correct the record, even if the sink has rejected that correction.
     */
    boolean wasBeingCorrected() {
        Optional<String> fingerprint = Optional.of(record.evidence().fingerprint());
        return evidence.decisions().all().stream()
                .filter(decision -> decision.recordFingerprint().equals(fingerprint))
                .map(Decision::kind)
                .anyMatch(kind -> kind == Decision.Kind.CORRECTED || kind == Decision.Kind.REJECTED);
    }

    private boolean precedesInterruptedCorrection() {
        return evidence.decisions().all().stream()
                .filter(decision -> decision.kind() == Decision.Kind.CORRECTED && !decision.finished())
                .flatMap(decision -> decision.position().stream())
                .anyMatch(interrupted -> position.precedes(interrupted));
    }

    private SinkOffsets withEarliestOffsets() {
        SinkOffsets offsets = evidence.offsets();
        for (OffsetRange range : partitionRanges) {
            if (!offsets.committed().containsKey(range.partition())
                    && sink.offsetReset().equals(Optional.of(SinkOffsets.EARLIEST))) {
                offsets = offsets.committedAt(range.first());
            }
        }
        return offsets;
    }

    /** Returns the offset at which a task would resume in the record's partition, if the sink has stored one. */
    Optional<Long> resumeOffset() {
        return Optional.ofNullable(resumeOffsets().committed().get(position.partition()));
    }

    /** An earlier run may have moved the offset. If the sink also runs, no task restarts, and nothing is read again. */
    private boolean isRunningPast() {
        return isPast(kafkaOffsets, position) && !sink.connector().isStandingStill();
    }

    private SinkOffsets resumeOffsets() {
        return isRunningPast() ? kafkaOffsets : loweredToStoredOffsets(kafkaOffsets);
    }

    /**
     * Checks that the offset may be moved past the record, and finds out what the other records would do. Returns a
     * refusal, or the plan that the planner makes of that.
     */
    Plan afterReading(Function<Reading, Plan> planner) {
        SinkOffsets offsets = resumeOffsets();
        boolean resumesPastRecord = isPast(offsets, position);
        Optional<String> refusal = resumesPastRecord ? Optional.empty() : whyNotSkippable(offsets);
        if (refusal.isPresent()) {
            return Plan.refused(refusal.get());
        }
        if (resumesPastRecord || !offsets.skipsRecords(partitionRange())) {
            return readOtherRecords(offsets, resumesPastRecord, planner);
        }
        // The CLI can't know which earlier records the task was meant to read, so the plan begins at the record.
        String note = withoutOffset(offsets)
                + ", so no earlier record is written. For those that came since its start, use replay.";
        return readOtherRecords(offsets.committedAt(position), /* resumesPastRecord= */ false, planner)
                .after(List.of(Section.message(note)));
    }

    private Plan readOtherRecords(SinkOffsets offsets, boolean resumesPastRecord, Function<Reading, Plan> planner) {
        SinkEvidence planned = evidence.withOffsets(offsets);
        AtomicReference<Assessment> obstacle = new AtomicReference<>();
        Consumer<Assessment> keepFirstObstacle = each -> {
            // The obstacle with the lowest offset is named, and records may arrive out of order.
            RecordPosition limit =
                    obstacle.get() == null ? position : obstacle.get().position();
            if (each.position().precedes(limit) && treatmentOf(each).isObstacle()) {
                obstacle.set(each);
            }
        };
        ReplayPlan plan = new ReplayPlanner(planned, isRunningPast() ? List.of() : otherRecords(planned.offsets()))
                .plan(/* isLeftOpen= */ each -> each.position().precedes(position) && each.isOpen(), keepFirstObstacle);
        if (obstacle.get() != null) {
            return Plan.refused(blockedBy(
                    obstacle.get().position(), treatmentOf(obstacle.get()).obstacle()));
        }
        return planner.apply(new Reading(planned, plan, resumesPastRecord)).after(List.of(plan::print));
    }

    /** @param atRecord the words for what is done with the record itself, which end with a comma and a space */
    String summary(Reading reading, String atRecord) {
        return reading.resumesPastRecord()
                ? "only resume " + connector + ", which is past it"
                : "stop " + connector + ", write the uncommitted records before it from this machine, " + atRecord
                        + "and resume after it";
    }

    /**
     * Returns the steps that stop the connector, write the earlier records, and resume the connector after the record.
     *
     * @param intents are stored before the stop
     * @param atRecord deal with the record itself, and include {@link #moveOffset}
     * @param ifPassed replace all steps of the stop if a task has passed the record by then
     */
    List<Step> steps(Reading reading, List<Decision> intents, List<Step> atRecord, List<Step> ifPassed) {
        String after = " after " + position + ". A replay would read the record again.";
        Step resume = new Step.Resume("Resumed" + after, "Paused" + after);
        if (reading.resumesPastRecord()) {
            return List.of(new Step.StoreLosses(), resume);
        }
        Step whileStopped = new Step.Replan(failed -> Plan.of(whileStopped(atRecord, ifPassed)));
        boolean isCorrected = record.evidence().correction().isPresent();
        return List.of(
                new Step.StoreLosses(),
                // This task refuses every record that the worker's task would refuse.
                new Step.StartTask(TaskPurpose.SKIP, /* appliesTooOld= */ false),
                new Step.Stop(intents, /* mayResume= */ !isCorrected, List.of(whileStopped)),
                resume);
    }

    Step moveOffset() {
        return new Step.MoveOffsets(List.of(new RecordPosition(position.partition(), position.offset() + 1)));
    }

    /** Reads the offsets again, because the tasks may have committed until they stopped. */
    private List<Step> whileStopped(List<Step> atRecord, List<Step> ifPassed) {
        SinkEvidence stopped = new SinkEvidence(sink);
        SinkOffsets offsets = loweredToStoredOffsets(stopped.offsets());
        if (isPast(offsets, position)) {
            // Whatever an earlier run has written lies before the committed offset now.
            return Stream.concat(Stream.of(new Step.AllowResume()), ifPassed.stream())
                    .toList();
        }
        OffsetRange earlier = partitionRange()
                .notBefore(offsets.skipsRecords(partitionRange()) ? position.offset() : offsets.start(partitionRange()))
                .before(position.offset());
        List<Step> steps = new ArrayList<>();
        // A sink's claims begin at the first offset that it stores, and a task can fail before it has stored one. The
        // record would then lie before the claims, and nobody could know later that it has not been applied.
        if (sink.inspector().table().isPresent()
                && sink.inspector().storedOffsets(List.of(position.partition())).isEmpty()) {
            steps.add(new Step.MoveOffsets(List.of(earlier.first())));
        }
        steps.add(new Step.WriteEarlier(
                () -> read(earlier, stopped.withOffsets(offsets)), this::treatmentOf, this::blockedBy));
        steps.addAll(atRecord);
        return steps;
    }

    /** Reads the earlier records batch by batch. */
    private Stream<Assessment> read(OffsetRange earlier, SinkEvidence resuming) {
        return Stream.iterate(
                        sink.reader().firstBatch(earlier),
                        batch -> !batch.isEmpty(),
                        batch -> sink.reader()
                                .firstBatch(earlier.notBefore(
                                        batch.get(batch.size() - 1).offset() + 1)))
                .flatMap(batch -> resuming.assess(batch).stream());
    }

    /**
     * Connect may have dropped a record that this machine can't read, and would drop it again after a restore of the
     * database. But a machine that can't read the skipped value may lack a converter's server, and fail at valid
     * records.
     */
    private EarlierRecord treatmentOf(Assessment earlier) {
        EarlierRecord treatment = EarlierRecord.of(earlier, sink.settings());
        boolean wasDroppedByWorker = treatment == EarlierRecord.UNREADABLE
                && record.raw().value() != null
                && record.evidence().inspected().unreadable().isEmpty()
                && sink.settings().is("errors.tolerance", "all")
                && isPast(kafkaOffsets, earlier.position());
        return wasDroppedByWorker ? EarlierRecord.NOTHING_TO_WRITE : treatment;
    }

    private Optional<String> whyNotSkippable(SinkOffsets offsets) {
        // A converter can fail on a later record of a batch before the task has seen the record that it would reject.
        boolean blocksSkipOfFailedRecord = failedRecords.stream().anyMatch(failed -> position.precedes(failed))
                && EarlierRecord.of(record, sink.settings()).isRejectedByWorker();
        return whyNotAmong(failedRecords, position)
                .filter(why -> !blocksSkipOfFailedRecord)
                .or(() -> whyMayNeverBeRead(offsets))
                .or(this::whyOffsetMayBeReused);
    }

    /**
     * Refuses a record at which no task has failed, because a typo would lose a valid record. Without any failure,
     * every record is accepted.
     */
    static Optional<String> whyNotAmong(List<RecordPosition> failedRecords, RecordPosition position) {
        if (failedRecords.isEmpty() || failedRecords.contains(position)) {
            return Optional.empty();
        }
        return Optional.of("nothing was changed: a task has failed at " + failedRecords.get(0) + ", not at " + position
                + "; correct --record, or stop the connector first to skip another record");
    }

    /** If the partition has no offset, or one outside of its range, a task may begin after the record. */
    private Optional<String> whyMayNeverBeRead(SinkOffsets offsets) {
        if (offsets.usesOffsetReset(partitionRange()) && sink.offsetReset().isEmpty()) {
            throw CommandException.usage(connector + " has no offset in " + position.partition()
                    + ", so the worker's auto.offset.reset determines where it begins; specify --worker-config");
        }
        if (!offsets.skipsRecords(partitionRange()) || failedRecords.contains(position) || request.isForced()) {
            return Optional.empty();
        }
        return Optional.of("nothing was changed: " + withoutOffset(offsets)
                + ", so it may never read this record. To let it read all that follow, add --force");
    }

    private String withoutOffset(SinkOffsets offsets) {
        return connector + " has no offset in " + position.partition() + ", and auto.offset.reset is "
                + offsets.reset();
    }

    /**
     * Refuses if the record may be a new event at an offset that the sink has seen before, as in a recreated topic. The
     * task's failure would show that, but Connect forgets failures when a connector is stopped.
     */
    private Optional<String> whyOffsetMayBeReused() {
        boolean mayHideFailure = failedRecords.isEmpty() && !sink.connector().is("RUNNING");
        if (!mayHideFailure
                || request.isForced()
                || !new RepairAdvice(record).mayHaveReusedOffset()
                || !sink.traits().mayStopAtReusedOffset()) {
            return Optional.empty();
        }
        return Optional.of("nothing was changed: " + connector
                + " isn't running, so Connect doesn't show whether it failed on a reused offset at " + position
                + ". A skip would then lose a new event. Add --force only if the topic was neither recreated nor moved; otherwise "
                + ReusedOffsets.FIX);
    }

    private String blockedBy(RecordPosition earlier, String obstacle) {
        PrintedCommand correction = PrintedCommand.of("reapply", connector)
                .with("--record", earlier)
                .with("--value-file FILE");
        return "the earlier record " + earlier + " can't be written either: "
                + obstacle + ": " + PrintedCommand.of("skip", connector).with("--record", earlier)
                + (corrects ? ". To keep its place in the order, correct it instead: " + correction : "");
    }

    /** Returns the ranges that the sink will read when it resumes, without the skipped record. */
    private List<OffsetRange> otherRecords(SinkOffsets offsets) {
        return partitionRanges.stream()
                .map(range -> range.notBefore(offsets.start(range)))
                .flatMap(range -> range.partition().equals(position.partition())
                        ? Stream.of(range.before(position.offset()), range.notBefore(position.offset() + 1))
                        : Stream.of(range))
                .toList();
    }

    /** The skip replaces the offset in the database, after which no task would notice that a restore has lowered it. */
    private SinkOffsets loweredToStoredOffsets(SinkOffsets inKafka) {
        List<TopicPartition> partitions =
                partitionRanges.stream().map(OffsetRange::partition).toList();
        return inKafka.notAfter(sink.inspector().storedOffsets(partitions), partitionRanges);
    }

    private OffsetRange partitionRange() {
        return partitionRanges.stream()
                .filter(range -> range.partition().equals(position.partition()))
                .findAny()
                .orElseThrow();
    }

    private static boolean isPast(SinkOffsets offsets, RecordPosition position) {
        return offsets.of(position) == ReadState.COMMITTED_PAST;
    }
}
