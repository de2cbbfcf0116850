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
 * <p>The rules use these terms of {@link RecordEvidence}:
 *
 * <ul>
 *   <li>A record is <i>open</i> if it has a dead letter, and has since neither had its effect nor been dismissed.
 *   <li>It is <i>missing</i> if the sink has committed past it, and the target lacks the row or document that it should
 *       have.
 *   <li>It has a <i>consumer name</i> if the sink would store its event id in a table. That row is a <i>claim</i> in
 *       the JDBC sink, and a delivery in the HTTP and mail sinks.
 *   <li>A <i>decision</i> is an operator's write, dismissal, skip or replay, which the CLI has stored.
 *       {@code record.decisions()} has those about this record or its event, and {@code record.sink().decisions()} all
 *       of the sink's.
 *   <li>A {@link Finding}, which {@code record.shows} tests, is what the target alone shows. For example,
 *       {@code ABSENT} means that it shows that the effect is absent, and {@code UNPROTECTED} that the sink records
 *       nothing.
 *   <li>A {@link RecordState} is the conclusion from the finding, the dead letters, the decisions and the offsets. As a
 *       state, {@code NOT_APPLIED} says that the effect is absent; as a finding, only that the table lacks the event
 *       id.
 *   <li>A {@link ReadState} is the record's place in relation to the committed offset, and a {@link ReplayEffect} is
 *       what would happen if a task read the record now.
 * </ul>
 */
public record RepairAdvice(RecordEvidence record) {
    private static final String MAY_REPEAT = "it may have had its effect: ";

    /** Returns the risk of writing the record with its correction, after the records that followed it. */
    public Optional<String> riskOfWriting() {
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
        if (record.context().overwrites && !record.isCommittedPast()) {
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
            ReplayEffect effect = ReplayEffect.ifTargetLacksIt(record);
            if (effect.verdict == ReplayEffect.Verdict.SAFE) {
                return Optional.empty();
            }
            return Optional.of(MAY_REPEAT
                    + (effect == ReplayEffect.REPEAT ? record.target().reason() : effect.why(record)));
        }
        // That the sink sends idempotency keys today doesn't show that an earlier request had one, unless the CLI
        // itself sent it.
        boolean hasIdempotencyKey = record.target().protectedUntil().isPresent();
        if (hasIdempotencyKey && !record.state().hadNoEffect() && !wasInterruptedInCli()) {
            return Optional.of(MAY_REPEAT + record.why());
        }
        return Optional.empty();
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

    /**
     * Returns what the operator must check before running the {@link #remedy}, if the evidence doesn't show that the
     * remedy is right. Each case names the subcommand that it accompanies, and must change together with that case of
     * {@link #remedy}.
     */
    public Optional<String> precaution(String connector) {
        if (record.state() == RecordState.FAILED) { // skip
            return Optional.of("repair the cause and restart the task, if you can. A skipped record has no effect");
        }
        if (isLostByIndex()) { // replay
            return Optional.of(
                    "go on only if nobody has deleted documents on purpose. An index refuses a deleted one for the"
                            + " time of its index.gc_deletes: wait that long, or lower it meanwhile. The replay is for a"
                            + " restored index, and needs --force if the sink deletes documents");
        }
        if (record.isMissing() && record.invalid().isPresent()) { // dismiss, or redrive if it is also open
            return Optional.of(
                    "look at the target, and at the record with --values. Go on only if the effect is there or is not wanted");
        }
        if (record.isOpen() && record.invalid().isPresent() && riskOfRedriving().isEmpty()) { // redrive
            return Optional.of(
                    "it would be rejected again. Correct the connector, or write the corrected value to a file"
                            + " and add --value-file FILE");
        }
        if (riskOfRedriving().isPresent() && isOpenOrMissingWithoutDoubt()) { // redrive or reapply
            return Optional.of("look at the target. Only if the effect is absent and still wanted, add --force to "
                    + (record.isOpen() ? "redrive" : "reapply")
                    + ". Otherwise run only this: effectively-once dead-letters dismiss " + connector + " --record "
                    + record.position());
        }
        return Optional.empty();
    }

    /** A record in doubt is left out, because its remedy only lists the requests and so needs no precaution. */
    private boolean isOpenOrMissingWithoutDoubt() {
        return (record.isOpen() || record.isMissing()) && !record.shows(Finding.IN_DOUBT);
    }

    /**
     * Returns the command line that repairs the record or shows more. It never has --force, so it refuses to do
     * anything unsafe. The first case that applies decides; see also {@link #precaution}.
     */
    public Optional<String> remedy(String connector) {
        String arguments = " " + connector + " --record " + record.position();
        String command = null;
        if (record.shows(Finding.IN_DOUBT)) {
            command = "unknown list " + connector;
        } else if (record.state() == RecordState.FAILED) {
            command = "skip " + connector;
        } else if (record.state() == RecordState.CONFLICTING) {
            command = "preview" + arguments;
        } else if (record.isOpen()) {
            command = "dead-letters redrive" + arguments;
        } else if (isLostByIndex()) {
            command = "replay " + connector + " --from beginning";
        } else if (record.isMissing()) {
            command = (record.invalid().isPresent() ? "dead-letters dismiss" : "reapply") + arguments;
        }
        return Optional.ofNullable(command).map(line -> "effectively-once " + line);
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
