package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.sink.inspect.Finding;
import java.util.Set;

/**
 * The effect that a record would have if the connector's tasks read it from its topic now, together with the records
 * that follow it.
 *
 * <p>A {@link Finding} says what the sink's target shows of a record. {@code record.asRead()} has it for the value in
 * the topic, which a task would read, and {@code record.shows} for the value with an operator's correction. A record
 * has a consumer name if the sink stores its event id, which is called a claim.
 *
 * <p>{@code record.state()} is what has become of the record so far. A <em>rejection</em> is its dead letter. A
 * <em>decision</em> is an operator's stored action on it, such as a write with a corrected value, or a
 * <em>dismissal</em>, after which it is meant to have no effect. A record is <em>unread</em> if the sink has yet to
 * read it for the first time.
 */
public enum ReplayEffect {
    DUPLICATE(Verdict.SAFE, "have no second effect"),
    FILTERED(Verdict.SAFE, "be filtered"),
    TOO_OLD(Verdict.SAFE, "be ignored, as they are too old"),
    FIRST(Verdict.SAFE, "be written for the first time"),
    TRIED_AGAIN(Verdict.SAFE, "be tried again, as they were rejected"),
    /** Only {@code skip} has this effect, because it moves the offset past such a record without writing it. */
    LEFT_OPEN(Verdict.SAFE, "be skipped, and remain open dead letters", "be passed, and remain open dead letters"),
    INVALID(Verdict.SAFE, "be refused, as they would be anyway"),
    /** The sink has no claim for the record, but may have applied it under another event id or consumer name. */
    MAY_REPEAT(
            Verdict.CANNOT_KNOW,
            "be applied, which repeats their effect if the sink has applied them under another consumer name or id",
            "be applied; twice if the consumer or the ids have changed"),
    UNCOMMITTED(
            Verdict.CANNOT_KNOW,
            "be written, which repeats their effect if a task has written them without committing their offsets",
            "be written; twice if a task has written them without committing"),
    RESENT_WITH_KEY(
            Verdict.CANNOT_KNOW, "be sent again, with a second effect if the service has forgotten their keys by then"),
    UNREADABLE(Verdict.CANNOT_KNOW, "be rejected, unless they are unreadable only on this machine"),
    IN_DOUBT(Verdict.CANNOT_KNOW, "be in doubt again; see 'unknown list'"),
    OVERWRITE(Verdict.CANNOT_KNOW, "bring back an old state until later events follow"),
    UNDO(Verdict.UNSAFE, "undo a later event"),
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

    /** With these findings, a sink that records its events would write a record. */
    private static final Set<Finding> UNCLAIMED =
            Set.of(Finding.NOT_APPLIED, Finding.UNCOVERED, Finding.ABSENT, Finding.UNPROTECTED);

    final Verdict verdict;

    /** This text completes the sentence "The records would …" in a plan. */
    final String text;

    /** The text in the JSON output. No other field names the effect there, so scripts may compare it. */
    final String jsonText;

    ReplayEffect(Verdict verdict, String text) {
        this(verdict, text, text);
    }

    ReplayEffect(Verdict verdict, String text, String jsonText) {
        this.verdict = verdict;
        this.text = text;
        this.jsonText = jsonText;
    }

    /**
     * Returns the record's effect. {@link #UNDO} replaces only a safe effect, so a plan that counts every record that
     * undoes a later one must also ask {@link #undoesLater}.
     */
    public static ReplayEffect of(RecordEvidence record) {
        ReplayEffect effect = byItself(record);
        return effect.verdict == Verdict.SAFE && undoesLater(record) ? UNDO : effect;
    }

