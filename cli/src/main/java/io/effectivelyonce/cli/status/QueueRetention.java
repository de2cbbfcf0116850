package io.effectivelyonce.cli.status;

import io.effectivelyonce.cli.deadletters.DeadLetterQueue;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.Retention;
import io.effectivelyonce.cli.sink.Sink;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds out whether a sink's dead letter queue has lost letters, or will. Connect creates it with the brokers' defaults. */
public final class QueueRetention {
    private QueueRetention() {}

    /** Empty if there is no queue, or it has and keeps everything. */
    public static Optional<Notice> of(Sink sink, boolean hasOpenLetters) {
        List<OffsetRange> ranges = DeadLetterQueue.ranges(sink);
        if (ranges.isEmpty()) {
            return Optional.empty();
        }
        String queue = ranges.get(0).partition().topic();
        long removed = ranges.stream().mapToLong(OffsetRange::from).sum();
        if (removed > 0) {
            return notice(
                    "Kafka has removed " + removed + " of the dead letters in " + queue
                            + ", open or not. Find their records with"
                            + " effectively-once verify " + sink.name() + " --since beginning; when those"
                            + " and the other letters are settled, delete the queue and create it with"
                            + " retention.ms=-1",
                    true);
        }
        Optional<Retention> retention = Retention.of(queue, sink.admin());
        if (retention.isEmpty()) {
            return notice(
                    "it isn't known whether " + queue + " keeps its letters; grant DESCRIBE_CONFIGS on it", false);
        }
        return retention
                .filter(known -> !known.keepsEverything())
                .flatMap(known -> notice(queue + " " + forgetting(known, queue), hasOpenLetters));
    }

    private static String forgetting(Retention retention, String queue) {
        List<String> when = new ArrayList<>();
        List<String> settings = new ArrayList<>(List.of("retention.ms=-1"));
        // a dead letter has its record's timestamp
        retention.time().ifPresent(time -> when.add("its event is " + Notice.roughly(time) + " old"));
        if (retention.bySize()) {
            when.add("it is full");
            settings.add("retention.bytes=-1");
        }
        if (retention.compacts()) {
            when.add("another has the same key");
            settings.add("cleanup.policy=delete");
        }
        return "loses a letter when " + String.join(" or ", when)
                + "; run kafka-configs.sh --bootstrap-server $KAFKA --alter --topic " + queue + " --add-config "
                + String.join(",", settings);
    }

    private static Optional<Notice> notice(String text, boolean urgent) {
        return Optional.of(new Notice(Notice.Kind.QUEUE, text, urgent));
    }
}
