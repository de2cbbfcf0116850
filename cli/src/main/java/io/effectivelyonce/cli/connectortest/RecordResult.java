package io.effectivelyonce.cli.connectortest;

import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.ReportRow;
import io.effectivelyonce.cli.sink.UnrecognisedRetry;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.task.DetachedTask.Result;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The outcome of one record of a test, and the outcome of its second delivery.
 *
 * @param problem why the event was not applied, although the sink has not rejected it
 * @param repetition why the sink treated the second delivery as a new event, if it did
 */
record RecordResult(
        TestRecord record,
        Optional<String> id,
        Optional<String> problem,
        Result first,
        Optional<Result> retry,
        Optional<UnrecognisedRetry> repetition) {

    static final String ALREADY_THERE = "the target already has this event or a newer one, from an earlier line or an"
            + " earlier test; start each test with an empty target";

    /** Marks the result as one of a test in which the sink applied nothing, so that only a stated outcome passes. */
    RecordResult inTestWithoutEffect() {
        String why = first.outcome() == Outcome.FILTERED
                ? "no record of the file was applied; check when.from, when.in and the transforms, or add expect to the line"
                : "no record of the file was applied; start each test with an empty target, or add expect to the line";
        return record.expected().isEmpty() && isAsExpected()
                ? new RecordResult(record, id, Optional.of(why), first, retry, repetition)
                : this;
    }

    /**
     * Adds the outcome of the second delivery. If the sink applies or rejects an event that it had already processed,
     * it has not recognised the duplicate. A constraint that rejects the second delivery only hides that problem.
     */
    RecordResult retried(Result result, Supplier<UnrecognisedRetry> cause) {
        boolean wasDone = first.outcome() != Outcome.REJECTED && first.outcome() != Outcome.FILTERED;
        boolean isNew = result.outcome() == Outcome.APPLIED || result.outcome() == Outcome.REJECTED;
        Optional<UnrecognisedRetry> found = wasDone && isNew ? Optional.of(cause.get()) : Optional.empty();
        return new RecordResult(record, id, problem, first, Optional.of(result), found);
    }

    /** A line may state that its record is dropped or rejected. Stating that it is applied doesn't excuse a problem. */
    boolean isAsExpected() {
        return record.expected()
                .map(expected -> expected == first.outcome() && (expected != Outcome.APPLIED || problem.isEmpty()))
                .orElse(first.outcome() != Outcome.REJECTED && problem.isEmpty());
    }

    /** Returns whether the second delivery had a duplicate side effect or was rejected. */
    boolean isRepeated() {
        return repetition
                .filter(cause -> !cause.withSameKey() || retry.orElseThrow().outcome() == Outcome.REJECTED)
                .isPresent();
    }

    ReportRow row() {
        return new ReportRow()
                .cell("line", record.line())
                .cell("outcome", first.outcome().label())
                .cell("expected", record.expected().map(Outcome::label))
                .cell("retry", retry.map(result -> result.outcome().label()))
                .cell("result", isAsExpected() && !isRepeated() ? "passed" : "failed")
                .below("why", why())
                .below("retry-error", repetition.flatMap(cause -> retry).map(Result::reason))
                .below("retry-cause", repetition.map(UnrecognisedRetry::cause))
                .field("record", RecordPosition.of(record.record()))
                .field("id", id);
    }

    private String why() {
        boolean known = first.outcome() == Outcome.DUPLICATE || first.outcome() == Outcome.STALE;
        return isAsExpected() ? first.reason() : problem.orElse(known ? ALREADY_THERE : first.reason());
    }
}
