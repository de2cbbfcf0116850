package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.evidence.WriteEffect.Writer;
import io.effectivelyonce.core.MessageParts;
import io.effectivelyonce.core.PrintedCommand;
import io.effectivelyonce.sink.inspect.Finding;
import io.effectivelyonce.sink.inspect.HeldRecord;
import java.util.Optional;

/**
 * Recommends the subcommand that repairs a record, and the checks that the operator must make first.
 *
 * <p>{@code shows} tests a {@link Finding}, which is what the target alone shows: that the sink would reject the record
 * today ({@code INVALID}), that the effect is absent ({@code ABSENT}), that the document is missing but may have been
 * deleted ({@code ABSENT_OR_DELETED}), or that a request is in doubt ({@code IN_DOUBT}). {@code record.state()} is the
 * conclusion from that finding, the dead letters, the offsets and the operators' stored decisions.
 */
public record RepairAdvice(Assessment record) {
    /** The subcommand that the operator should run next. Both the fix and its precaution follow from it. */
    private enum Step {
        LIST_UNKNOWN,
        LIST_BLOCKED_KEYS,
        SKIP,
        PREVIEW,
        REDRIVE,
        REPLAY,
        DISMISS,
        REAPPLY,
        NONE
    }

    private static final String LOOK_AT_INVALID_RECORD =
            "check the target, and the record with --values. Continue only if the event was applied or is not wanted";

    /**
     * Returns whether a task may have stopped at the record because an earlier record had the same offset, as in a
     * recreated topic. No task fails for that at a record that is invalid, or whose effect is absent or in doubt.
     */
    public boolean mayHaveReusedOffset() {
        return !shows(Finding.INVALID) && !shows(Finding.ABSENT) && !shows(Finding.IN_DOUBT);
    }

    private Step nextStep() {
        if (shows(Finding.IN_DOUBT)) {
            return Step.LIST_UNKNOWN;
        }
        if (record.state() == RecordState.FAILED) {
            boolean waits = record.why().contains(MessageParts.HOLD_LIMIT)
                    || record.why().contains(MessageParts.ONLY_WAITS);
            return waits ? Step.LIST_BLOCKED_KEYS : Step.SKIP;
        }
        if (record.state() == RecordState.CONFLICTING) {
            return Step.PREVIEW;
        }
        // An open record has a dead letter, and has since neither been applied nor dismissed.
        if (record.isOpen()) {
            return Step.REDRIVE;
        }
        if (isLostByIndex()) {
            return Step.REPLAY;
        }
        // The sink has committed past a missing record, and the target lacks the row or document that it should have.
        if (record.isMissing()) {
            return shows(Finding.INVALID) ? Step.DISMISS : Step.REAPPLY;
        }
        return Step.NONE;
    }

    /**
     * Returns the command line that repairs the record or shows more. It accepts no risk, so it refuses to do anything
     * unsafe.
     */
    public Optional<String> fix(String connector) {
        Optional<PrintedCommand> command = switch (nextStep()) {
            case LIST_UNKNOWN -> Optional.of(PrintedCommand.of("unknown list", connector));
            case LIST_BLOCKED_KEYS -> Optional.of(PrintedCommand.of("dead-letters list", connector));
            case SKIP -> Optional.of(PrintedCommand.of("skip", connector));
            case PREVIEW -> Optional.of(forRecord("preview", connector));
            case REDRIVE ->
                Optional.of(PrintedCommand.of("dead-letters redrive", connector)
                        .with("--record", head().map(Holds::positionOf).orElse(record.position())));
            case REPLAY -> Optional.of(PrintedCommand.of("replay", connector).with("--from beginning"));
            case DISMISS -> Optional.of(forRecord("dead-letters dismiss", connector));
            case REAPPLY -> Optional.of(forRecord("reapply", connector));
            case NONE -> Optional.empty();
        };
        return command.map(PrintedCommand::toString);
    }

    /** A waiting record is redriven with the first record of its key. */
    private Optional<HeldRecord> head() {
        return record.hold().flatMap(row -> record.evidence().heldBehind());
    }

    private PrintedCommand forRecord(String subcommand, String connector) {
        return PrintedCommand.of(subcommand, connector).with("--record", record.position());
    }

    /**
     * Returns what the operator must check before running the {@link #fix}, if the evidence doesn't show that the fix
     * is right.
     */
    public Optional<String> precaution(String connector) {
        return switch (nextStep()) {
            case LIST_UNKNOWN, LIST_BLOCKED_KEYS, PREVIEW, NONE -> Optional.empty();
            case SKIP ->
                Optional.of("fix the cause and restart the task, or correct the record with reapply --value-file, if"
                        + " you can. A skipped record is not applied");
            case REDRIVE -> head().isPresent() ? Optional.empty() : precautionForRedrive(connector);
            case REPLAY ->
                Optional.of(
                        "continue only if nobody has deleted documents on purpose. An index rejects a deleted document"
                                + " until index.gc_deletes has elapsed: wait that long, or lower it meanwhile. The"
                                + " replay is for a restored index");
            case DISMISS -> Optional.of(LOOK_AT_INVALID_RECORD);
            case REAPPLY -> precautionIfRisky("reapply", connector);
        };
    }

    private Optional<String> precautionForRedrive(String connector) {
        if (record.isMissing() && shows(Finding.INVALID)) {
            return Optional.of(LOOK_AT_INVALID_RECORD);
        }
        if (shows(Finding.INVALID) && !needsForce()) {
            return Optional.of(
                    "it would be rejected again. Correct the connector, or write the corrected value to a file"
                            + " and add --value-file FILE");
        }
        return precautionIfRisky("redrive", connector);
    }

    private Optional<String> precautionIfRisky(String subcommand, String connector) {
        if (!needsForce()) {
            return Optional.empty();
        }
        return Optional.of("check the target. Only if the event was not applied and is still wanted, add --force to "
                + subcommand + ". Otherwise run only this: " + forRecord("dead-letters dismiss", connector));
    }

    /**
     * Only the repair itself searches for later records, so the advice doesn't know whether it needs --out-of-order.
     */
    private boolean needsForce() {
        return !new WriteRules(record, Writer.REDRIVE)
                .effect(/* lacksVersion= */ false)
                .kind()
                .isSafe();
    }

    private boolean shows(Finding finding) {
        return record.evidence().shows(finding);
    }

    /** Returns the fix for another cause than the one that {@link #fix} assumes, with that cause. */
    public Optional<String> alternative(String connector) {
        if (!isLostByIndex()) {
            return Optional.empty();
        }
        return Optional.of("if only single documents are missing, run: " + forRecord("reapply", connector));
    }

    /**
     * Returns whether an index lacks a write that the sink has committed past, as it does after a restore from a
     * snapshot. Only an index can show that an effect is absent without having a table of event IDs, that is, a
     * consumer name.
     */
    private boolean isLostByIndex() {
        boolean isKnownToLackEffect = record.state() == RecordState.NOT_APPLIED;
        return isKnownToLackEffect
                && (shows(Finding.ABSENT) || shows(Finding.ABSENT_OR_DELETED))
                && record.evidence().consumerName().isEmpty()
                && record.evidence().decisions().isEmpty();
    }
}
