package io.effectivelyonce.cli.repair;

import io.effectivelyonce.cli.decisions.Decision;
import io.effectivelyonce.cli.evidence.Assessment;
import io.effectivelyonce.cli.evidence.EarlierRecord;
import io.effectivelyonce.cli.evidence.Holds;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.ExitCodes;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.sink.OffsetMover;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.cli.status.RemovedRecords;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.inspect.RequestsInDoubt;
import io.effectivelyonce.sink.task.DetachedTask;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Executes every repair: it prints the plan, rejects it if the flags don't accept one of its risks, and runs its steps
 * if --execute is specified. The CLI may be killed between any two changes. On the next run, the planner omits the
 * completed work.
 */
public final class RepairRunner {
    private final RepairRequest request;
    private final Sink sink;
    private final Report report;
    private final LiveRepairSteps changes;
    private final Writes writes;
    private boolean hasStopped;

    /**
     * Whether a failure during a stop may resume the connector. Once the CLI has written an uncommitted record, a task
     * that starts at the old offset would write it again.
     */
    private boolean mayResume;

    private int exitCode = ExitCodes.OK;

    private RepairRunner(RepairRequest request, Report report, LiveRepairSteps changes, Writes writes) {
        this.request = request;
        this.sink = request.sink();
        this.report = report;
        this.changes = changes;
        this.writes = writes;
    }

    /** Returns the exit code. */
    public static int run(RepairRequest request, Report report, Planner planner) {
        try (LiveRepairSteps changes = new LiveRepairSteps(request, report);
                Writes writes = new Writes(request, report, changes)) {
            RepairRunner runner = new RepairRunner(request, report, changes, writes);
            // A step leaves the queue when it runs, so that its records take no memory while a later step plans again.
            Queue<Step> steps = new ArrayDeque<>(runner.confirmedSteps(planner));
            while (!steps.isEmpty()) {
                runner.take(steps.remove());
            }
            return Math.max(runner.exitCode, writes.finish());
        }
    }

    /** Returns no step for a dry run. */
    private List<Step> confirmedSteps(Planner planner) {
        printAndCheck(request.target().check(sink));
        Plan plan = planner.plan(() -> report.beginSummary("events", row -> row.has("risk") || row.has("why")));
        printAndCheck(plan);
        if (plan.missingOptions().isPresent()) {
            report.message(plan.missingOptions().get());
            exitCode = request.executes() ? ExitCodes.USAGE : exitCode;
            return List.of();
        }
        return confirms(plan.summary(), request.executes(), report) ? plan.steps() : List.of();
    }

    /** Prints a plan's summary, and returns whether to carry the plan out. */
    public static boolean confirms(String summary, boolean executes, Report report) {
        if (!summary.isEmpty()) {
            report.message("Plan: " + summary + (executes ? "." : ". Nothing was changed; add --execute."));
        }
        return executes;
    }

    private void printAndCheck(Plan plan) {
        exitCode = Math.max(exitCode, plan.exitCode());
        plan.sections().forEach(section -> section.print(report));
        for (Plan.Refusal refusal : plan.refusals()) {
            if (refusal.unless().filter(request.accepted()::includes).isEmpty()) {
                throw CommandException.refused(refusal.reason());
            }
        }
    }

    private void take(Step step) {
        if (step instanceof Step.RequireDecisions) {
            changes.requireDecisions();
        } else if (step instanceof Step.StartTask start) {
            changes.startTask(start.purpose(), start.appliesTooOld());
        } else if (step instanceof Step.Store store) {
            changes.store(store.decisions());
        } else if (step instanceof Step.Withdraw withdraw) {
            withdraw.decisions().forEach(changes::withdraw);
        } else if (step instanceof Step.StoreLosses) {
            // A loss is certain only if Connect shows that no task runs.
            Sink now = hasStopped ? sink.cluster().deployedSink(sink.name()) : sink;
            new RemovedRecords(now).storeNewLosses().ifPresent(report::message);
        } else if (step instanceof Step.Write write) {
            writes.write(write.records(), write.action());
        } else if (step instanceof Step.Dismiss dismiss) {
            dismiss(dismiss.records());
        } else if (step instanceof Step.Decide decide) {
            decide(decide);
        } else if (step instanceof Step.WriteEarlier earlier) {
            earlier.records().get().forEach(record -> writeEarlier(record, earlier));
        } else if (step instanceof Step.Correct correct) {
            correct(correct);
        } else if (step instanceof Step.MoveOffsets move) {
            OffsetMover.to(move.offsets(), sink);
        } else if (step instanceof Step.Stop stop) {
            stop(stop);
        } else if (step instanceof Step.AllowResume) {
            mayResume = true;
        } else if (step instanceof Step.StopBriefly stop) {
            BriefStop.run(request, report, changes, () -> stop.steps().forEach(this::take));
        } else if (step instanceof Step.Replan replan) {
            Plan next = replan.planner().apply(writes.failedKeys());
            printAndCheck(next);
            next.steps().forEach(this::take);
        } else if (step instanceof Step.Resume resume) {
            resume(resume);
        } else if (step instanceof Step.RestartFailed) {
            sink.connect().restartFailed(sink.name());
        } else if (step instanceof Step.Print print) {
            print.section().print(report);
        } else {
            throw new IllegalStateException("unknown step " + step.getClass());
        }
        changes.flush();
    }

