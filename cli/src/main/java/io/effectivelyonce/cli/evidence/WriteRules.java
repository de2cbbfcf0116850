package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.evidence.WriteEffect.Writer;
import io.effectivelyonce.cli.sink.SinkOffsets.ReadState;
import io.effectivelyonce.sink.inspect.Evidence;
import io.effectivelyonce.sink.inspect.Finding;
import java.util.Optional;
import java.util.Set;

/**
 * Determines the effect of writing a record in isolation, ignoring other records. The rules are based on the
 * {@link Finding}, which is what the target shows. A record is <em>unread</em> if the sink has yet to read it for the
 * first time.
 */
final class WriteRules {
    record Result(EffectKind kind, String why) {}

    /** With these findings, a sink that records its events would write a record. */
    private static final Set<Finding> UNCLAIMED =
            Set.of(Finding.NOT_APPLIED, Finding.UNCOVERED, Finding.ABSENT, Finding.UNPROTECTED);

    private final Assessment assessment;
    private final RecordEvidence record;
    private final Writer writer;

    /** What the target shows of the value that this writer writes. */
    private final Evidence target;

    WriteRules(Assessment assessment, Writer writer) {
        this.assessment = assessment;
        this.record = assessment.evidence();
        this.writer = writer;
        this.target = writer == Writer.TASK ? record.asRead() : record.target();
    }

    /** @param lacksVersion whether no version protects the record's row, although the sink compares versions */
    Result effect(boolean lacksVersion) {
        if (writer == Writer.TASK && record.staysRejected()) {
            return toleratesErrors() ? result(EffectKind.REJECTED_AGAIN) : refusedByTask();
        }
        Result result = byFinding();
        if (writer == Writer.REDRIVE
                && result.kind().isSafe()
                && record.dismissal().isPresent()) {
            return new Result(
                    EffectKind.DISMISSED, "it was " + record.dismissal().get());
        }
        return writer == Writer.TASK ? unlessVersionsFail(result, lacksVersion) : result;
    }

    Result byFinding() {
        if (writer == Writer.REPEAT) {
            return whyDecisionsAreUnreadable()
                    .or(this::whyValueMayDiffer)
                    .map(why -> new Result(EffectKind.MAY_REPEAT, why))
                    .orElse(result(EffectKind.FIRST));
        }
        return switch (target.finding()) {
            // The target has the event, its version or a newer one, or lacks the document that the record deletes.
            case APPLIED, OTHER_CONTENT, SUPERSEDED, DELETED -> result(EffectKind.DUPLICATE);
            case FILTERED -> result(EffectKind.FILTERED);
            case INVALID -> writer == Writer.TASK ? ofInvalidReadByTask() : result(EffectKind.INVALID);
            default ->
                switch (writer) {
                    case TASK -> ofValidReadByTask();
                    case IN_PLACE -> ofCorrectionInPlace();
                    default -> ofWriteBesideTasks();
                };
        };
    }

    /** Returns whether the CLI's write would leave the target as it is. */
    boolean writesNothing() {
        return writer != Writer.REPEAT
                && (record.wouldBeDropped() || record.shows(Finding.FILTERED) || record.shows(Finding.INVALID));
    }

    /**
     * Returns whether a task would apply the record after later ones. If offset 5 has no claim and offset 6 has one, a
     * replay writes 5 and drops 6. Only such a record can undo an event, because tasks otherwise write in order.
     */
    boolean isWrittenLateByTask() {
        boolean waitsForItsTurn = assessment.state() == RecordState.NOT_READ_YET
                && record.decisions().isEmpty();
        return record.consumerName().isPresent()
                && UNCLAIMED.contains(target.finding())
                && !record.shows(Finding.INVALID)
                && !waitsForItsTurn;
    }

    /** Returns whether a record that would be written is known not to have been applied yet. */
    boolean isCertainlyFirst() {
        return byFinding().kind().isSafe() && assessment.state() != RecordState.CANNOT_KNOW;
    }

    // A task reads the record.

    private Result refusedByTask() {
        return result(record.isUnread() ? EffectKind.INVALID : EffectKind.STOP);
    }

