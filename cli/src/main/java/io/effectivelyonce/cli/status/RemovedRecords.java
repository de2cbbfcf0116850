package io.effectivelyonce.cli.status;

import io.effectivelyonce.cli.connect.ReusedOffsets;
import io.effectivelyonce.cli.decisions.DecisionTopic;
import io.effectivelyonce.cli.decisions.Decisions;
import io.effectivelyonce.cli.evidence.LostOffsets;
import io.effectivelyonce.cli.kafka.KafkaTransactions;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.core.PrintedCommand;
import io.effectivelyonce.sink.task.CommitMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * Finds the records that Kafka removed before a sink had committed them, from the sink's offsets and from losses that
 * earlier commands stored.
 */
public final class RemovedRecords {
    /**
     * The advice begins with a look at the target, because a task may have written a removed record without committing
     * its offset.
     */
    public static final String FIX =
            "check the target for these events, and republish the missing ones from their source";

    /** A mirror that begins above the offset that a sink has stored for the old cluster looks like a removal. */
    public static final String OTHER_CAUSE =
            ", or the sink's offset is from another Kafka cluster (see " + ReusedOffsets.PAGE + ")";

    private static final int MAX_NAMED = 5;

    private enum Certainty {
        /** The records are lost, so the loss is also stored in the decisions topic. */
        CERTAIN,
        /** A running task may have read the records in time, so the loss is only reported. */
        TASK_MAY_FINISH
    }

    /** What removed offsets held. */
    private enum Contents {
        RECORDS,
        MARKER,
        UNKNOWN
    }

    private final Sink sink;
    private final LostOffsets losses;
    private final Optional<String> decisionsReadError;

    /**
     * Single removed offsets for which it is unknown whether they held a record or only the commit marker of a
     * transaction.
     */
    private final List<OffsetRange> maybeMarkers = new ArrayList<>();

    public RemovedRecords(Sink sink) {
        List<OffsetRange> ranges = sink.ranges();
        Map<TopicPartition, OffsetAndMetadata> commits = sink.commits();
        Decisions decisions = DecisionTopic.read(sink);
        this.sink = sink;
        this.losses = new LostOffsets(decisions);
        this.decisionsReadError = decisions.readError();
        ranges.stream()
                .filter(range -> commits.containsKey(range.partition()))
                .forEach(range -> findLosses(range, commits.get(range.partition())));
    }

    /**
     * Adds the gaps that the task has listed in its commit metadata, and the gap between the task's position and the
     * first offset that Kafka still has.
     *
     * @param present the offsets that the partition has now
     */
    private void findLosses(OffsetRange present, OffsetAndMetadata commit) {
        Optional<CommitMetadata.Reading> reading =
                CommitMetadata.parse(commit.metadata()).map(CommitMetadata::reading);
        for (CommitMetadata.Gap gap : reading.map(CommitMetadata.Reading::lost).orElse(List.of())) {
            addGap(new OffsetRange(present.partition(), gap.from(), gap.until()), Certainty.CERTAIN, present);
        }
        long next = Math.max(
                commit.offset(),
                reading.map(CommitMetadata.Reading::consumerPosition).orElse(0L));
        boolean notRunning = sink.connector().hasNoLiveTask();
        // An operator also commits the offset 0 to request a replay. Only a task's commit metadata shows that the task
        // stopped there.
        if (next > 0 || (notRunning && reading.isPresent())) {
            Certainty certainty = notRunning ? Certainty.CERTAIN : Certainty.TASK_MAY_FINISH;
            addGap(new OffsetRange(present.partition(), next, present.from()), certainty, present);
        }
    }

    /**
     * Adds those parts of a gap to the losses that are not known yet and that held records. The gap may be empty. A
     * part whose contents are unknown goes to {@link #maybeMarkers} instead.
     */
    private void addGap(OffsetRange gap, Certainty certainty, OffsetRange present) {
        Predicate<OffsetRange> heldRecords = part -> {
            Contents contents = contentsOf(part, present);
            if (contents == Contents.UNKNOWN) {
                maybeMarkers.add(part);
            }
            return contents == Contents.RECORDS;
        };
        losses.add(gap, certainty == Certainty.CERTAIN, heldRecords);
    }

    /**
     * A gap of one offset is often only a transaction's commit marker, because a record in a transaction would take two
     * offsets with its marker.
     */
    private Contents contentsOf(OffsetRange gap, OffsetRange present) {
        if (gap.size() > 1) {
            return Contents.RECORDS;
        }
        Optional<Boolean> transactional = new KafkaTransactions(sink.admin()).areUsedIn(gap.partition());
        if (transactional.isPresent()) {
            return transactional.get() ? Contents.MARKER : Contents.RECORDS;
        }
        // A partition that is written in transactions would end with a marker, and not with a record.
        OffsetRange lastOffset = present.notBefore(present.until() - 1);
        if (!sink.reader().firstOfEach(List.of(lastOffset)).isEmpty()) {
            return Contents.RECORDS;
        }
        return present.size() == 0 ? Contents.UNKNOWN : Contents.MARKER;
    }

    /** Returns the removed offsets whose loss no operator has acknowledged. */
    public List<OffsetRange> lost() {
        return losses.unacknowledged();
    }

    /**
     * Stores new losses in the decisions topic, because a restarted task forgets them. Returns a warning if they could
     * not be stored.
     */
    public Optional<String> storeNewLosses() {
        if (losses.toKeep().isEmpty()) {
            return Optional.empty();
        }
        // Nothing is stored if the topic can't be read, because every run would then store the same losses again.
        return decisionsReadError
                .or(this::store)
                .map(why -> "A restart of the task erases the loss of " + describe(lost())
                        + " from status, because it can't be stored: " + why);
    }

    private Optional<String> store() {
        try (DecisionTopic topic = new DecisionTopic(sink)) {
            topic.write(losses.toKeep());
            return Optional.empty();
        } catch (CommandException e) {
            return Optional.of(e.getMessage());
        }
    }

    /** Adds a notice about the losses to the connector's status, and stores new losses in the decisions topic. */
    void report(ConnectorStatus status) {
        if (!lost().isEmpty()) {
            String text = "Kafka removed " + describe(lost()) + " before the sink had finished them" + OTHER_CAUSE
                    + "; " + FIX + ", then run: " + PrintedCommand.of("acknowledge", sink.name());
            status.addUrgent(Notice.Kind.LOST, text);
            storeNewLosses().ifPresent(warning -> status.addUrgent(Notice.Kind.LOST, warning));
        } else if (!maybeMarkers.isEmpty()) {
            String caveat = "no record was lost if the topic is written in transactions";
            status.addNonUrgent(Notice.Kind.LOST, "Kafka removed " + describe(maybeMarkers) + " unread; " + caveat);
        } else if (decisionsReadError.isPresent()) {
            status.addNonUrgent(
                    Notice.Kind.LOST, "nothing is known of earlier losses, because " + decisionsReadError.get());
        }
    }

    private static String describe(List<OffsetRange> gaps) {
        return gaps.stream().limit(MAX_NAMED).map(OffsetRange::text).collect(Collectors.joining(", "))
                + (gaps.size() > MAX_NAMED ? " and " + (gaps.size() - MAX_NAMED) + " more ranges" : "");
    }
}
