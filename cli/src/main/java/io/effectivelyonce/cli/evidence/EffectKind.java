package io.effectivelyonce.cli.evidence;

/** What writing a record would do to the target. {@link WriteRules} chooses a record's kind. */
enum EffectKind {
    DUPLICATE(Verdict.SAFE, "not be applied again"),
    FILTERED(Verdict.SAFE, "be filtered"),
    TOO_OLD(Verdict.SAFE, "be ignored, as they are outside the deduplication window"),
    FIRST(Verdict.SAFE, "be written for the first time"),
    TRIED_AGAIN(Verdict.SAFE, "be tried again, as they were rejected"),
    REJECTED_AGAIN(Verdict.SAFE, "be rejected again without being sent; to send them, redrive their dead letters"),
    /** Only {@code skip} has this effect, because it moves the offset past such a record without writing it. */
    LEFT_OPEN(Verdict.SAFE, "be skipped, and remain open dead letters"),
    INVALID(Verdict.SAFE, "be rejected, as they would be anyway"),
    /** The sink has no claim for the record, but may have applied it under another event ID or consumer name. */
    MAY_REPEAT(
            Verdict.CANNOT_KNOW,
            "be applied, which duplicates their side effects if the sink has applied them under another consumer name"
                    + " or ID"),
    UNCOMMITTED(
            Verdict.CANNOT_KNOW,
            "be written, which duplicates their side effects if a task has written them without committing their"
                    + " offsets"),
    RESENT_WITH_KEY(
            Verdict.CANNOT_KNOW,
            "be sent again, with duplicate side effects if their idempotency keys have expired by then"),
    UNREADABLE(Verdict.CANNOT_KNOW, "be rejected, unless they are unreadable only on this machine"),
    IN_DOUBT(Verdict.CANNOT_KNOW, "be in doubt again; see 'unknown list'"),
    OVERWRITE(Verdict.CANNOT_KNOW, "bring back an old state until later events follow"),
    UNDO(Verdict.UNSAFE, "be written out of order, which may undo a later event"),
    DISMISSED(Verdict.UNSAFE, "be applied, although they were dismissed"),
    UNCORRECTED(Verdict.UNSAFE, "be written without their correction"),
    LOSE_COLUMNS(Verdict.UNSAFE, "be dropped as stale, with columns that no newer record writes"),
    STOP(Verdict.UNSAFE, "fail the task"),
    REPEAT(Verdict.UNSAFE, "be applied a second time");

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

    EffectKind(Verdict verdict, String text) {
        this.verdict = verdict;
        this.text = text;
    }

    boolean isSafe() {
        return verdict == Verdict.SAFE;
    }
}