    private static ReplayEffect byItself(RecordEvidence record) {
        Finding finding = record.asRead().finding();
        return switch (finding) {
            // The target has the event, its version or a newer one, or lacks the document that the record deletes.
            case APPLIED, OTHER_CONTENT, SUPERSEDED, DELETED -> ReplayEffect.DUPLICATE;
            case FILTERED -> ReplayEffect.FILTERED;
            case TOO_OLD -> ReplayEffect.TOO_OLD;
            // The record is too old, and the sink is set to stop for that.
            case STOPS_TASK -> record.isUnread() ? ReplayEffect.INVALID : ReplayEffect.STOP;
            case INVALID -> record.isUnread() ? ReplayEffect.INVALID : ofInvalid(record);
            case IN_DOUBT -> record.isUnread() ? ReplayEffect.FIRST : ReplayEffect.IN_DOUBT;
            case NOT_APPLIED, UNCOVERED, ABSENT, ABSENT_OR_DELETED, REPLACEABLE, REPEATABLE, OVERWRITES, UNPROTECTED ->
                ofWritten(record);
        };
    }

    private static ReplayEffect ofInvalid(RecordEvidence record) {
        if (!record.sink().source().toleratesErrors()) {
            return STOP;
        }
        boolean isKnownToHaveFailed =
                record.rejection().isPresent() || !record.decisions().isEmpty();
        return isKnownToHaveFailed ? TRIED_AGAIN : UNREADABLE;
    }

    /** Returns the effect of a record that a task would write to the target. */
    private static ReplayEffect ofWritten(RecordEvidence record) {
        if (record.dismissal().isPresent()) {
            return DISMISSED;
        }
        boolean wasCorrected = record.hasDecision(decision -> decision.value().isPresent());
        if (wasCorrected) {
            return UNCORRECTED;
        }
        // If the decisions can't be read, an operator may have written or dismissed the record.
        if (record.sink().decisions().readError().isPresent()) {
            return MAY_REPEAT;
        }
        Finding finding = record.asRead().finding();
        return switch (finding) {
            // The sink records nothing, and nothing else prevents a second effect.
            case UNPROTECTED -> record.isCommittedPast() ? ReplayEffect.REPEAT : ReplayEffect.UNCOMMITTED;
            case REPEATABLE -> ofRepeatable(record);
            // The record would replace a row or document, or bring back one that may have been deleted.
            case OVERWRITES, ABSENT_OR_DELETED, REPLACEABLE ->
                record.isUnread() ? ReplayEffect.FIRST : ReplayEffect.OVERWRITE;
            // The claim is missing (NOT_APPLIED, UNCOVERED), or the target shows that the effect is (ABSENT).
            default -> ifTargetLacksIt(record);
        };
    }

    /** The sink records nothing, but an idempotency key or else a version is meant to make a second write harmless. */
    private static ReplayEffect ofRepeatable(RecordEvidence record) {
        boolean hasIdempotencyKey = record.asRead().protectedUntil().isPresent();
        if (hasIdempotencyKey) {
            // Nothing bounds how long the sink takes, so the service may forget the key before the request is sent.
            return RESENT_WITH_KEY;
        }
        return record.lacksVersionInTarget() ? OVERWRITE : DUPLICATE;
    }

    /** Returns the effect of a record that the sink would record in its target, and that the target doesn't show. */
    static ReplayEffect ifTargetLacksIt(RecordEvidence record) {
        if (wasRejectedBeforeTheTable(record) || record.hadAnotherId()) {
            return MAY_REPEAT;
        }
        RecordState state = record.state();
        return switch (state) {
            case REJECTED -> ReplayEffect.TRIED_AGAIN;
            // If the delivery table shows a rejected attempt, the sink would send the request again.
            case UNKNOWN -> record.target().rejected() ? ReplayEffect.RESENT_WITH_KEY : ReplayEffect.IN_DOUBT;
            // These records have had no effect. That a dismissed one should have none is for the callers to check.
            case NOT_READ_YET, FAILED, NOT_APPLIED, DISMISSED -> ReplayEffect.FIRST;
            case APPLIED -> ReplayEffect.REPEAT;
            // A missing claim alone doesn't rule out an earlier effect, so the target must show that it is absent.
            case CANNOT_KNOW, DUPLICATE, CONFLICTING, SUPERSEDED, FILTERED ->
                record.shows(Finding.ABSENT) ? ReplayEffect.FIRST : ReplayEffect.MAY_REPEAT;
        };
    }

