package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.sink.inspect.Finding;
import java.util.Optional;

/**
 * Says what writing a record would do if the target lacks its claim or its effect. A missing claim doesn't prove that
 * the record had no effect, for example if its id has changed. So the record's state decides, both for a replay and for
 * a write by the CLI.
 */
final class UnclaimedReplay {
    private UnclaimedReplay() {}

    /** Returns why writing the record may repeat its effect, or empty if that is safe. */
    static Optional<String> whyEffectMayRepeat(RecordEvidence record) {
        ReplayEffect effect = effectOf(record);
        if (effect.verdict == ReplayEffect.Verdict.SAFE) {
            return Optional.empty();
        }
        boolean isKnownToBeApplied = effect == ReplayEffect.REPEAT;
        return Optional.of(isKnownToBeApplied ? record.target().reason() : effect.why(record));
    }

    /** A dismissed record counts as one that has had no effect yet, so the caller must check for a dismissal. */
    static ReplayEffect effectOf(RecordEvidence record) {
        if (wasRejectedBeforeTheTable(record) || record.history().hadAnotherId()) {
            return ReplayEffect.MAY_REPEAT;
        }
        RecordState state = record.state();
        return switch (state) {
            case REJECTED -> ReplayEffect.TRIED_AGAIN;
            // If the delivery table shows a rejected attempt, the sink would send the request again.
            case UNKNOWN -> record.target().rejected() ? ReplayEffect.RESENT_WITH_KEY : ReplayEffect.IN_DOUBT;
            case NOT_READ_YET, FAILED, NOT_APPLIED, DISMISSED -> ReplayEffect.FIRST;
            case APPLIED -> ReplayEffect.REPEAT;
            // These states don't settle the question, so the target itself must show that the effect is absent.
            case CANNOT_KNOW, DUPLICATE, CONFLICTING, SUPERSEDED, FILTERED ->
                record.shows(Finding.ABSENT) ? ReplayEffect.FIRST : ReplayEffect.MAY_REPEAT;
        };
    }

    /**
     * The delivery table, in which the HTTP and mail sinks record their requests, has a row for each request that was
     * rejected while the table was in use. So a request that is older than all rows was rejected before that, and
     * nothing shows whether it was sent again since. A held record was rejected while the claims were in use.
     */
    private static boolean wasRejectedBeforeTheTable(RecordEvidence record) {
        return record.isOlderThanAllClaims()
                && record.hold().isEmpty()
                && record.rejection().isPresent()
                && mayHaveMadeRequest(record);
    }

    /** A record that is valid only with an operator's correction has made no request, unless the CLI has written it. */
    private static boolean mayHaveMadeRequest(RecordEvidence record) {
        return record.asRead().finding() != Finding.INVALID
                || record.hasDecision(each -> each.kind().writes());
    }
}
