package io.effectivelyonce.cli.groups;

import io.effectivelyonce.cli.evidence.MissedRecords;
import io.effectivelyonce.cli.kafka.ConsumerGroup;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.core.PrintedCommand;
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
 * those records.
 *
 * <p>A switch hands the work from an application's consumer group to the sink, or back, by copying offsets. The records
 * in question are {@link OffsetCopy#committedOnlyBySink}, from the group's offset to the sink's. Skipping them is
 * harmless only if the sink has applied them.
 *
 * @param onRisk receives each risk with its fix, and throws unless the operator has accepted risks
 */
record SkippedEventsCheck(Sink sink, ConsumerGroup group, BiConsumer<String, String> onRisk, Report report) {
    private static final String PAGE = "docs/guides/from-listeners.md#correct-a-sink";

    /**
     * Checks a switch to a sink that is still stopped. Connect keeps the offsets of a deleted connector, so a sink that
     * was just created can be ahead too.
     */
    void beforeResume(OffsetCopy copy) {
        if (hasRecords(copy.committedOnlyBySink())) {
            reportSkipRisk(sink.name() + " has run before and is ahead of " + group
                    + ", so it won't read the records between them again");
        }
    }

    /** Checks a switch to a sink that is not stopped, as when the command is repeated. Being ahead is normal then. */
    void afterResume(OffsetCopy copy) {
        if (hasRecords(copy.committedOnlyBySink())) {
            checkEffects(copy);
        }
    }

    /** Checks a switch back to the group, which is about to get the sink's offsets. */
    void beforeCopyToGroup(OffsetCopy copy) {
        if (!hasRecords(copy.committedOnlyBySink())) {
            return;
        }
        // The tasks' report is the fallback if the filter can't be evaluated on this machine.
        boolean fallback = tasksHaveFilteredAll(copy);
        // The records beyond the sink's offsets count too, because it may have applied one without committing it.
        boolean filtersAll =
                sink.check("the filter", () -> MissedRecords.areAllFiltered(copy.unreadByGroup(), sink), fallback);
        if (filtersAll) {
            onRisk.accept(
                    sink.name() + " filters every record, and " + group + " would skip those that it has read",
                    "if it has applied nothing since the cutover, delete it and start the group's consumers without"
                            + " this command ("
                            + PAGE + ")");
        }
        checkEffects(copy);
    }

    /**
     * Returns whether the tasks say in the metadata of their committed offsets that they have filtered every record.
     * That needs neither secrets nor the target, but covers only the time since the tasks started.
     */
    private boolean tasksHaveFilteredAll(OffsetCopy copy) {
        Map<TopicPartition, OffsetAndMetadata> commits = sink.commits();
        return copy.committedOnlyBySink().stream()
                .map(range -> CommitMetadata.parse(
                                commits.get(range.partition()).metadata())
                        .map(CommitMetadata::state))
                .allMatch(Optional.of(CommitMetadata.State.ALL_FILTERED)::equals);
    }

    /** Reports a risk if the sink's target lacks the effect of one of the records in question. */
    private void checkEffects(OffsetCopy copy) {
        List<RecordPosition> missed = new ArrayList<>();
        boolean lookupFailed =
                CommandException.fails(() -> missed.addAll(MissedRecords.in(copy.committedOnlyBySink(), sink)));
        if (lookupFailed) {
            report.message("The writes of " + sink.name() + " can't be checked here; for the reason, see: "
                    + PrintedCommand.of("verify", sink.name()));
        } else if (!missed.isEmpty()) {
            reportSkipRisk("the target shows no trace of " + missed.get(0) + ", which " + sink.name()
                    + " has committed past and won't read again");
        }
    }

    private void reportSkipRisk(String risk) {
        onRisk.accept(
                risk,
                "if its options were wrong, follow " + PAGE + " (stop it, DELETE "
                        + sink.connector().path("offsets")
                        + ", and start it with --from-group; a sink without IDs or versions then applies events"
                        + " again)");
    }

    private boolean hasRecords(List<OffsetRange> ranges) {
        return !sink.reader().firstOfEach(ranges).isEmpty();
    }
}