    private Result ofInvalidReadByTask() {
        if (record.isUnread() || !toleratesErrors()) {
            return refusedByTask();
        }
        boolean isKnownToHaveFailed =
                record.rejection().isPresent() || !record.decisions().isEmpty();
        return result(isKnownToHaveFailed ? EffectKind.TRIED_AGAIN : EffectKind.UNREADABLE);
    }

    private Result ofValidReadByTask() {
        return switch (target.finding()) {
            case TOO_OLD -> result(EffectKind.TOO_OLD);
            case STOPS_TASK -> refusedByTask();
            case IN_DOUBT -> record.isUnread() ? result(EffectKind.FIRST) : byState(EffectKind.IN_DOUBT);
            default -> againstDecision().orElseGet(this::ofWrittenByTask);
        };
    }

    /** A task knows nothing of an operator's dismissal or correction. Unreadable decisions may hide either. */
    private Optional<Result> againstDecision() {
        return record.dismissal()
                .map(dismissal -> new Result(EffectKind.DISMISSED, dismissal.toString()))
                .or(() -> record.last(decision -> decision.value().isPresent())
                        .map(correction -> new Result(EffectKind.UNCORRECTED, correction.toString())))
                .or(() -> whyDecisionsAreUnreadable().map(why -> byState(EffectKind.MAY_REPEAT)));
    }

    private Result ofWrittenByTask() {
        return switch (target.finding()) {
            case UNPROTECTED -> result(record.isCommittedPast() ? EffectKind.REPEAT : EffectKind.UNCOMMITTED);
            // Nothing bounds how long the sink takes, so the service may forget a key before the request is sent.
            case REPEATABLE ->
                result(target.protectedUntil().isPresent() ? EffectKind.RESENT_WITH_KEY : EffectKind.DUPLICATE);
            // In each of these cases, an old state may come back.
            case OVERWRITES, ABSENT_OR_DELETED, REPLACEABLE ->
                result(record.isUnread() ? EffectKind.FIRST : EffectKind.OVERWRITE);
            default -> ofUnclaimed();
        };
    }

    /**
     * Versions keep a record from replacing a later one, unless its row has none, or {@code version.from} has changed
     * since the sink read the record. A claim protects a record whatever the versions are.
     */
    private Result unlessVersionsFail(Result result, boolean lacksVersion) {
        boolean hasOnlyVersions = result.kind() == EffectKind.DUPLICATE && record.shows(Finding.REPEATABLE);
        boolean isWritten =
                hasOnlyVersions || result.kind() == EffectKind.FIRST || result.kind() == EffectKind.TRIED_AGAIN;
        boolean hadOtherVersions = isWritten
                && !record.isUnread()
                && record.sink()
                        .source()
                        .configHistory()
                        .hadOtherVersions(record.raw().timestamp());
        if (lacksVersion && (hasOnlyVersions || hadOtherVersions)) {
            return new Result(
                    EffectKind.OVERWRITE, "no version protects its row, as after a cutover from another sink");
        }
        return hadOtherVersions
                ? new Result(
                        EffectKind.OVERWRITE,
                        "version.from has changed since, so the stored versions don't protect against it")
                : result;
    }

    // The CLI writes the record.

    private Result ofWriteBesideTasks() {
        if (record.hasAttemptWithoutResult() || record.history().mayBeDelivered()) {
            return new Result(
                    EffectKind.IN_DOUBT,
                    record.sink().source().deliveryKind().possibleEffect()
                            + (record.hasAttemptWithoutResult()
                                    ? "; see 'unknown list'"
                                    : ", as its dead letter says"));
        }
        if (Findings.cannotRecogniseDuplicate(target.finding())) {
            return mayRepeat(target.reason());
        }
        boolean unread = assessment.state() == RecordState.NOT_READ_YET;
        // A sink that has committed nothing yet may have lost its offsets, and so may have written the record before.
        if (whyDecisionsAreUnreadable().isPresent() || (unread && record.readState() == ReadState.STARTING)) {
            return mayRepeat(assessment.why());
        }
        // A missing claim proves nothing if the IDs have changed since a task wrote the record without committing it.
        if (unread && record.consumerName().isPresent()) {
            return new Result(
                    EffectKind.UNCOMMITTED,
                    "the sink has yet to read it; wait until the sink has committed its offset");
        }
        if (Findings.lacksClaim(target.finding())) {
            Result unclaimed = ofUnclaimed();
            return unclaimed.kind().isSafe() ? unclaimed : mayRepeat(unclaimed.why());
        }
        // That the sink sends idempotency keys today doesn't show that an earlier request had one, unless the CLI
        // itself
        // sent it in an interrupted write.
        boolean mayHaveBeenSentWithoutKey = target.protectedUntil().isPresent()
                && !assessment.state().hadNoEffect()
                && record.history().unresolvedWrite().isEmpty();
        return mayHaveBeenSentWithoutKey ? mayRepeat(assessment.why()) : result(EffectKind.FIRST);
    }

