package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.sink.SinkOffsets.ReadState;
import io.effectivelyonce.sink.inspect.Finding;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Words the risks of writing a record from the CLI, which the operator must accept with --force. A result is empty if
 * there is no risk.
 *
 * <p>A claim is the row in which a sink stores an event's id, and a record has a consumer name if it would get one. A
 * decision is an operator's stored write, dismissal, skip or replay.
 */
record WriteRisk(RecordEvidence record) {
    private static final String MAY_REPEAT = "it may have had its effect: ";

    Optional<String> ofWriting() {
        boolean sinkWouldWriteNothing =
                record.wouldBeDropped() || record.shows(Finding.FILTERED) || record.shows(Finding.INVALID);
        if (sinkWouldWriteNothing) {
            return Optional.empty();
        }
        // --force accepts every risk of the record, so one of them must not hide the other.
        String risks = Stream.concat(firstRiskOfRecordItself().stream(), riskOfUndoing().stream())
                .collect(Collectors.joining(". Also, "));
        return risks.isEmpty() ? Optional.empty() : Optional.of(risks);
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
        boolean dependsOnOrderOfKey = record.context().overwrites;
        if (dependsOnOrderOfKey && !record.isCommittedPast()) {
            return Optional.of(
                    "earlier records of its key may undo it: its offset is not committed; wait until the sink has committed it");
        }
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

    /** Returns the risk of removing the record's claim and writing the record a second time on purpose. */
    Optional<String> ofRepeating() {
        Optional<String> risk = whyDecisionsAreUnreadable().or(this::riskOfUndoing);
        if (risk.isPresent()) {
            return risk;
        }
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
     * Returns the risk of overwriting a later record of the key. The text is "it may undo …. If …, add --force, and
     * then correct …".
     */
    private Optional<String> riskOfUndoing() {
        return record.context()
                .later
                .map(later -> "it may undo a later event of its key: " + later + ". Compare both events with preview. "
                        + adviceOn(later) + ", add --force, and then correct the newer values that it has overwritten");
    }

    /**
     * Returns the words that precede ", add --force". If the order is unknown, this record may well be the newer one,
     * which a dismissal would lose.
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
