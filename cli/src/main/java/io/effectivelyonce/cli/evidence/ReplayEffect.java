package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.sink.SinkOffsets;
import io.effectivelyonce.sink.inspect.Finding;

/** What a record would do if the sink got it now. */
public enum ReplayEffect {
    DUPLICATE(Verdict.SAFE, "have no second effect"),
    PASSED(Verdict.SAFE, "be filtered"),
    TOO_OLD(Verdict.SAFE, "be ignored, as they are too old"),
    FIRST(Verdict.SAFE, "be written for the first time"),
    TRIED_AGAIN(Verdict.SAFE, "be tried again, as they were rejected"),
    INVALID(Verdict.SAFE, "be refused, as they would be anyway"),
    UNEXPLAINED(Verdict.CANNOT_KNOW, "be applied; twice if the consumer or the ids have changed"),
    UNCOMMITTED(Verdict.CANNOT_KNOW, "be written; twice if a task has written them without committing"),
    RESENT_WITH_KEY(
            Verdict.CANNOT_KNOW, "be sent again, with a second effect if the service has forgotten their keys by then"),
    UNREADABLE(Verdict.CANNOT_KNOW, "be rejected, unless they are unreadable only on this machine"),
    IN_DOUBT(Verdict.CANNOT_KNOW, "be in doubt again; see 'unknown list'"),
    OVERWRITE(Verdict.CANNOT_KNOW, "bring back an old state until later events follow"),
    OVERTAKE(Verdict.CANNOT_KNOW, "come before earlier records that the sink has yet to read, and be undone by them"),
    UNDO(Verdict.UNSAFE, "undo a later event"),
    DISMISSED(Verdict.UNSAFE, "have their effect, although they were dismissed"),
    UNCORRECTED(Verdict.UNSAFE, "be written without their correction"),
    STOP(Verdict.UNSAFE, "stop the task"),
    REPEAT(Verdict.UNSAFE, "have their effect again");

    private final Verdict verdict;
    private final String text;

    ReplayEffect(Verdict verdict, String text) {
        this.verdict = verdict;
        this.text = text;
    }

    public Verdict verdict() {
        return verdict;
    }

    /** Follows "they would". */
    public String text() {
        return text;
    }

    /** If the connector's tasks read the record, and all that follows it, from the topic. */
    static ReplayEffect ofReading(RecordEvidence facts, boolean toleratesErrors) {
        return switch (facts.asRead().finding()) {
            case APPLIED, OTHER_CONTENT, SUPERSEDED, DELETED -> DUPLICATE;
            case FILTERED -> PASSED;
            case TOO_OLD -> TOO_OLD;
            case STOPS_TASK -> facts.isUnread() ? INVALID : STOP;
            case INVALID -> ofInvalid(facts, toleratesErrors);
            case IN_DOUBT -> facts.isUnread() ? FIRST : IN_DOUBT;
            case NOT_APPLIED, UNCOVERED, ABSENT, ABSENT_OR_DELETED, REPEATABLE, OVERWRITES, UNPROTECTED ->
                ofWrittenByTask(facts);
        };
    }

    private static ReplayEffect ofInvalid(RecordEvidence facts, boolean toleratesErrors) {
        if (facts.isUnread()) {
            return INVALID;
        }
        if (!toleratesErrors) {
            return STOP;
        }
        return facts.rejection().isPresent() || !facts.decisions().isEmpty() ? TRIED_AGAIN : UNREADABLE;
    }

    private static ReplayEffect ofWrittenByTask(RecordEvidence facts) {
        if (facts.dismissal().isPresent()) {
            return DISMISSED;
        }
        if (facts.last(decision -> decision.value().isPresent()).isPresent()) {
            return UNCORRECTED;
        }
        if (facts.decisionsReadError().isPresent()) {
            return UNEXPLAINED;
        }
        return switch (facts.asRead().finding()) {
            case UNPROTECTED -> facts.isPassed() ? REPEAT : UNCOMMITTED;
            // nothing bounds how long the sink takes, so the window may end before the request is sent
            case REPEATABLE -> facts.asRead().protectedUntil().isPresent() ? RESENT_WITH_KEY : DUPLICATE;
            case OVERWRITES, ABSENT_OR_DELETED -> facts.isUnread() ? FIRST : OVERWRITE;
            default ->
                facts.later().filter(later -> !later.unread()).isPresent()
                                && !facts.state().equals(RecordState.CANNOT_KNOW)
                        ? UNDO
                        : ofUnrecorded(facts);
        };
    }

