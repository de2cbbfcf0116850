package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.decisions.Decision;

/**
 * The effect that a record would have if the connector's tasks read it from its topic now, together with the records
 * that follow it.
 *
 * <p>This enum has the verdict and the words for each effect. {@link ReplayRules} chooses a record's effect.
 */
public enum ReplayEffect {
    DUPLICATE(Verdict.SAFE, "have no second effect"),
    FILTERED(Verdict.SAFE, "be filtered"),
    TOO_OLD(Verdict.SAFE, "be ignored, as they are too old"),
    FIRST(Verdict.SAFE, "be written for the first time"),
    TRIED_AGAIN(Verdict.SAFE, "be tried again, as they were rejected"),
    REJECTED_AGAIN(Verdict.SAFE, "be rejected again without being sent; to send them, re-drive their dead letters"),
    /** Only {@code skip} has this effect, because it moves the offset past such a record without writing it. */
    LEFT_OPEN(Verdict.SAFE, "be skipped, and remain open dead letters"),
    INVALID(Verdict.SAFE, "be refused, as they would be anyway"),
    /** The sink has no claim for the record, but may have applied it under another event id or consumer name. */
    MAY_REPEAT(
            Verdict.CANNOT_KNOW,
            "be applied, which repeats their effect if the sink has applied them under another consumer name or id"),
    UNCOMMITTED(
            Verdict.CANNOT_KNOW,
            "be written, which repeats their effect if a task has written them without committing their offsets"),
    RESENT_WITH_KEY(
            Verdict.CANNOT_KNOW, "be sent again, with a second effect if the service has forgotten their keys by then"),
    UNREADABLE(Verdict.CANNOT_KNOW, "be rejected, unless they are unreadable only on this machine"),
    IN_DOUBT(Verdict.CANNOT_KNOW, "be in doubt again; see 'unknown list'"),
    OVERWRITE(Verdict.CANNOT_KNOW, "bring back an old state until later events follow"),
    UNDO(Verdict.UNSAFE, "be written out of order, which may undo a later event"),
    DISMISSED(Verdict.UNSAFE, "have their effect, although they were dismissed"),
    UNCORRECTED(Verdict.UNSAFE, "be written without their correction"),
    STOP(Verdict.UNSAFE, "stop the task"),
    REPEAT(Verdict.UNSAFE, "have their effect again");

    /**
     * Says whether records can be read without doubling or undoing an effect. The constants go from the best to the
     * worst.
     */
    enum Verdict {
        SAFE,
        CANNOT_KNOW,
        UNSAFE
    }

    final Verdict verdict;

    /** This text completes the sentence "The records would …" in a plan. */
    final String text;

    ReplayEffect(Verdict verdict, String text) {
        this.verdict = verdict;
        this.text = text;
    }

    RiskFlag neededFlag() {
        if (this == UNDO) {
            return RiskFlag.OUT_OF_ORDER;
        }
        return verdict == Verdict.SAFE ? RiskFlag.NONE : RiskFlag.FORCE;
    }

    public static ReplayEffect of(RecordEvidence record) {
        return ReplayRules.effectOf(record);
    }

    /** Returns whether a task would reject the record without a request, because its last request was rejected. */
    public static boolean staysRejected(RecordEvidence record) {
        return record.target().rejected() && !record.sink().source().resendsRejected();
    }

    /**
     * Returns the reason why the record would have this effect. {@code record.why()} explains what has become of the
     * record so far, and {@code record.asRead().reason()} says what the target shows of the value in the topic.
     */
    String why(RecordEvidence record) {
        return switch (this) {
            case UNDO -> Lateness.beforeUnread(record).why().orElseThrow();
            case DISMISSED -> record.dismissal().orElseThrow().toString();
            case UNCORRECTED -> lastCorrection(record).toString();
            case MAY_REPEAT ->
                record.state() == RecordState.REJECTED
                        ? "the sink's table or ids are newer than its dead letter"
                        : record.why();
            case OVERWRITE -> whyOverwrites(record);
            case IN_DOUBT, LEFT_OPEN -> record.why();
            // The delivery table may show a rejected attempt.
            case RESENT_WITH_KEY ->
                record.target().rejected() ? record.why() : record.asRead().reason();
            default -> record.asRead().reason();
        };
    }

    private static Decision lastCorrection(RecordEvidence record) {
        return record.last(decision -> decision.value().isPresent()).orElseThrow();
    }

    private static String whyOverwrites(RecordEvidence record) {
        if (record.lacksVersionInTarget()) {
            return "no version protects its row, as after a switch from another sink";
        }
        return ReplayRules.trustsOtherVersions(ReplayRules.byItself(record), record)
                ? "version.from has changed since, so the stored versions don't protect against it"
                : record.asRead().reason();
    }
}