    /** A task would write the record next, so its uncommitted offset is no risk. */
    private Result ofCorrectionInPlace() {
        if (Findings.cannotRecogniseDuplicate(target.finding())) {
            return mayRepeat(target.reason());
        }
        if (record.history().hadAnotherId()) {
            return mayRepeat("it had another event ID before");
        }
        return whyDecisionsAreUnreadable().map(WriteRules::mayRepeat).orElse(result(EffectKind.FIRST));
    }

    private Optional<String> whyValueMayDiffer() {
        if (record.rejection().isPresent() && record.decisions().isEmpty()) {
            return Optional.of(
                    "it has a dead letter, so its stored event ID may belong to a repaired record with the same ID");
        }
        // A decision that lacks details is one of version 0.2.0.
        return record.lastWriteOrDismissal()
                .filter(write -> write.lacksDetails() && write.kind().writes())
                .map(write -> "it was " + write + ", perhaps with a corrected value, which was not kept");
    }

    // The target lacks the record's claim or effect, whoever writes it.

    /**
     * A missing claim doesn't prove that the record was not applied, as its ID may have changed. So the state decides.
     */
    private Result ofUnclaimed() {
        if (wasRejectedBeforeTheTable() || record.history().hadAnotherId()) {
            return assessment.state() == RecordState.REJECTED
                    ? new Result(EffectKind.MAY_REPEAT, "the sink's table or IDs are newer than its dead letter")
                    : byState(EffectKind.MAY_REPEAT);
        }
        return switch (assessment.state()) {
            case REJECTED -> result(EffectKind.TRIED_AGAIN);
            // If the delivery table shows a rejected attempt, the sink would send the request again.
            case UNKNOWN -> byState(record.target().rejected() ? EffectKind.RESENT_WITH_KEY : EffectKind.IN_DOUBT);
            case NOT_READ_YET, FAILED, NOT_APPLIED, DISMISSED -> result(EffectKind.FIRST);
            case APPLIED -> result(EffectKind.REPEAT);
            // These states don't settle the question, so the target itself must show that the effect is absent.
            case CANNOT_KNOW, DUPLICATE, CONFLICTING, SUPERSEDED, FILTERED ->
                record.shows(Finding.ABSENT) ? result(EffectKind.FIRST) : byState(EffectKind.MAY_REPEAT);
        };
    }

    /**
     * A delivery table has a row for each request that was rejected while the table was in use. So a request that is
     * older than all rows was rejected before that, and nothing shows whether it was sent again since. A record that is
     * valid only with an operator's correction has made no request, unless the CLI has written it.
     */
    private boolean wasRejectedBeforeTheTable() {
        boolean mayHaveMadeRequest = record.asRead().finding() != Finding.INVALID
                || record.hasDecision(each -> each.kind().writes());
        return record.isOlderThanAllClaims()
                && record.hold().isEmpty()
                && record.rejection().isPresent()
                && mayHaveMadeRequest;
    }

    /** Without the decisions, nothing shows whether an operator has written or dismissed the record before. */
    private Optional<String> whyDecisionsAreUnreadable() {
        return record.sink().decisions().readError();
    }

    private boolean toleratesErrors() {
        return record.sink().source().toleratesErrors();
    }

    private Result result(EffectKind kind) {
        return new Result(kind, target.reason());
    }

    private Result byState(EffectKind kind) {
        return new Result(kind, assessment.why());
    }

    private static Result mayRepeat(String why) {
        return new Result(EffectKind.MAY_REPEAT, "it may have been applied: " + why);
    }
}
