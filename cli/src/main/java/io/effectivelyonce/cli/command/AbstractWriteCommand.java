package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.evidence.RecordEvidence;
import io.effectivelyonce.cli.evidence.RecordState;
import io.effectivelyonce.cli.evidence.Risks;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.ExitCodes;
import io.effectivelyonce.cli.output.ReportTable;
import io.effectivelyonce.cli.repair.Repairs;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.task.DetachedTask;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A subcommand that writes chosen records to the sink's target from this machine, one by one. */
abstract class AbstractWriteCommand extends AbstractRepairCommand {
    @Option(names = "--force", description = "Accept all risks that the plan names, also that of a second effect.")
    boolean force;

    @Mixin
    OutOfOrderOption outOfOrder = new OutOfOrderOption();

    /** Refuses unless the operator's flag accepts the risks of every event. */
    void refuseRisks(List<Risks> events) {
        RiskCount count = new RiskCount();
        events.forEach(count::add);
        refuseRisks(count);
    }

    void refuseRisks(RiskCount events) {
        events.refuseUnlessAccepted(outOfOrder.with(force), report);
    }

    /**
     * Returns the exit code. If a write fails with an exception, the outcomes of the earlier writes are still printed.
     */
    int writeEach(Stream<RecordEvidence> records, int count, Function<RecordEvidence, DetachedTask.Result> write) {
        int tried = 0;
        int done = 0;
        report.beginProgress("Writing");
        try (ReportTable outcomes = report.beginSummary("outcomes", row -> row.has("why"))) {
            for (Iterator<RecordEvidence> next = records.iterator(); next.hasNext(); ) {
                RecordEvidence record = next.next();
                DetachedTask.Result result = write.apply(record);
                outcomes.add(record.row()
                        .cell("outcome", result.outcome() == Outcome.STALE ? RecordState.SUPERSEDED : result.outcome())
                        .field("outcome", result.outcome())
                        .below("why", RecordPosition.removedFrom(result.reason())));
                report.progress("Writing", ++tried, count);
                done += Repairs.succeeded(result) ? 1 : 0;
            }
            return ExitCodes.okIf(done == count);
        } finally {
            report.message(done + " of " + count + " have their effect.");
        }
    }
}
