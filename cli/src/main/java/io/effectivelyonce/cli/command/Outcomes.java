package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.kafka.Place;
import io.effectivelyonce.cli.output.ExitCodes;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.output.Row;
import io.effectivelyonce.cli.sink.Event;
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
        report.beginProgress();
    }

    /** Returns whether nothing is left to do for the event. */
    boolean add(Event event, DetachedTask.Result result) {
        rows.add(event.row().cell("outcome", result.outcome()).below("why", Place.removedFrom(result.reason())));
        report.progress("Writing", rows.size(), total);
        boolean isDone = result.outcome() != Outcome.REJECTED && result.outcome() != Outcome.FILTERED;
        done += isDone ? 1 : 0;
        return isDone;
    }

    int exitCode() {
        return ExitCodes.okIf(done == total);
    }

    @Override
    public void close() {
        report.table("outcomes", rows);
    }
}
