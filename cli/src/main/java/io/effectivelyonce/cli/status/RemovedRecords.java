package io.effectivelyonce.cli.status;

import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.Place;
import io.effectivelyonce.cli.kafka.Transactions;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.sink.task.TaskNote;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** The records that Kafka has removed before a sink committed them. */
public final class RemovedRecords {
    private static final int MOST_NAMED = 5;

    private final Sink sink;
    private final List<OffsetRange> lost = new ArrayList<>();
    /** Single offsets of which nothing tells whether they held a record or the marker of a transaction. */
    private final List<OffsetRange> doubtful = new ArrayList<>();

    /** The ranges are all that the sink's topics have. */
    public RemovedRecords(Sink sink, List<OffsetRange> ranges, Map<TopicPartition, OffsetAndMetadata> commits) {
        this.sink = sink;
        for (OffsetRange range : ranges) {
            OffsetAndMetadata commit = commits.get(range.partition());
            if (commit != null) {
                Optional<TaskNote.Reading> noted =
                        TaskNote.parse(commit.metadata()).map(TaskNote::reading);
                noted.stream()
                        .flatMap(reading -> reading.lost().stream())
                        .forEach(gap -> add(new OffsetRange(range.partition(), gap.from(), gap.until()), range));
                long next = Math.max(
                        commit.offset(), noted.map(TaskNote.Reading::passed).orElse(0L));
                add(new OffsetRange(range.partition(), next, range.from()), range);
            }
        }
    }

    /** A committed offset often is that of a marker. A record that is written in a transaction takes two offsets with its own marker. */
    private void add(OffsetRange gap, OffsetRange present) {
        boolean isKnown = lost.stream()
                .anyMatch(other -> other.partition().equals(gap.partition()) && other.from() == gap.from());
        Transactions transactions = new Transactions(sink.admin());
        if (isKnown || gap.size() == 0 || (gap.size() == 1 && transactions.areUsed(gap.partition()))) {
            return;
        }
        if (gap.size() > 1 || endsWithARecord(present) || transactions.areUnused(gap.partition())) {
            lost.add(gap);
        } else if (present.size() == 0) {
            doubtful.add(gap);
        }
    }

    private boolean endsWithARecord(OffsetRange present) {
        return !sink.reader()
                .firstOfEach(List.of(present.notBefore(present.until() - 1)))
                .isEmpty();
    }

    public List<OffsetRange> lost() {
        return List.copyOf(lost);
    }

    public Optional<Notice> notice() {
        if (!lost.isEmpty()) {
            return Optional.of(new Notice(
                    Notice.Kind.LOST,
                    "Kafka removed " + named(lost) + " before the sink had finished them; only their source can"
                            + " publish them again",
                    true));
        }
        return doubtful.isEmpty()
                ? Optional.empty()
                : Optional.of(new Notice(
                        Notice.Kind.LOST,
                        "Kafka removed " + named(doubtful) + " unread; that was no record if the topic is written in"
                                + " transactions",
                        false));
    }

    private static String named(List<OffsetRange> gaps) {
        return gaps.stream()
                        .limit(MOST_NAMED)
                        .map(gap -> new Place(gap.partition(), gap.from())
                                + (gap.size() > 1 ? " to " + (gap.until() - 1) : ""))
                        .collect(Collectors.joining(", "))
                + (gaps.size() > MOST_NAMED ? " and " + (gaps.size() - MOST_NAMED) + " more ranges" : "");
    }
}
