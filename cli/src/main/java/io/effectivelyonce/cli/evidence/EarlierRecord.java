package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.connect.Settings;
import io.effectivelyonce.cli.evidence.WriteEffect.Writer;
import io.effectivelyonce.sink.replay.TooOldBehavior;

/**
 * What {@code skip} does with an uncommitted record that precedes the skipped record. The new offset is past that
 * record too, so it must first receive the same outcome as it would from the worker's task.
 */
public enum EarlierRecord {
    /** The record already has an outcome, or the sink would commit past it without applying it. */
    NOTHING_TO_WRITE(""),
    WRITE(""),
    UNREADABLE("this machine can't read it; if the worker can, give the CLI the worker's converters and their servers."
            + " Otherwise stop the connector, and skip that first"),
    INVALID("the sink would reject it; skip that first"),
    TOO_OLD("it is outside the deduplication window, and the sink would reject it; handle such records with "
            + TooOldBehavior.OPTION + ", or skip that first"),
    BEHIND_HOLD(
            "its key is blocked; redrive or dismiss the key's dead letters. Only to discard it, skip that first with"
                    + " --force"),
    REJECTED_BEFORE("it was rejected before, and delivery.resend.rejected is false; skip that first");

    private final String obstacle;

    EarlierRecord(String obstacle) {
        this.obstacle = obstacle;
    }

    public static EarlierRecord of(Assessment assessment, Settings sink) {
        RecordEvidence record = assessment.evidence();
        if (record.rejection().isPresent()
                || record.hold().isPresent()
                || assessment.state().isDone()
                || assessment.state() == RecordState.DISMISSED) {
            return NOTHING_TO_WRITE;
        }
        if (record.inspected().unreadable().isPresent()) {
            return UNREADABLE;
        }
        if (record.staysRejected()) {
            return REJECTED_BEFORE;
        }
        return switch (new WriteRules(assessment, Writer.TASK).byFinding().kind()) {
            case FILTERED -> NOTHING_TO_WRITE;
            case TOO_OLD -> sink.value(TooOldBehavior.OPTION).equalsIgnoreCase("skip") ? NOTHING_TO_WRITE : TOO_OLD;
            case INVALID, STOP, UNREADABLE -> record.invalid().isPresent() ? INVALID : TOO_OLD;
            default -> record.heldBehind().isPresent() ? BEHIND_HOLD : WRITE;
        };
    }

    /** Returns whether {@code skip} must refuse, because it can neither write the record nor leave it out. */
    public boolean isObstacle() {
        return !obstacle.isEmpty();
    }

    /** Returns whether the worker's task would refuse the record for certain, and not only this machine. */
    public boolean isRejectedByWorker() {
        return isObstacle() && this != UNREADABLE;
    }

    /** Returns why the record is an obstacle, with the fix. */
    public String obstacle() {
        return obstacle;
    }
}