    /**
     * The delivery table, in which the HTTP and mail sinks record their requests, has a row for each request that was
     * rejected while the table was in use. So a request that is older than all rows ({@code UNCOVERED}) was rejected
     * before that, and nothing shows whether it was sent again since.
     */
    private static boolean wasRejectedBeforeTheTable(RecordEvidence record) {
        return record.shows(Finding.UNCOVERED) && record.rejection().isPresent() && mayHaveMadeRequest(record);
    }

    /** An invalid record has made no request, unless the CLI has written it. */
    private static boolean mayHaveMadeRequest(RecordEvidence record) {
        return record.asRead().finding() != Finding.INVALID
                || record.hasDecision(each -> each.kind().writes());
    }

    /**
     * Returns whether the record has no claim, although the sink has been past it. A replay would write it, but drop
     * the later records that have claims, so its effect would come last. Only such a record can undo an event, because
     * tasks otherwise write in order.
     */
    static boolean isWrittenLate(RecordEvidence record) {
        // The state NOT_READ_YET is narrower than isUnread(): it excludes a record that has a dead letter or stops its
        // task. Even with that state, a record comes late if an operator has acted on it.
        return record.consumerName().isPresent()
                && UNCLAIMED.contains(record.asRead().finding())
                && !record.shows(Finding.INVALID)
                && (record.state() != RecordState.NOT_READ_YET
                        || !record.decisions().isEmpty());
    }

    /** Returns whether a record that the sink would write is known to have had no effect yet. */
    static boolean isCertainlyFirst(RecordEvidence record) {
        return byItself(record).verdict == Verdict.SAFE && record.state() != RecordState.CANNOT_KNOW;
    }

    /** Returns whether the record would overwrite what a later record of its key has written, for good. */
    static boolean undoesLater(RecordEvidence record) {
        return hasLaterRecordThatWasRead(record) && isWrittenLate(record);
    }

    /** A later record that Kafka has removed counts as read. */
    private static boolean hasLaterRecordThatWasRead(RecordEvidence record) {
        return record.context().later.filter(later -> !later.unread()).isPresent();
    }

    /**
     * Returns whether this effect is safe only because versions keep the record from replacing a later one, although
     * {@code version.from} has changed since the sink read it. A claim protects a record whatever the versions are.
     */
    boolean trustsOtherVersions(RecordEvidence record) {
        boolean isWritten =
                this == FIRST || this == TRIED_AGAIN || (this == DUPLICATE && record.shows(Finding.REPEATABLE));
        return isWritten
                && !record.isUnread()
                && record.sink()
                        .source()
                        .configHistory()
                        .hadOtherVersions(record.raw().timestamp());
    }

    /** Returns the reason why the record would have this effect. */
    String why(RecordEvidence record) {
        return switch (this) {
            case UNDO -> record.context().later.orElseThrow().toString();
            case DISMISSED -> record.dismissal().orElseThrow().toString();
            case UNCORRECTED ->
                record.last(each -> each.value().isPresent()).orElseThrow().toString();
            case MAY_REPEAT ->
                record.state() == RecordState.REJECTED
                        ? "the sink's table or ids are newer than its dead letter"
                        : record.why();
            case OVERWRITE -> whyOverwrites(record);
            case IN_DOUBT, LEFT_OPEN -> record.why();
            case RESENT_WITH_KEY ->
                record.target().rejected() ? record.why() : record.asRead().reason();
            default -> record.asRead().reason();
        };
    }

    /** {@link ReplayPlan} also counts a record as OVERWRITE if its own effect {@link #trustsOtherVersions}. */
    private static String whyOverwrites(RecordEvidence record) {
        if (record.lacksVersionInTarget()) {
            return "no version protects its row, as after a switch from another sink";
        }
        ReplayEffect ownEffect = of(record);
        return ownEffect.trustsOtherVersions(record)
                ? "version.from has changed since, so the stored versions don't protect against it"
                : record.asRead().reason();
    }
}
