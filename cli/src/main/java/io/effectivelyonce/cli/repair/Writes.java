package io.effectivelyonce.cli.repair;

import io.effectivelyonce.cli.decisions.Decision;
import io.effectivelyonce.cli.evidence.Assessment;
import io.effectivelyonce.cli.evidence.Holds;
import io.effectivelyonce.cli.evidence.RecordEvidence;
import io.effectivelyonce.cli.evidence.RecordState;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.ExitCodes;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.output.ReportRow;
import io.effectivelyonce.cli.output.ReportTable;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.inspect.HeldKey;
import io.effectivelyonce.sink.inspect.HeldRecord;
import io.effectivelyonce.sink.task.DetachedTask;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Runs the {@link Step.Write} steps of one command, and prints their outcomes when it is closed, even after an
 * exception. If the sink preserves key order, the records that follow a failed record of the same key aren't attempted.
 */
final class Writes implements AutoCloseable {
    /** What a plan does with one open record. */
    sealed interface Action {}

    record Apply(RecordEvidence record, Decision.Kind kind) implements Action {}

    /** Removes the record's claim if it is older than this time, and applies the record again. */
    record Repeat(Instant appliedBefore) implements Action {}

    /** Leaves a record of a blocked key open, because of a risk that the operator has not accepted. */
    record Refuse(String why) implements Action {}

    private final RepairRequest request;
    private final Sink sink;
    private final Report report;
    private final LiveRepairSteps changes;
    private final Set<HeldKey> failedKeys = new HashSet<>();
    private final List<HeldRecord> rejectedWaitingRecords = new ArrayList<>();

    /** Null until the first step. */
    private ReportTable outcomes;

    private int expected;
    private int handled;
    private int untried;
    private int done;

    Writes(RepairRequest request, Report report, LiveRepairSteps changes) {
        this.request = request;
        this.sink = request.sink();
        this.report = report;
        this.changes = changes;
    }

    Set<HeldKey> failedKeys() {
        return failedKeys;
    }

    /** Writes the records in their order. A row whose event is closed already is only released. */
    void write(OpenRecords records, Function<Assessment, Action> action) {
        if (outcomes == null) {
            outcomes = report.beginSummary("outcomes", row -> row.has("why"));
            report.beginProgress("Writing");
        }
        expected += records.size();
        Set<Object> writtenEvents = new HashSet<>();
        records.read().forEach(item -> {
            Optional<Object> event = item.row().map(Holds::eventOf);
            Optional<HeldKey> key = item.row()
                    .or(() -> records.sequences().at(item.record().orElseThrow().position()))
                    .map(HeldRecord::key);
            if (key.filter(failedKeys::contains).isPresent()) {
                untried++;
                handled++;
            } else if (event.filter(writtenEvents::contains).isPresent()) {
                release(item, RecordState.DUPLICATE);
            } else if (item.record().isEmpty()) {
                leaveOpen(item, item.whyMissing(sink));
                key.ifPresent(failedKeys::add);
            } else if (item.row().isPresent() && !item.record().get().isOpen()) {
                release(item, item.record().get().state());
            } else {
                Outcome outcome = write(item, action.apply(item.record().get()));
                if (outcome == Outcome.REJECTED) {
                    key.ifPresent(failedKeys::add);
                } else if (outcome != Outcome.FILTERED) {
                    event.ifPresent(writtenEvents::add);
                }
            }
        });
    }

    private Outcome write(OpenRecords.Item item, Action action) {
        RecordEvidence record = item.record().orElseThrow().evidence();
        Repairs repairs = new Repairs(changes, request.author());
        DetachedTask.Result result;
        if (action instanceof Apply apply) {
            result = repairs.write(apply.record(), request.intend(apply.kind(), apply.record()), request.isForced());
        } else if (action instanceof Repeat repeat) {
            result = repairs.repeat(record, repeat.appliedBefore());
        } else if (action instanceof Refuse refuse) {
            leaveOpen(item, refuse.why());
            return Outcome.REJECTED;
        } else {
            throw new IllegalStateException("unknown action " + action.getClass());
        }
        if (result.outcome() == Outcome.REJECTED) {
            record.hold().filter(HeldRecord::isWaiting).ifPresent(rejectedWaitingRecords::add);
        }
        add(
                record.row()
                        .cell("outcome", result.outcome() == Outcome.STALE ? RecordState.SUPERSEDED : result.outcome())
                        .field("outcome", result.outcome())
                        .below("why", RecordPosition.removedFrom(result.reason())),
                Repairs.succeeded(result));
        return result.outcome();
    }

    private void release(OpenRecords.Item item, RecordState state) {
        changes.release(item.row().orElseThrow());
        add(item.reportRow().cell("outcome", state), /* succeeded= */ true);
    }

    private void leaveOpen(OpenRecords.Item item, String why) {
        add(item.reportRow().cell("outcome", RecordState.NOT_APPLIED).below("why", why), /* succeeded= */ false);
    }

    private void add(ReportRow row, boolean succeeded) {
        outcomes.add(row);
        done += succeeded ? 1 : 0;
        report.progress("Writing", ++handled, expected);
    }

    /**
     * Returns the exit code. A waiting record that was rejected becomes a blocking one only in this last step, because
     * a dismissal by --key that is repeated after an interruption would choose it too.
     */
    int finish() {
        rejectedWaitingRecords.forEach(changes::markRejected);
        return ExitCodes.okIf(done == expected);
    }

    @Override
    public void close() {
        if (outcomes != null) {
            outcomes.close();
        }
        if (expected > 0) {
            report.message("Applied " + done + " of " + expected + (expected == 1 ? " record." : " records."));
        }
        if (untried > 0) {
            report.message(untried + (untried == 1 ? " was" : " were") + " not tried, because a record above blocks the"
                    + " key. Correct that record with --value-file, or dismiss it. If a later record has to go first,"
                    + " redrive that one with --record and --out-of-order.");
        }
    }
}