    private void dismiss(OpenRecords records) {
        sink.requireWorkersPlugins();
        AtomicInteger done = new AtomicInteger();
        records.read().forEach(item -> {
            dismiss(item);
            report.progress("Dismissing", done.incrementAndGet(), records.size());
        });
        report.field("dismissed", records.size());
    }

    private void dismiss(OpenRecords.Item item) {
        if (item.record().isEmpty()) {
            OffsetRange lost = Holds.positionOf(item.row().orElseThrow()).range();
            changes.store(List.of(Decision.aboutLoss(Decision.Kind.ACKNOWLEDGED, lost, request.author())));
        }
        Optional<Assessment> due =
                item.record().filter(record -> item.row().isEmpty() || ChosenRecords.Purpose.DISMISS.isDue(record));
        if (due.isEmpty()) {
            changes.release(item.row().orElseThrow());
            return;
        }
        String problem = "A replay will try " + due.get().position() + " again, because its event ID can't be stored: ";
        new Repairs(changes, request.author())
                .dismiss(due.get().evidence())
                .ifPresent(why -> report.message(problem + why));
    }

    private void decide(Step.Decide step) {
        for (RequestsInDoubt.Request each : step.requests()) {
            if (!sink.requestsInDoubt().decide(each, step.wereSent())) {
                throw CommandException.refused(
                        "a task has retried event " + each.eventId() + " in the meantime; see 'unknown list'");
            }
        }
        changes.store(step.requests().stream()
                .map(each -> Decision.aboutRequest(each.eventId(), step.wereSent(), request.author()))
                .toList());
    }

    private void writeEarlier(Assessment record, Step.WriteEarlier step) {
        EarlierRecord treatment = step.treatment().apply(record);
        if (treatment.isObstacle()) {
            throw CommandException.refused(step.refusal().apply(record.position(), treatment.obstacle()));
        }
        if (treatment == EarlierRecord.WRITE) {
            mayResume = false;
            if (changes.write(record.recordToWrite(), Optional.empty()).outcome() == Outcome.REJECTED) {
                throw CommandException.refused(
                        step.refusal().apply(record.position(), "it was rejected; skip that first"));
            }
        }
    }

    private void correct(Step.Correct step) {
        boolean couldResume = mayResume;
        mayResume = false;
        DetachedTask.Result result =
                new Repairs(changes, request.author()).write(step.corrected(), step.decision(), request.isForced());
        if (!Repairs.succeeded(result)) {
            mayResume = couldResume && !RecordException.saysProbablyDelivered(result.reason());
            throw CommandException.refused("the corrected record was rejected too: "
                    + RecordPosition.removedFrom(result.reason()) + "; correct the file, and run this command again");
        }
        report.field("outcome", result.outcome());
    }

    private void stop(Step.Stop stop) {
        sink.connect().requireAccessToOffsets(sink.connector());
        changes.store(stop.intents());
        hasStopped = true;
        mayResume = stop.mayResume();
        sink.connect().stopFor(sink.connector(), () -> stop.steps().forEach(this::take), () -> mayResume);
    }

    /**
     * A resume alone restarts no failed task. A paused connector keeps them, as no plan has checked what they'd read.
     */
    private void resume(Step.Resume step) {
        if (!hasStopped
                && sink.connector().isStandingStill()
                && !sink.connector().failures().isEmpty()) {
            sink.connect().restartFailed(sink.name());
        }
        report.message(sink.connect().restore(sink.connector()) ? step.ifRunning() : step.ifPaused());
    }
}
