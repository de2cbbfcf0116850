package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.evidence.Assessment;
import io.effectivelyonce.cli.evidence.State;
import io.effectivelyonce.cli.kafka.Place;
import io.effectivelyonce.cli.output.ExitCodes;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.output.Row;
import io.effectivelyonce.cli.repair.Repairs;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.task.DetachedTask;
import java.util.ArrayList;
import java.util.List;

/** The outcomes of the events that a command writes. They are also printed if it fails half way. */
final class Outcomes implements AutoCloseable {
    private final List<Row> rows = new ArrayList<>();
    private final Report report;
    private final int total;
    private int done;

    Outcomes(Report report, int total) {
        this.report = report;
        this.total = total;
        report.beginProgress("Writing");
    }

    void add(Assessment record, DetachedTask.Result result) {
        rows.add(record.event()
                .row()
                .cell("outcome", result.outcome() == Outcome.STALE ? State.SUPERSEDED : result.outcome())
                .field("outcome", result.outcome())
                .below("why", Place.removedFrom(result.reason())));
        report.progress("Writing", rows.size(), total);
        done += Repairs.succeeded(result) ? 1 : 0;
    }

    int exitCode() {
        return ExitCodes.okIf(done == total);
    }

    @Override
    public void close() {
        report.summary("outcomes", rows, row -> row.has("why"));
        report.note(done + " of " + total + " have their effect.");
    }
}
