package io.effectivelyonce.cli.status;

import io.effectivelyonce.cli.connect.ReusedOffsets;
import io.effectivelyonce.cli.decisions.DecisionTopic;
import io.effectivelyonce.cli.decisions.Decisions;
import io.effectivelyonce.cli.evidence.LostOffsets;
import io.effectivelyonce.cli.kafka.KafkaTransactions;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.sink.Sink;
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
    public static final String REMEDY =
            "look in the target for the effects of these events, and publish those that lack theirs again from their source";

    /** A mirror that begins above the offset that a sink has stored for the old cluster looks like a removal. */
    public static final String OTHER_CAUSE =
            ", or the sink's offset is from another Kafka cluster (see " + ReusedOffsets.PAGE + ")";

    private static final int MOST_NAMED = 5;

    private final Sink sink;
    private final LostOffsets losses;
    private final Optional<String> decisionsReadError;

    /**
     * Single removed offsets for which it is unknown whether they held a record or only the commit marker of a
     * transaction.
     */
    private final List<OffsetRange> doubtful = new ArrayList<>();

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

    private void findLosses(OffsetRange present, OffsetAndMetadata commit) {
        Predicate<OffsetRange> heldRecords = gap -> heldRecords(gap, present);
        Optional<CommitMetadata.Reading> noted =
                CommitMetadata.parse(commit.metadata()).map(CommitMetadata::reading);
        for (CommitMetadata.Gap gap : noted.map(CommitMetadata.Reading::lost).orElse(List.of())) {
            losses.add(new OffsetRange(present.partition(), gap.from(), gap.until()), true, heldRecords);
        }
        long next = Math.max(
                commit.offset(),
                noted.map(CommitMetadata.Reading::consumerPosition).orElse(0L));
        boolean notRunning = sink.connector().hasNoLiveTask();
        // An operator also commits the offset 0 to request a replay. Only a task's note shows that it stopped there.
        if (next > 0 || (notRunning && noted.isPresent())) {
            losses.add(new OffsetRange(present.partition(), next, present.from()), notRunning, heldRecords);
        }
    }

    /**
     * A gap of one offset is often only a transaction's commit marker, because a record in a transaction would take two
     * offsets with its marker.
     */
    private boolean heldRecords(OffsetRange gap, OffsetRange present) {
        if (gap.size() > 1) {
            return true;
        }
        Optional<Boolean> transactional = new KafkaTransactions(sink.admin()).areUsedIn(gap.partition());
        if (transactional.isPresent()) {
            return !transactional.get();
        }
        if (present.size() == 0) {
            doubtful.add(gap);
        }
        // A partition that is written in transactions would end with a marker, and not with a record.
        OffsetRange lastOffset = present.notBefore(present.until() - 1);
        return !sink.reader().firstOfEach(List.of(lastOffset)).isEmpty();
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
                        + " from status, because it can't be kept: " + why);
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
                    + "; " + REMEDY + ", then run: effectively-once acknowledge " + sink.name();
            status.add(Notice.Kind.LOST, text, true);
            storeNewLosses().ifPresent(warning -> status.add(Notice.Kind.LOST, warning, true));
        } else if (!doubtful.isEmpty()) {
            String doubt = "that was no record if the topic is written in transactions";
            status.add(Notice.Kind.LOST, "Kafka removed " + describe(doubtful) + " unread; " + doubt, false);
        } else if (decisionsReadError.isPresent()) {
            status.add(
                    Notice.Kind.LOST, "nothing is known of earlier losses, because " + decisionsReadError.get(), false);
        }
    }

    private static String describe(List<OffsetRange> gaps) {
        return gaps.stream().limit(MOST_NAMED).map(OffsetRange::text).collect(Collectors.joining(", "))
                + (gaps.size() > MOST_NAMED ? " and " + (gaps.size() - MOST_NAMED) + " more ranges" : "");
    }
}
