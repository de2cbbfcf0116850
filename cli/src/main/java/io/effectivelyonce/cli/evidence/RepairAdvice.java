package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.sink.SinkOffsets.ReadState;
import io.effectivelyonce.sink.inspect.Finding;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says which subcommand repairs a record, and which risk of writing the record from the CLI the operator must accept
 * with --force. Each risk is a text for the operator, and is empty if there is none.
 *
 * <p>{@code record.shows} tests a {@link Finding}, which is what the target alone shows. {@code record.state()} is the
 * conclusion from that finding, the dead letters, the offsets and the <i>decisions</i>, which are the operators' stored
 * writes, dismissals, skips and replays. A record has a <i>consumer name</i> if the sink would store its event id in a
 * table, and that row is its <i>claim</i>.
 */
public record RepairAdvice(RecordEvidence record) {
    /** The subcommand that the operator should run next. Both the remedy and its precaution follow from it. */
    private enum Step {
        LIST_UNKNOWN,
        SKIP,
        PREVIEW,
        REDRIVE,
        REPLAY,
        DISMISS,
        REAPPLY,
        NONE
    }

    private static final String MAY_REPEAT = "it may have had its effect: ";
    private static final String LOOK_AT_INVALID_RECORD =
            "look at the target, and at the record with --values. Go on only if the effect is there or is not wanted";

    /** Returns the risk of writing the record with its correction, after the records that followed it. */
    public Optional<String> riskOfWriting() {
        // The sink would drop such a record as a duplicate or as stale, filter it out or reject it, and so write
        // nothing.
        if (record.wouldBeDropped() || record.shows(Finding.FILTERED) || record.shows(Finding.INVALID)) {
            return Optional.empty();
        }
        // --force accepts every risk of the record, so one of them must not hide the other.
        String risks = Stream.concat(riskByItself().stream(), riskOfUndoing().stream())
                .collect(Collectors.joining(". Also, "));
        return risks.isEmpty() ? Optional.empty() : Optional.of(risks);
    }

