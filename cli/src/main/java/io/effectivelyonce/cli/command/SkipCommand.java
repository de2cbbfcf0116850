package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.connect.ReusedOffsets;
import io.effectivelyonce.cli.evidence.RecordEvidence;
import io.effectivelyonce.cli.evidence.RecordState;
import io.effectivelyonce.cli.evidence.RepairAdvice;
import io.effectivelyonce.cli.evidence.ReplayEffect;
import io.effectivelyonce.cli.evidence.ReplayPlan;
import io.effectivelyonce.cli.evidence.SinkEvidence;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.ExitCodes;
import io.effectivelyonce.cli.sink.OffsetMover;
import io.effectivelyonce.cli.sink.SinkOffsets;
import io.effectivelyonce.cli.sink.SinkOffsets.ReadProgress;
import io.effectivelyonce.cli.status.RemovedRecords;
import io.effectivelyonce.core.MessageParts;
import io.effectivelyonce.sink.Outcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "skip",
        description = "Skips the record that has stopped a task, and no other record.",
        footer = {
            "  effectively-once skip payments",
            "  effectively-once skip payments --record payments:0:41 --execute"
        })
final class SkipCommand extends AbstractRepairCommand {
    /**
     * Connect doesn't name the record on which a converter failed, so this many offsets after the committed one are
     * searched.
     */
    private static final int SEARCHED = 100_000;

    private static final int WRITTEN_AT_ONCE = 500;

    @Option(
            names = "--record",
            paramLabel = "RECORD",
            description =
                    "TOPIC:PARTITION:OFFSET. Required with --execute, so that a second run skips no second record.")
    Optional<RecordPosition> given = Optional.empty();

    @Option(
            names = "--force",
            description = "Skip although that, or reading the other records, is not known to be safe.")
    boolean force;

    /** Once the CLI has written an earlier record, a task that starts at the old offset would write it again. */
    private boolean hasWritten;

    @Override
    boolean stopsConnector() {
        return true;
    }

    @Override
    int repair() {
        if (sink.connector().failedWith(MessageParts.COLLIDING_TOPICS)) {
            throw CommandException.refused("nothing was changed: " + connector + " has stopped because two topics"
                    + " have the same ids, so a skip would lose a new event; follow " + MessageParts.COLLIDING_TOPICS);
        }
        SinkEvidence evidence = new SinkEvidence(sink);
        SinkOffsets offsets = evidence.offsets();
        List<OffsetRange> all = sink.ranges();
        List<RecordPosition> failedRecords = failedRecords(offsets, all);
        RecordPosition position = given.or(() -> failedRecords.stream().findFirst())
                .orElseThrow(() -> new CommandException(
                        "no task of " + connector + " has stopped at a record; see status, or give --record"));
        if (!sink.topics().contains(position.partition().topic())) {
            throw new CommandException(connector + " doesn't read " + position + "; its topics are " + sink.topics());
        }
        RecordEvidence record =
                evidence.assess(List.of(sink.reader().at(position))).get(0);
        report.field("record", position);
        report.field("id", record.id());
        boolean passed = offsets.of(position) == ReadProgress.PASSED;
        if (!passed) {
            requireAmong(failedRecords, position);
        }
        OffsetRange own = all.stream()
                .filter(range -> range.partition().equals(position.partition()))
                .findAny()
                .orElseThrow();
        if (!passed && offsets.usesOffsetReset(own)) {
            offsets = withoutOffset(offsets, own, position, failedRecords.contains(position));
        }
        if (!passed && failedRecords.isEmpty() && !force) {
            refuseIfOffsetMayBeReused(record);
        }
        boolean keepsRunning = passed && !sink.connector().isStandingStill();
        List<OffsetRange> read = keepsRunning ? List.of() : around(position, offsets, all);
        ReplayPlan plan = evidence.withOffsets(offsets).planReading(read, each -> {});
        plan.print(report);
        boolean unsafe = !plan.isSafe() && !force;
        if (given.isEmpty()) {
            report.note("Nothing was changed. To skip it"
                    + (unsafe ? ", if you have checked that the above does no harm" : "")
                    + ": effectively-once skip " + connector + " --record " + position
                    + (plan.isSafe() ? "" : " --force") + " --execute");
            return execute.given ? ExitCodes.USAGE : ExitCodes.okIf(!unsafe);
        }
        if (unsafe) {
            throw CommandException.refused(
                    "nothing was changed, because the sink would also read the records above; only if you have checked"
                            + " that they do no harm, add --force");
        }
        String action = passed
                ? "only resume " + connector + ", which is past it"
                : "stop " + connector
                        + ", write the uncommitted records before it from this machine, and resume after it";
        if (execute.confirms(action, report)) {
            new RemovedRecords(sink).keep().ifPresent(report::note);
            if (!passed) {
                steps.startTask(false);
                sink.connect().requireAccessToOffsets(sink.connector());
                sink.connect().stopFor(sink.connector(), () -> pass(record, own), () -> !hasWritten);
            }
            report.note((sink.connect().restore(sink.connector()) ? "Resumed" : "Paused") + " after " + position
                    + ". A replay would meet the record again.");
        }
        return ExitCodes.OK;
    }

