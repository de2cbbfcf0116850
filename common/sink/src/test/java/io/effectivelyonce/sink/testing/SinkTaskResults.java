package io.effectivelyonce.sink.testing;

import io.effectivelyonce.sink.Outcome;
import java.util.List;

/** The results of a task that a test can check: metrics and dead letters. */
abstract class SinkTaskResults {
    final FakeSinkTaskContext context;

    private boolean checkedRejections;

    SinkTaskResults(FakeSinkTaskContext context) {
        this.context = context;
    }

    public FakeSinkTaskContext context() {
        return context;
    }

    public List<DeadLetter> deadLetters() {
        checkedRejections = true;
        return context.deadLetters();
    }

    /** The number of records with this outcome. */
    public long count(Outcome outcome) {
        checkedRejections |= outcome == Outcome.REJECTED;
        return metric("records-total", outcome.label()).longValue();
    }

    /** Fails if the task has written dead letters, and the test has neither read nor counted them. */
    void requireCheckedRejections() {
        if (!checkedRejections && !context.deadLetters().isEmpty()) {
            throw new AssertionError("the task has rejected records, which the test doesn't check: "
                    + context.deadLetters().get(0).error());
        }
    }

    public Number metric(String name) {
        return metric(name, "");
    }

    /** A metric for one value of its tag. */
    public Number metric(String name, String tag) {
        return context.metrics()
                .value(name, tag)
                .orElseThrow(() -> new AssertionError("no metric " + name + " " + tag));
    }

    /** The value of a counter; 0 if it doesn't exist yet. */
    public long count(String name, String tag) {
        return context.metrics().value(name, tag).orElse(0).longValue();
    }
}
