package io.effectivelyonce.cli.connectortest;

import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.ReportRow;
import io.effectivelyonce.cli.sink.UnrecognisedRetry;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.task.DetachedTask.Result;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Supplier;

/** The outcome of one record of a test, and the outcome of its second delivery. */
final class RecordResult {
    private final TestRecord record;
    private final Optional<String> id;
    private final Result first;
    private Optional<Integer> conflictingLine = Optional.empty();
    private Optional<Result> retry = Optional.empty();
    private Optional<UnrecognisedRetry> repetition = Optional.empty();

    RecordResult(TestRecord record, Optional<String> id, Result first) {
        this.record = record;
        this.id = id;
        this.first = first;
    }

    TestRecord record() {
        return record;
    }

    Optional<String> id() {
        return id;
    }

    /** Notes a duplicate whose value differs from the first record with its id, because that is probably a different event, which is lost. */
    void sharesIdWith(TestRecord earlier) {
        if (first.outcome() == Outcome.DUPLICATE
                && !Arrays.equals(earlier.record().value(), record.record().value())) {
            conflictingLine = Optional.of(earlier.line());
        }
    }

    /**
     * Stores the outcome of the second delivery. If the sink applies or rejects an event that it had already processed, it has not
     * recognised the duplicate. A constraint that rejects the second delivery only hides that fault.
     */
    void retried(Result result, Supplier<UnrecognisedRetry> cause) {
        retry = Optional.of(result);
        boolean wasDone = first.outcome() != Outcome.REJECTED && first.outcome() != Outcome.FILTERED;
        if (wasDone && (result.outcome() == Outcome.APPLIED || result.outcome() == Outcome.REJECTED)) {
            repetition = Optional.of(cause.get());
        }
    }

    /** A line without the field expect passes unless its record is rejected, or dropped for the id of another event. */
    boolean isAsExpected() {
        return record.expected()
                .map(first.outcome()::equals)
                .orElse(first.outcome() != Outcome.REJECTED && conflictingLine.isEmpty());
    }

    /** Returns whether the second delivery had a second effect or was rejected. */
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
        if (conflictingLine.isPresent() && !isAsExpected()) {
            return "it has the event id of line " + conflictingLine.get()
                    + " but another value, so it was dropped; set event.id.from to an id that each event has for itself";
        }
        boolean known = first.outcome() == Outcome.DUPLICATE || first.outcome() == Outcome.STALE;
        return known && !isAsExpected()
                ? "the target already has this event or a newer one, from an earlier line or an earlier test; start each test with an empty target"
                : first.reason();
    }
}
