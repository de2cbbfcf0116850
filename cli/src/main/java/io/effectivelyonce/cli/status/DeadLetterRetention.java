package io.effectivelyonce.cli.status;

import io.effectivelyonce.cli.deadletters.DeadLetterQueue;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.TopicRetention;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.core.PrintedCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks whether Kafka has removed dead letters from a sink's DLQ, or is going to. Connect creates the DLQ with the
 * brokers' default retention.
 */
public final class DeadLetterRetention {
    private DeadLetterRetention() {}

    /**
     * Returns empty if the sink has no dead letter queue, or if the DLQ has lost nothing and keeps its records forever.
     */
    static Optional<Notice> of(Sink sink, boolean hasOpenDeadLetters) {
        List<OffsetRange> ranges = DeadLetterQueue.ranges(sink);
        Optional<String> removed = removed(sink, ranges);
        if (ranges.isEmpty() || removed.isPresent()) {
            return removed.flatMap(text -> notice(text, true));
        }
        String queue = ranges.get(0).partition().topic();
        Optional<TopicRetention> retention = sink.admin().retention(queue);
        if (retention.isEmpty()) {
            return notice(
                    "it isn't known whether " + queue + " keeps its dead letters; grant DescribeConfigs on it", true);
        }
        // A limit that the operator has set on the topic is urgent only while it threatens a dead letter. A compacted
        // DLQ also rejects records without a key.
        boolean urgent = hasOpenDeadLetters
                || retention.get().isByDefault()
                || retention.get().compacts();
        return removalWarning(retention.get(), queue, urgent);
    }

    /** Says how many dead letters Kafka has removed from the DLQ with these ranges, if it has removed any. */
    public static Optional<String> removed(Sink sink, List<OffsetRange> ranges) {
        long removed = ranges.stream().mapToLong(OffsetRange::from).sum();
        if (removed == 0) {
            return Optional.empty();
        }
        return Optional.of("Kafka has removed " + removed + " of the dead letters in "
                + ranges.get(0).partition().topic()
                + ", open or not. Find their records with "
                + PrintedCommand.of("verify", sink.name()).with("--since beginning")
                + "; when those and the other dead letters are closed, " + SharedQueue.replacement(sink));
    }

    private static Optional<Notice> removalWarning(TopicRetention retention, String queue, boolean urgent) {
        List<String> when = new ArrayList<>();
        List<String> settings = new ArrayList<>(List.of("retention.ms=-1"));
        // A dead letter has the timestamp of the rejected record, so its age counts from the event.
        retention.time().ifPresent(time -> when.add("its event is " + Notice.roughly(time) + " old"));
        if (retention.bySize()) {
            when.add("it is full");
            settings.add("retention.bytes=-1");
        }
        if (retention.compacts()) {
            when.add("another has the same key");
            settings.add("cleanup.policy=delete");
        }
        String text = queue + " loses a dead letter when " + String.join(" or ", when)
                + "; run kafka-configs.sh --bootstrap-server $KAFKA --alter --topic " + PrintedCommand.quoted(queue)
                + " --add-config "
                + String.join(",", settings);
        return when.isEmpty() ? Optional.empty() : notice(text, urgent);
    }

    private static Optional<Notice> notice(String text, boolean urgent) {
        return Optional.of(new Notice(Notice.Kind.QUEUE, text, urgent));
    }
}