    /**
     * Returns the risk that the record has had its effect already, or that the sink is still going to write it or
     * earlier records of its key.
     */
    private Optional<String> riskByItself() {
        if (record.shows(Finding.IN_DOUBT) || record.mayBeDelivered()) {
            return Optional.of(record.sink().source().deliveryKind().possibleEffect()
                    + (record.shows(Finding.IN_DOUBT) ? "; see 'unknown list'" : ", as its dead letter says"));
        }
        if (record.shows(Finding.UNPROTECTED) || record.shows(Finding.TOO_OLD) || record.shows(Finding.STOPS_TASK)) {
            return Optional.of(MAY_REPEAT + record.target().reason());
        }
        return riskBeforeItIsRead().or(this::riskOfSecondEffect);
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

    private Optional<String> riskBeforeItIsRead() {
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
        // A missing claim proves nothing if the event ids have changed since a task wrote the record without committing
        // it.
        if (unread && record.consumerName().isPresent()) {
            return Optional.of("the sink has yet to read it; wait until the sink has committed its offset");
        }
        return Optional.empty();
    }

    /** Without the decisions, nothing shows whether an operator has written or dismissed the record before. */
    private Optional<String> whyDecisionsAreUnreadable() {
        return record.sink().decisions().readError();
    }

    /**
     * With {@code UNCOVERED}, all rows of the sink's table are newer than the record, so the id may have been removed.
     */
    private boolean tableLacksEventId() {
        return record.shows(Finding.NOT_APPLIED) || record.shows(Finding.UNCOVERED);
    }

    private Optional<String> riskOfSecondEffect() {
        if (tableLacksEventId()) {
            return riskWithoutClaim();
        }
        // That the sink sends idempotency keys today doesn't show that an earlier request had one, unless the CLI
        // itself sent it.
        boolean hasIdempotencyKey = record.target().protectedUntil().isPresent();
        // A record had no effect if it is failed, filtered, rejected, dismissed or not applied.
        if (hasIdempotencyKey && !record.state().hadNoEffect() && !wasInterruptedInCli()) {
            return Optional.of(MAY_REPEAT + record.why());
        }
        return Optional.empty();
    }

    /**
     * A missing claim doesn't prove that the record had no effect, for example if its id has changed. A write by the
     * CLI then has the same risk as a replay, so the rule for replays decides.
     */
    private Optional<String> riskWithoutClaim() {
        ReplayEffect effect = ReplayEffect.ifTargetLacksIt(record);
        if (effect.verdict == ReplayEffect.Verdict.SAFE) {
            return Optional.empty();
        }
        boolean isKnownToBeApplied = effect == ReplayEffect.REPEAT;
        return Optional.of(MAY_REPEAT + (isKnownToBeApplied ? record.target().reason() : effect.why(record)));
    }

    /** Returns whether the CLI was interrupted while it wrote the record, and the target doesn't show the result. */
    private boolean wasInterruptedInCli() {
        return record.unresolvedWrite().isPresent();
    }

    /**
     * Returns the risk of re-driving the record. A dismissal is one, because only {@code reapply} revokes a dismissal
     * without --force.
     */
    public Optional<String> riskOfRedriving() {
        return riskOfWriting().or(() -> record.dismissal().map(dismissal -> "it was " + dismissal));
    }

    /** Returns the risk of removing the record's claim and writing the record a second time on purpose. */
    public Optional<String> riskOfRepeating() {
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

    /**
     * Returns whether a task may have stopped at the record because an earlier record had the same offset, as in a
     * recreated topic. No task stops for that at a record that is invalid, or whose effect is absent or in doubt.
     */
    public boolean mayHaveReusedOffset() {
        return !record.shows(Finding.INVALID) && !record.shows(Finding.ABSENT) && !record.shows(Finding.IN_DOUBT);
    }

    private Step nextStep() {
        if (record.shows(Finding.IN_DOUBT)) {
            return Step.LIST_UNKNOWN;
        }
        if (record.state() == RecordState.FAILED) {
            return Step.SKIP;
        }
        if (record.state() == RecordState.CONFLICTING) {
            return Step.PREVIEW;
        }
        // An open record has a dead letter, and has since neither had its effect nor been dismissed.
        if (record.isOpen()) {
            return Step.REDRIVE;
        }
        if (isLostByIndex()) {
            return Step.REPLAY;
        }
        // The sink has committed past a missing record, and the target lacks the row or document that it should have.
        if (record.isMissing()) {
            return record.invalid().isPresent() ? Step.DISMISS : Step.REAPPLY;
        }
        return Step.NONE;
    }

    /**
     * Returns the command line that repairs the record or shows more. It never has --force, so it refuses to do
     * anything unsafe.
     */
    public Optional<String> remedy(String connector) {
        String arguments = " " + connector + " --record " + record.position();
        Optional<String> command = switch (nextStep()) {
            case LIST_UNKNOWN -> Optional.of("unknown list " + connector);
            case SKIP -> Optional.of("skip " + connector);
            case PREVIEW -> Optional.of("preview" + arguments);
            case REDRIVE -> Optional.of("dead-letters redrive" + arguments);
            case REPLAY -> Optional.of("replay " + connector + " --from beginning");
            case DISMISS -> Optional.of("dead-letters dismiss" + arguments);
            case REAPPLY -> Optional.of("reapply" + arguments);
            case NONE -> Optional.empty();
        };
        return command.map(line -> "effectively-once " + line);
    }

    /**
     * Returns what the operator must check before running the {@link #remedy}, if the evidence doesn't show that the
     * remedy is right.
     */
    public Optional<String> precaution(String connector) {
        return switch (nextStep()) {
            case LIST_UNKNOWN, PREVIEW, NONE -> Optional.empty();
            case SKIP ->
                Optional.of("repair the cause and restart the task, if you can. A skipped record has no effect");
            case REDRIVE -> precautionForRedrive(connector);
            case REPLAY ->
                Optional.of(
                        "go on only if nobody has deleted documents on purpose. An index refuses a deleted one for the"
                                + " time of its index.gc_deletes: wait that long, or lower it meanwhile. The replay is for a"
                                + " restored index, and needs --force if the sink deletes documents");
            case DISMISS -> Optional.of(LOOK_AT_INVALID_RECORD);
            case REAPPLY -> precautionIfRisky("reapply", connector);
        };
    }

    private Optional<String> precautionForRedrive(String connector) {
        if (record.isMissing() && record.invalid().isPresent()) {
            return Optional.of(LOOK_AT_INVALID_RECORD);
        }
        if (record.invalid().isPresent() && riskOfRedriving().isEmpty()) {
            return Optional.of(
                    "it would be rejected again. Correct the connector, or write the corrected value to a file"
                            + " and add --value-file FILE");
        }
        return precautionIfRisky("redrive", connector);
    }

    private Optional<String> precautionIfRisky(String subcommand, String connector) {
        if (riskOfRedriving().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("look at the target. Only if the effect is absent and still wanted, add --force to "
                + subcommand + ". Otherwise run only this: effectively-once dead-letters dismiss " + connector
                + " --record " + record.position());
    }

    /** Returns the remedy for another cause than the one that {@link #remedy} assumes, with that cause. */
    public Optional<String> alternative(String connector) {
        if (!isLostByIndex()) {
            return Optional.empty();
        }
        return Optional.of("if only single documents are missing, run: effectively-once reapply " + connector
                + " --record " + record.position());
    }

    /**
     * Returns whether an index lacks a write that the sink has committed past, as it does after a restore from a
     * snapshot. Only an index can show that an effect is absent without having a table of event ids, that is, a
     * consumer name.
     */
    private boolean isLostByIndex() {
        return record.state() == RecordState.NOT_APPLIED
                && (record.shows(Finding.ABSENT) || record.shows(Finding.ABSENT_OR_DELETED))
                && record.consumerName().isEmpty()
                && record.decisions().isEmpty();
    }
}
