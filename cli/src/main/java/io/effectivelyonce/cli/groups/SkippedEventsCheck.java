package io.effectivelyonce.cli.groups;

import io.effectivelyonce.cli.evidence.MissedRecords;
import io.effectivelyonce.cli.kafka.ConsumerGroup;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.sink.task.CommitMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * Checks the records that a sink has committed past and a group hasn't, because after a switch neither of them reads
 * those.
 *
 * @param onRisk gets each risk with its remedy, and throws unless the operator has accepted risks
 */
record SkippedEventsCheck(Sink sink, ConsumerGroup group, BiConsumer<String, String> onRisk, Report report) {
    private static final String PAGE = "docs/guides/from-listeners.md#correct-a-sink";

    /** Connect keeps the offsets of a deleted connector, so a sink that was just created can be ahead too. */
    void beforeResume(OffsetCopy copy) {
        if (hasRecords(copy.committedOnlyBySink())) {
            riskSkips(sink.name() + " has run before and is ahead of " + group
                    + ", so it won't read the records between them again");
        }
    }

    void afterResume(OffsetCopy copy) {
        if (hasRecords(copy.committedOnlyBySink())) {
            checkEffects(copy);
        }
    }

    void beforeCopyToGroup(OffsetCopy copy) {
        if (!hasRecords(copy.committedOnlyBySink())) {
            return;
        }
        boolean ifCheckFails = tasksHaveFilteredAll(copy);
        // The records beyond the sink's offsets count too, because it may have applied one without committing it.
        if (sink.check("the filter", () -> MissedRecords.areAllFiltered(copy.unreadByGroup(), sink), ifCheckFails)) {
            onRisk.accept(
                    sink.name() + " filters every record, and " + group + " would skip those that it has read",
                    "if it has had no effect since the switch, delete it and start the group's consumers without this command ("
                            + PAGE + ")");
        }
        checkEffects(copy);
    }

    /**
     * The tasks' commit metadata needs neither secrets nor the target, but it covers only the time since the tasks
     * started.
     */
    private boolean tasksHaveFilteredAll(OffsetCopy copy) {
        Map<TopicPartition, OffsetAndMetadata> commits = sink.commits();
        return copy.committedOnlyBySink().stream()
                .map(range -> CommitMetadata.parse(
                                commits.get(range.partition()).metadata())
                        .map(CommitMetadata::state))
                .allMatch(Optional.of(CommitMetadata.State.ALL_FILTERED)::equals);
    }

    private void checkEffects(OffsetCopy copy) {
        List<RecordPosition> missed = new ArrayList<>();
        if (CommandException.fails(() -> missed.addAll(MissedRecords.in(copy.committedOnlyBySink(), sink)))) {
            report.message("The effects of " + sink.name()
                    + " can't be checked here; for the reason, see: effectively-once verify " + sink.name());
        } else if (!missed.isEmpty()) {
            riskSkips("the target shows no effect of " + missed.get(0) + ", which " + sink.name()
                    + " has committed past and won't read again");
        }
    }

    private void riskSkips(String risk) {
        onRisk.accept(
                risk,
                "if its options were wrong, follow " + PAGE + " (stop it, DELETE /connectors/" + sink.name()
                        + "/offsets, and start it with --from-group; a sink without ids or versions then repeats its effects)");
    }

    private boolean hasRecords(List<OffsetRange> ranges) {
        return !sink.reader().firstOfEach(ranges).isEmpty();
    }
}
