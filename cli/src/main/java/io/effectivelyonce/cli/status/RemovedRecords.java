package io.effectivelyonce.cli.status;

import io.effectivelyonce.cli.decisions.DecisionTopic;
import io.effectivelyonce.cli.decisions.Decisions;
import io.effectivelyonce.cli.evidence.LostOffsets;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.Transactions;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.sink.task.TaskNote;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** The records that Kafka has removed before a sink committed them, as its offsets and earlier commands show. */
public final class RemovedRecords {

    /** A task may have written such a record without committing its offset, so its absence from Kafka doesn't show that it had no effect. */
    public static final String REMEDY =
            "look in the target for the effects of these events, and publish those that lack theirs again from their source";

    private static final int MOST_NAMED = 5;

    private final Sink sink;
    private final LostOffsets losses;
    private final Optional<String> hidden;

    /** Single offsets of which nothing tells whether they held a record or the marker of a transaction. */
    private final List<OffsetRange> doubtful = new ArrayList<>();

    public RemovedRecords(Sink sink) {
        this(sink, sink.ranges(), sink.commits());
    }

    /** The ranges are all that the sink's topics have. */
    public RemovedRecords(Sink sink, List<OffsetRange> ranges, Map<TopicPartition, OffsetAndMetadata> commits) {
        Decisions decisions = DecisionTopic.read(sink);
        this.sink = sink;
        this.losses = new LostOffsets(decisions);
        this.hidden = decisions.readError();
        for (OffsetRange range : ranges) {
            OffsetAndMetadata commit = commits.get(range.partition());
            if (commit != null) {
                Optional<TaskNote.Reading> noted =
                        TaskNote.parse(commit.metadata()).map(TaskNote::reading);
                noted.stream()
                        .flatMap(reading -> reading.lost().stream())
                        .forEach(gap -> losses.add(
                                new OffsetRange(range.partition(), gap.from(), gap.until()),
                                true,
                                part -> heldRecords(part, range)));
                long next = Math.max(
                        commit.offset(), noted.map(TaskNote.Reading::passed).orElse(0L));
                boolean notRunning = sink.connector().hasNoLiveTask();
                // The offset 0 is also how an operator asks for a replay. Only a note shows that a task has stopped
                // there.
                if (next > 0 || (notRunning && noted.isPresent())) {
                    losses.add(
                            new OffsetRange(range.partition(), next, range.from()),
                            notRunning,
                            part -> heldRecords(part, range));
                }
            }
        }
    }

    /** A committed offset often is that of a marker. A record that is written in a transaction takes two offsets with its own marker. */
    private boolean heldRecords(OffsetRange gap, OffsetRange present) {
        Transactions transactions = new Transactions(sink.admin());
        if (gap.size() == 1 && transactions.areUsed(gap.partition())) {
            return false;
        }
        boolean held = gap.size() > 1 || endsWithARecord(present) || transactions.areUnused(gap.partition());
        if (!held && present.size() == 0) {
            doubtful.add(gap);
        }
        return held;
    }

    private boolean endsWithARecord(OffsetRange present) {
        return !sink.reader()
                .firstOfEach(List.of(present.notBefore(present.until() - 1)))
                .isEmpty();
    }

    /** Those that nobody has acknowledged. */
    public List<OffsetRange> lost() {
        return losses.open();
    }

    /** Stores new losses with the decisions, because a task knows only of its own. Returns why that has failed. */
    public Optional<String> keep() {
        if (losses.toKeep().isEmpty()) {
            return Optional.empty();
        }
        // without reading the topic, each run would store them again
        return hidden.or(this::store)
                .map(why -> "A restart of the task erases the loss of " + named(lost())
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

    /** Also keeps what it reports. */
    Optional<Notice> report() {
        if (!lost().isEmpty()) {
            return Optional.of(new Notice(
                    Notice.Kind.LOST,
                    "Kafka removed " + named(lost())
                            + " before the sink had finished them; " + REMEDY
                            + ", then run: effectively-once acknowledge " + sink.name()
                            + keep().map(problem -> ". " + problem).orElse(""),
                    true));
        }
        return Optional.of(doubtful)
                .filter(gaps -> !gaps.isEmpty())
                .map(gaps -> "Kafka removed " + named(gaps)
                        + " unread; that was no record if the topic is written in transactions")
                .or(() -> hidden.map(why -> "nothing is known of earlier losses, because " + why))
                .map(text -> new Notice(Notice.Kind.LOST, text, false));
    }

    private static String named(List<OffsetRange> gaps) {
        return gaps.stream().limit(MOST_NAMED).map(OffsetRange::text).collect(Collectors.joining(", "))
                + (gaps.size() > MOST_NAMED ? " and " + (gaps.size() - MOST_NAMED) + " more ranges" : "");
    }
}
