package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.sink.inspect.Finding;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Groups the findings, which describe a record's state in a sink's target, into the categories that several rules
 * share.
 */
final class Findings {
    private Findings() {}

    /** The sink's table lacks the event ID, whether or not the table reaches back to the record's time. */
    static boolean lacksClaim(Finding finding) {
        return finding == Finding.NOT_APPLIED || finding == Finding.UNCOVERED;
    }

    /** The sink has nothing to prevent a duplicate side effect, or the record is outside the deduplication window. */
    static boolean cannotRecogniseDuplicate(Finding finding) {
        return finding == Finding.UNPROTECTED || finding == Finding.TOO_OLD || finding == Finding.STOPS_TASK;
    }

    /**
     * The target would show the same even if the record had been applied.
     *
     * @param consumerName is present if the sink would store the event's ID as a claim
     */
    static boolean hidesEffect(Finding finding, Supplier<Optional<String>> consumerName) {
        return switch (finding) {
            // The target has the event, a version of its row or document, or an attempt to send it.
            case APPLIED, OTHER_CONTENT, REPLACEABLE, SUPERSEDED, IN_DOUBT -> false;
            // The target was searched for the claim or the document, and lacks it.
            case NOT_APPLIED, ABSENT, ABSENT_OR_DELETED, DELETED -> false;
            // The sink doesn't write the record, so only a claim could show an earlier effect.
            case INVALID, FILTERED -> consumerName.get().isEmpty();
            // The record is older than all claims, or outside the sink's deduplication window.
            case UNCOVERED, TOO_OLD, STOPS_TASK -> true;
            // The sink records nothing.
            case REPEATABLE, OVERWRITES, UNPROTECTED -> true;
        };
    }
}