    /**
     * A task without a committed offset began where {@code auto.offset.reset} says. Unless that is the start of the
     * topic, the CLI can't know which earlier records the task was meant to read, so it assumes none.
     */
    private SinkOffsets withoutOffset(
            SinkOffsets offsets, OffsetRange own, RecordPosition position, boolean failedThere) {
        if (sink.offsetReset().isEmpty()) {
            throw CommandException.usage(connector + " has no offset in " + position.partition()
                    + ", so the worker's auto.offset.reset says where it begins; give --worker-config");
        }
        if (!offsets.skipsRecords(own)) {
            return offsets;
        }
        String situation = connector + " has no offset in " + position.partition() + ", and auto.offset.reset is "
                + offsets.reset();
        if (!failedThere && !force) {
            throw CommandException.refused("nothing was changed: " + situation
                    + ", so it may never read this record. To let it read all that follow, add --force");
        }
        report.note(situation + ", so no earlier record is written. For those that came since its start, use replay.");
        return offsets.committedAt(position);
    }

    /** Returns the ranges that the sink will read when it resumes, without the skipped record. */
    private static List<OffsetRange> around(RecordPosition position, SinkOffsets offsets, List<OffsetRange> all) {
        return all.stream()
                .map(range -> range.notBefore(offsets.start(range)))
                .flatMap(range -> range.partition().equals(position.partition())
                        ? Stream.of(range.before(position.offset()), range.notBefore(position.offset() + 1))
                        : Stream.of(range))
                .toList();
    }

    /**
     * Refuses a record at which no task has failed, because a typo would lose a valid record. Without any failure,
     * every record is accepted.
     */
    static void requireAmong(List<RecordPosition> failedRecords, RecordPosition position) {
        if (!failedRecords.isEmpty() && !failedRecords.contains(position)) {
            throw CommandException.refused(
                    "nothing was changed: a task has stopped at " + failedRecords.get(0) + ", not at " + position
                            + "; correct --record, or stop the connector first to skip another record");
        }
    }

    /** Connect forgets why a task has failed when its connector is stopped. */
    private void refuseIfOffsetMayBeReused(RecordEvidence record) {
        if (new RepairAdvice(record).mayHaveReusedOffset()
                && !sink.connector().is("RUNNING")
                && sink.traits().mayStopAtReusedOffset()) {
            throw CommandException.refused("nothing was changed: " + connector
                    + " isn't running, so Connect doesn't show whether a reused offset has stopped it at "
                    + record.position()
                    + ". A skip would then lose a new event. Add --force only if the topic was neither recreated nor moved; otherwise "
                    + ReusedOffsets.REMEDY);
        }
    }

    /**
     * Writes the uncommitted records before the skipped one, which the new offset would pass too, and then moves the
     * offset.
     */
    private void pass(RecordEvidence record, OffsetRange own) {
        RecordPosition position = record.position();
        SinkEvidence evidence = new SinkEvidence(sink);
        SinkOffsets offsets = evidence.offsets();
        if (offsets.of(position) == ReadProgress.PASSED) {
            return;
        }
        long first = offsets.skipsRecords(own) ? position.offset() : offsets.start(own);
        for (long from = first; from < position.offset(); from += WRITTEN_AT_ONCE) {
            List<ConsumerRecord<byte[], byte[]>> earlier = new ArrayList<>();
            OffsetRange part = own.notBefore(from).before(Math.min(from + WRITTEN_AT_ONCE, position.offset()));
            sink.reader().read(List.of(part), earlier::addAll);
            evidence.assess(earlier).forEach(this::write);
        }
        RecordPosition next = new RecordPosition(position.partition(), position.offset() + 1);
        repairs(evidence).skip(record, () -> OffsetMover.to(List.of(next), sink));
    }

    private void write(RecordEvidence record) {
        if (record.rejection().isPresent() || record.state().isDone() || record.state() == RecordState.DISMISSED) {
            return;
        }
        boolean mayBePassed = switch (ReplayEffect.of(record)) {
            case FILTERED -> true;
            case INVALID, STOP -> false;
            default -> {
                hasWritten = true;
                yield steps.write(record.corrected(), Optional.empty()).outcome() != Outcome.REJECTED;
            }
        };
        if (!mayBePassed) {
            throw CommandException.refused(
                    "the earlier record " + record.position() + " can't be written either; skip that first");
        }
    }

    private List<RecordPosition> failedRecords(SinkOffsets offsets, List<OffsetRange> all) {
        List<RecordPosition> found =
                new ArrayList<>(sink.connector().stoppedAt().keySet());
        if (!found.isEmpty() || !sink.connector().failedBeforeTheSink()) {
            return found;
        }
        for (OffsetRange range : all) {
            // A task that began at the end of the partition has not read the older unreadable records, so the newest
            // comes first.
            boolean last = offsets.skipsRecords(range);
            long from = last ? range.until() - SEARCHED : offsets.start(range);
            List<RecordPosition> unreadable = new ArrayList<>();
            sink.reader().forEach(List.of(range.notBefore(from).before(from + SEARCHED)), raw -> {
                if ((last || unreadable.isEmpty()) && !sink.records().isReadable(raw)) {
                    unreadable.add(RecordPosition.of(raw));
                }
            });
            Collections.reverse(unreadable);
            found.addAll(unreadable);
        }
        return found;
    }
}