    /** The sink will record it, and has not done so. */
    private static ReplayEffect ofUnrecorded(RecordEvidence facts) {
        // the table has a row for each request that was rejected while it was in use
        boolean rejectedBeforeTheTable = facts.shows(Finding.UNCOVERED)
                && facts.rejection().isPresent()
                && (facts.asRead().finding() != Finding.INVALID
                        || facts.last(decision -> decision.kind().writes()).isPresent());
        if (rejectedBeforeTheTable || facts.hadAnotherId()) {
            return UNEXPLAINED;
        }
        return switch (facts.state()) {
            case REJECTED -> TRIED_AGAIN;
            case UNKNOWN -> IN_DOUBT;
            case NOT_READ_YET, FAILED, NOT_APPLIED, DISMISSED -> FIRST;
            case APPLIED -> REPEAT;
            default -> facts.shows(Finding.ABSENT) ? FIRST : UNEXPLAINED;
        };
    }

    /**
     * If the command writes it, with its correction and after the records that followed it. The command enforces {@code protectedUntil}.
     *
     * @param overwrites whether its order among the records of its key matters
     */
    static ReplayEffect ofWriting(RecordEvidence facts, boolean overwrites) {
        Finding finding = facts.target().finding();
        if (finding.isDone() || finding == Finding.DELETED) {
            return DUPLICATE;
        }
        if (finding == Finding.FILTERED || finding == Finding.INVALID) {
            return finding == Finding.FILTERED ? PASSED : INVALID;
        }
        if (finding == Finding.IN_DOUBT || facts.mayBeDelivered()) {
            return IN_DOUBT;
        }
        if (finding == Finding.UNPROTECTED || finding == Finding.TOO_OLD || finding == Finding.STOPS_TASK) {
            return REPEAT;
        }
        if (facts.later().isPresent()) {
            return UNDO;
        }
        if (overwrites && !facts.isPassed()) {
            return OVERTAKE;
        }
        if (facts.decisionsReadError().isPresent()
                || (facts.progress() == SinkOffsets.ReadProgress.STARTING
                        && facts.state() == RecordState.NOT_READ_YET)) {
            return UNEXPLAINED;
        }
        // the lack of a claim says nothing if the ids have changed since a task wrote it
        if (facts.state() == RecordState.NOT_READ_YET && facts.consumer().isPresent()) {
            return UNCOMMITTED;
        }
        return switch (finding) {
            case REPEATABLE -> facts.target().protectedUntil().isPresent() ? ofKeyed(facts) : FIRST;
            case OVERWRITES, ABSENT, ABSENT_OR_DELETED -> FIRST;
            default -> ofUnrecorded(facts);
        };
    }

    /** That the sink sends keys today doesn't show that an earlier request had one, unless the command itself has sent it. */
    private static ReplayEffect ofKeyed(RecordEvidence facts) {
        if (facts.state() == RecordState.REJECTED || facts.unresolvedWrite().isPresent()) {
            return TRIED_AGAIN;
        }
        return facts.state().hadNoEffect() ? FIRST : RESENT_WITH_KEY;
    }

    /** The reason for one record. */
    String why(RecordEvidence facts) {
        return switch (this) {
            case UNDO -> facts.later().orElseThrow().toString();
            case DISMISSED -> facts.dismissal().orElseThrow().toString();
            case UNCORRECTED ->
                facts.last(decision -> decision.value().isPresent())
                        .orElseThrow()
                        .toString();
            case UNEXPLAINED ->
                facts.state() == RecordState.REJECTED
                        ? "the sink's table or ids are newer than its dead letter"
                        : facts.judgement().why();
            case IN_DOUBT -> facts.judgement().why();
            case OVERTAKE -> "its offset is not committed; wait until the sink has passed it";
            default -> facts.asRead().reason();
        };
    }
}
