package io.effectivelyonce.cli.deadletters;

import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.sink.RecordException;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** The dead letters of a connector. A record that has failed several times counts once, with its last reason. */
public final class DeadLetterQueue {

    /** How many are kept whole, and how many without their contents. */
    private static final int MOST = 100_000;

    private static final int MOST_REJECTIONS = 250_000;

    private final String connector;
    private final Map<String, DeadLetter> deadLetters = new LinkedHashMap<>();
    private final Map<String, Rejection> rejections = new HashMap<>();
    private final Map<String, String> reasons = new HashMap<>();
    private final Map<String, Long> ends = new HashMap<>();
    private long withoutHeaders;
    private boolean whole = true;

    /** Creates an empty queue. */
    public DeadLetterQueue(String connector) {
        this.connector = connector;
    }

    /** Reads the sink's queue, if it has one, and keeps the contents of the dead letters whose original record is wanted. */
    public static DeadLetterQueue read(Sink sink, Predicate<ConsumerRecord<byte[], byte[]>> wanted) {
        DeadLetterQueue queue = new DeadLetterQueue(sink.name());
        List<OffsetRange> ranges = ranges(sink);
        ranges.forEach(range -> queue.ends.put(range.partition().toString(), range.until()));
        sink.reader().read(ranges, batch -> batch.forEach(queued -> queue.add(queued, wanted)));
        return queue;
    }

    /** The offsets that each partition of the sink's queue has now; empty if there is no queue. */
    public static List<OffsetRange> ranges(Sink sink) {
        return sink.reader().ranges(topic(sink).stream().toList());
    }

    public static Optional<String> topic(Sink sink) {
        return Optional.of(sink.option("errors.deadletterqueue.topic.name")).filter(name -> !name.isEmpty());
    }

    private void add(ConsumerRecord<byte[], byte[]> queued, Predicate<ConsumerRecord<byte[], byte[]>> wanted) {
        Optional<DeadLetter> read = DeadLetter.of(queued);
        withoutHeaders += read.isEmpty() ? 1 : 0;
        read.filter(deadLetter -> deadLetter.connector().equals(connector))
                .ifPresent(
                        deadLetter -> add(deadLetter, RecordPosition.of(queued), wanted.test(deadLetter.original())));
    }

    public void add(DeadLetter deadLetter, RecordPosition queuedAt, boolean wanted) {
        String identity = DeadLetter.identity(deadLetter.original());
        if (wanted) {
            deadLetters.put(identity, deadLetter);
        }
        if (deadLetters.size() > MOST) {
            throw new CommandException(connector + " has more than " + MOST + " dead letters; begin at a later time");
        }
        if (wanted || rejections.size() < MOST_REJECTIONS || rejections.containsKey(identity)) {
            rejections.merge(
                    identity,
                    new Rejection(
                            queuedAt,
                            reasons.computeIfAbsent(deadLetter.reason(), reason -> reason),
                            deadLetter.eventId(),
                            1,
                            RecordException.saysProbablyDelivered(deadLetter.message())),
                    Rejection::followedBy);
        } else {
            whole = false;
        }
    }

    /** The wanted ones. */
    public Collection<DeadLetter> deadLetters() {
        return deadLetters.values();
    }

    public Optional<DeadLetter> of(ConsumerRecord<byte[], byte[]> original) {
        return Optional.ofNullable(deadLetters.get(DeadLetter.identity(original)));
    }

    /** Returns what the dead letters say of the record with this {@link DeadLetter#identity}. */
    public Optional<Rejection> rejection(String identity) {
        return Optional.ofNullable(rejections.get(identity));
    }

    public boolean isEmpty() {
        return rejections.isEmpty();
    }

    /** Refuses a queue that is too long to know the dead letter of every record. */
    public void requireWhole() {
        if (!whole) {
            throw new CommandException(
                    connector + " has more than " + MOST_REJECTIONS
                            + " dead letters, which is more than the CLI can keep in memory; close the old ones, and delete them from the queue");
        }
    }

    /** Where each partition of the queue ended when it was read. */
    public Map<String, Long> ends() {
        return ends;
    }

    /** How many records of the queue don't say where they come from. */
    public long withoutHeaders() {
        return withoutHeaders;
    }
}
