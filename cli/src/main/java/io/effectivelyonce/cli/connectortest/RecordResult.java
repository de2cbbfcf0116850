package io.effectivelyonce.cli.connectortest;

import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.ReportRow;
import io.effectivelyonce.cli.sink.UnrecognisedRetry;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.task.DetachedTask.Result;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The outcome of one record of a test, and the outcome of its second delivery.
 *
 * @param earlier the first record of the file that has the same event id
 * @param repetition why the sink took the second delivery for a new event, if it did
 */
record RecordResult(
        TestRecord record,
        Optional<String> id,
        Optional<TestRecord> earlier,
        Result first,
        Optional<Result> retry,
        Optional<UnrecognisedRetry> repetition) {

    /** Returns whether the record is a duplicate with another value than the first of its id. That is probably a different event, which is lost. */
    private boolean conflicts() {
        return first.outcome() == Outcome.DUPLICATE
                && earlier.isPresent()
                && !Arrays.equals(
                        earlier.get().record().value(), record.record().value());
    }

    /**
     * Adds the outcome of the second delivery. If the sink applies or rejects an event that it had already processed, it has not
     * recognised the duplicate. A constraint that rejects the second delivery only hides that fault.
     */
    RecordResult retried(Result result, Supplier<UnrecognisedRetry> cause) {
        boolean wasDone = first.outcome() != Outcome.REJECTED && first.outcome() != Outcome.FILTERED;
        boolean isNew = result.outcome() == Outcome.APPLIED || result.outcome() == Outcome.REJECTED;
        Optional<UnrecognisedRetry> found = wasDone && isNew ? Optional.of(cause.get()) : Optional.empty();
        return new RecordResult(record, id, earlier, first, Optional.of(result), found);
    }

    /** A line without the field expect passes unless its record is rejected, or dropped for the id of another event. */
    boolean isAsExpected() {
        return record.expected()
                .map(first.outcome()::equals)
                .orElse(first.outcome() != Outcome.REJECTED && !conflicts());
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
        if (conflicts() && !isAsExpected()) {
            return "it has the event id of line " + earlier.orElseThrow().line()
                    + " but another value, so it was dropped; set event.id.from to an id that each event has for itself";
        }
        boolean known = first.outcome() == Outcome.DUPLICATE || first.outcome() == Outcome.STALE;
        return known && !isAsExpected()
                ? "the target already has this event or a newer one, from an earlier line or an earlier test; start each test with an empty target"
                : first.reason();
    }
}
