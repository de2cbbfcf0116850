package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.sink.SinkOffsets.ReadState;
import io.effectivelyonce.sink.inspect.Finding;
import io.effectivelyonce.sink.inspect.WriteSet.Scope;
import java.util.Optional;

/**
 * Words the risks of writing a record from the CLI, which the operator must accept with a {@link RiskFlag}.
 *
 * <p>A record has a consumer name if it would get a claim.
 */
record WriteRisk(RecordEvidence record) {
    private static final String MAY_REPEAT = "it may have had its effect: ";

    Risks ofWriting() {
        if (sinkWouldWriteNothing()) {
            return Risks.NONE;
        }
        Lateness lateness = Lateness.besideTasks(record);
        return new Risks(
                firstRiskOfRecordItself(), riskOfOrder(lateness).or(this::riskOfBeingUndone), lateness.remark());
    }

    /**
     * Returns the risks of writing the correction of a record at which the sink has stopped. A task would write the
     * record next, so its uncommitted offset is no risk.
     *
     * @param openEarlier an earlier record of its key that still awaits its repair
     */
    Risks ofWritingInPlace(Optional<RecordPosition> openEarlier) {
        if (sinkWouldWriteNothing()) {
            return Risks.NONE;
        }
        Optional<String> ofEffect;
        if (Findings.cannotRecogniseDuplicate(record.target().finding())) {
            ofEffect = Optional.of(MAY_REPEAT + record.target().reason());
        } else if (record.history().hadAnotherId()) {
            ofEffect = Optional.of(MAY_REPEAT + "it had another event id before");
        } else {
            ofEffect = whyDecisionsAreUnreadable().map(why -> MAY_REPEAT + why);
        }
        Lateness lateness = Lateness.beforeUnread(record);
        Optional<String> ofOvertaking = openEarlier.map(position -> "it would overtake the earlier record " + position
                + " of its key, which is still open. Repair or dismiss that one first, or add --out-of-order");
        return new Risks(ofEffect, riskOfOrder(lateness).or(() -> ofOvertaking), lateness.remark());
    }

    private boolean sinkWouldWriteNothing() {
        return record.wouldBeDropped() || record.shows(Finding.FILTERED) || record.shows(Finding.INVALID);
    }

    /** The first rule that applies decides. */
    private Optional<String> firstRiskOfRecordItself() {
        if (record.hasAttemptWithoutResult() || record.history().mayBeDelivered()) {
            return Optional.of(record.sink().source().deliveryKind().possibleEffect()
                    + (record.hasAttemptWithoutResult() ? "; see 'unknown list'" : ", as its dead letter says"));
        }
        if (Findings.cannotRecogniseDuplicate(record.target().finding())) {
            return Optional.of(MAY_REPEAT + record.target().reason());
        }
        boolean unread = record.state() == RecordState.NOT_READ_YET;
        // A sink that has committed nothing yet may have lost its offsets, and so may have written the record before.
        boolean mayHaveLostOffsets = unread && record.readState() == ReadState.STARTING;
        if (whyDecisionsAreUnreadable().isPresent() || mayHaveLostOffsets) {
            return Optional.of(MAY_REPEAT + record.why());
        }
        // A missing claim proves nothing if the ids have changed since a task wrote the record without committing it.
        if (unread && record.consumerName().isPresent()) {
            return Optional.of("the sink has yet to read it; wait until the sink has committed its offset");
        }
        if (Findings.lacksClaim(record.target().finding())) {
            return UnclaimedReplay.whyEffectMayRepeat(record).map(why -> MAY_REPEAT + why);
        }
        return mayHaveBeenSentWithoutKey() ? Optional.of(MAY_REPEAT + record.why()) : Optional.empty();
    }

    /**
     * That the sink sends idempotency keys today doesn't show that an earlier request had one, unless the CLI itself
     * sent it in an interrupted write.
     */
    private boolean mayHaveBeenSentWithoutKey() {
        boolean hasIdempotencyKey = record.target().protectedUntil().isPresent();
        return hasIdempotencyKey
                && !record.state().hadNoEffect()
                && record.history().unresolvedWrite().isEmpty();
    }

    /** Returns the risks of removing the record's claim and writing the record a second time on purpose. */
    Risks ofRepeating() {
        Lateness lateness = Lateness.besideTasks(record);
        return new Risks(
                whyDecisionsAreUnreadable().or(this::riskOfOtherValue), riskOfOrder(lateness), lateness.remark());
    }

    private Optional<String> riskOfOtherValue() {
        if (record.rejection().isPresent() && record.decisions().isEmpty()) {
            return Optional.of("it has a dead letter, so its claim may be that of a repaired record with its id");
        }
        // A decision that lacks details is one of version 0.2.0.
        return record.lastWriteOrDismissal()
                .filter(write -> write.lacksDetails() && write.kind().writes())
                .map(write -> "it was " + write + ", perhaps with a corrected value, which was not kept");
    }

    /** Without the decisions, nothing shows whether an operator has written or dismissed the record before. */
    private Optional<String> whyDecisionsAreUnreadable() {
        return record.sink().decisions().readError();
    }

    /**
     * This doesn't apply to a row that merely lacks a version, because the record gives it one. Nor to a held record,
     * because the earlier records of its key have their claims or are held too.
     */
    private Optional<String> riskOfBeingUndone() {
        return record.context().scope == Scope.NONE
                        || record.isCommittedPast()
                        || record.hold().isPresent()
                ? Optional.empty()
                : Optional.of("earlier records of its key may undo it: its offset is not committed; wait until the sink"
                        + " has committed it");
    }

    private Optional<String> riskOfOrder(Lateness lateness) {
        return record.context()
                .waitsFor
                .map(first -> "it would overtake " + Holds.positionOf(first) + ", which holds its key. Repair or"
                        + " dismiss that record first, or add --out-of-order")
                .or(() -> riskOfUndoing(lateness));
    }

    private Optional<String> riskOfUndoing(Lateness lateness) {
        return lateness.why()
                .map(why -> lateness.ofKey()
                        .map(later -> "it may undo a later event: " + why
                                + ". Compare the events with preview. " + adviceOn(later)
                                + ", add --out-of-order, and then correct the newer values that it has overwritten")
                        .orElse("it may undo a later event: " + why
                                + ". If the order of those events doesn't matter, add --out-of-order"));
    }

    /**
     * Returns the words that precede ", add --out-of-order". If the order is unknown, this record may well be the newer
     * one, which a dismissal would lose.
     */
    private String adviceOn(LaterRecord later) {
        if (later.order() == LaterRecord.Order.UNKNOWN) {
            return "If this one is the newer event, or is still needed";
        }
        return "If the later event replaces everything that this one writes, "
                + (record.isOpen() ? "dismiss" : "don't write")
                + " this one. If this one is still needed, as a payment is";
    }
}
