package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.sink.inspect.WriteSet.Scope;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What writing a record now would do, and the flag with which the operator must accept that. Every repair uses this
 * class, whether the CLI writes the record or a task reads it again.
 *
 * @param why the reason for this kind of effect
 * @param outOfOrder why the record would be applied out of order, if it would
 * @param remark the plan's note about later events that pose no risk
 */
public record WriteEffect(EffectKind kind, String why, Optional<String> outOfOrder, Optional<String> remark) {
    /** Who writes the record, which decides what counts as a risk. */
    public enum Writer {
        /** A task reads the record from its topic, without a correction, and then the records that follow it. */
        TASK,
        /** The CLI writes the record beside the running tasks. */
        REAPPLY,
        /** The same, except that the command doesn't revoke a dismissal. */
        REDRIVE,
        /** The CLI removes the record's claim, and applies the record a second time on purpose. */
        REPEAT,
        /** The CLI writes the correction of the record at which the sink has stopped, before the sink continues. */
        IN_PLACE
    }

    public static WriteEffect of(AssessedWrite write, Writer writer) {
        WriteRules rules = new WriteRules(write.record(), writer);
        // Beside the CLI, a task can apply a record that is still unread now. A restarted task reads it afterwards.
        boolean precedesUnread = writer == Writer.TASK || writer == Writer.IN_PLACE;
        LaterRecords later = precedesUnread ? write.later().withoutUnread() : write.later();
        WriteRules.Result own = withLostColumns(rules.effect(later.lacksVersionInTarget()), write.lostColumns());
        if (writer == Writer.TASK) {
            boolean isLate =
                    rules.isWrittenLateByTask() && !write.record().evidence().staysRejected();
            Optional<String> outOfOrder =
                    later.whyOutOfOrder().or(write::overtaking).filter(why -> isLate);
            return new WriteEffect(own.kind(), own.why(), outOfOrder, later.remark());
        }
        if (rules.writesNothing()) {
            return new WriteEffect(own.kind(), own.why(), Optional.empty(), Optional.empty());
        }
        Optional<String> outOfOrder = write.overtaking()
                .or(() -> riskOfUndoing(write.record(), later))
                .or(() -> riskOfBeingUndone(write, writer));
        return new WriteEffect(own.kind(), own.why(), outOfOrder, later.remark());
    }

    public RiskFlag neededFlag() {
        if (!kind.isSafe()) {
            return RiskFlag.FORCE;
        }
        return outOfOrder.isPresent() ? RiskFlag.OUT_OF_ORDER : RiskFlag.NONE;
    }

    /** Returns the risks for the operator. --force accepts both of them, so one must not hide the other. */
    public Optional<String> risk() {
        return Stream.concat(kind.isSafe() ? Stream.empty() : Stream.of(why), outOfOrder.stream())
                .reduce((first, second) -> first + ". Also, " + second);
    }

    private static WriteRules.Result withLostColumns(WriteRules.Result own, List<String> lost) {
        if (lost.isEmpty()) {
            return own;
        }
        String why = "its row has a newer version, so the record would be dropped, and no newer record in the topics"
                + " writes these columns: " + String.join(", ", lost) + ". Publish the source's current values of them"
                + " with a higher version, not those of this record. If the row is right, dismiss the record";
        return own.kind().isSafe()
                ? new WriteRules.Result(EffectKind.LOSE_COLUMNS, why)
                : new WriteRules.Result(own.kind(), own.why() + ". Also, " + why);
    }

    private static Optional<String> riskOfUndoing(Assessment record, LaterRecords later) {
        String advice = later.ofKey()
                .map(other -> "Compare the events with preview. " + whenToWrite(record, other)
                        + ", add --out-of-order, and then correct the newer values that it has overwritten")
                .orElse("If the order of those events doesn't matter, add --out-of-order");
        return later.whyOutOfOrder().map(why -> "it may undo a later event: " + why + ". " + advice);
    }

    /** If the order is unknown, this record may well be the newer one, which a dismissal would lose. */
    private static String whenToWrite(Assessment record, LaterRecord later) {
        if (later.order() == LaterRecord.Order.UNKNOWN) {
            return "If this one is the newer event, or is still needed";
        }
        return "If the later event replaces everything that this one writes, "
                + (record.isOpen() ? "dismiss" : "don't write")
                + " this one. If this one is still needed, as a payment is";
    }

    /**
     * This doesn't apply to a row that merely lacks a version, because the record supplies one. Nor does it apply to a
     * record of a blocked key, because the key's earlier records have their claims or are waiting too.
     */
    private static Optional<String> riskOfBeingUndone(AssessedWrite write, Writer writer) {
        RecordEvidence record = write.record().evidence();
        boolean mayPrecedeTask = (writer == Writer.REAPPLY || writer == Writer.REDRIVE) && !record.isCommittedPast();
        return mayPrecedeTask
                        && write.later().scope() != Scope.NONE
                        && record.hold().isEmpty()
                ? Optional.of("earlier records of its key may undo it: its offset is not committed; wait until the sink"
                        + " has committed it")
                : Optional.empty();
    }
}
