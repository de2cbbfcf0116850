package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.evidence.Assessment;
import io.effectivelyonce.cli.evidence.RecordState;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.ExitCodes;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.output.Row;
import io.effectivelyonce.cli.repair.Repairs;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.task.DetachedTask;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Writes records one by one, and prints the outcome of each. */
final class Outcomes {
    private Outcomes() {}

    /** Returns the exit code. If a write fails with an exception, the outcomes of the earlier writes are still printed. */
    static int ofWriting(List<Assessment> records, Function<Assessment, DetachedTask.Result> write, Report report) {
        List<Row> rows = new ArrayList<>();
        int done = 0;
        report.beginProgress("Writing");
        try {
            for (Assessment record : records) {
                DetachedTask.Result result = write.apply(record);
                rows.add(record.event()
                        .row()
                        .cell("outcome", result.outcome() == Outcome.STALE ? RecordState.SUPERSEDED : result.outcome())
                        .field("outcome", result.outcome())
                        .below("why", RecordPosition.removedFrom(result.reason())));
                report.progress("Writing", rows.size(), records.size());
                done += Repairs.succeeded(result) ? 1 : 0;
            }
            return ExitCodes.okIf(done == records.size());
        } finally {
            report.summary("outcomes", rows, row -> row.has("why"));
            report.note(done + " of " + records.size() + " have their effect.");
        }
    }
}
