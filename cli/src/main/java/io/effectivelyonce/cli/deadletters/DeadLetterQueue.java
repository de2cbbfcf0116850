package io.effectivelyonce.cli.deadletters;

import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.sink.Sink;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** The dead letters of a connector. A record that has failed several times counts once, with its last reason. */
public final class DeadLetterQueue {

    /** The wanted dead letters are kept in memory with their contents. More than this many fail the command. */
    private static final int MOST_WITH_CONTENTS = 100_000;

    /**
     * Of the other dead letters only a {@link Rejection} is kept, and beyond this many nothing; see
     * {@link #requireWhole}.
     */
    private static final int MOST_REJECTIONS = 250_000;

    private final String connector;

    /** The wanted dead letters. This map and the next have the original record's fingerprint as their key. */
    private final Map<String, DeadLetter> deadLetters = new LinkedHashMap<>();

    private final Map<String, Rejection> rejections = new HashMap<>();
    private final Map<String, Long> ends = new HashMap<>();
    private long withoutHeaders;
    private boolean whole = true;

    /** Creates an empty queue. */
    public DeadLetterQueue(String connector) {
        this.connector = connector;
    }

    /**
     * Reads the sink's queue, if it has one, and keeps the contents of the dead letters whose original record is
     * wanted.
     */
    public static DeadLetterQueue read(Sink sink, Predicate<ConsumerRecord<byte[], byte[]>> wanted) {
        DeadLetterQueue queue = new DeadLetterQueue(sink.name());
        List<OffsetRange> ranges = ranges(sink);
        ranges.forEach(range -> queue.ends.put(range.partition().toString(), range.until()));
        sink.reader().forEach(ranges, queued -> queue.add(queued, wanted));
        return queue;
    }

    /**
     * Returns the offsets that each partition of the sink's dead letter queue has now, or none if the sink has no
     * queue.
     */
    public static List<OffsetRange> ranges(Sink sink) {
        return sink.reader().ranges(topic(sink).stream().toList());
    }

    public static Optional<String> topic(Sink sink) {
        return Optional.of(sink.option("errors.deadletterqueue.topic.name")).filter(name -> !name.isEmpty());
    }

    private void add(ConsumerRecord<byte[], byte[]> queued, Predicate<ConsumerRecord<byte[], byte[]>> wanted) {
        Optional<DeadLetter> read = DeadLetter.of(queued);
        if (read.isEmpty()) {
            withoutHeaders++;
        } else if (read.get().connector().equals(connector)) {
            add(read.get(), RecordPosition.of(queued), wanted.test(read.get().original()));
        }
    }

    public void add(DeadLetter deadLetter, RecordPosition queuedAt, boolean wanted) {
        String fingerprint = DeadLetter.fingerprint(deadLetter.original());
        if (wanted) {
            deadLetters.put(fingerprint, deadLetter);
        }
        if (deadLetters.size() > MOST_WITH_CONTENTS) {
            throw new CommandException(
                    connector + " has more than " + MOST_WITH_CONTENTS + " dead letters; begin at a later time");
        }
        if (wanted || rejections.size() < MOST_REJECTIONS || rejections.containsKey(fingerprint)) {
            Rejection.Doubt doubt = Rejection.Doubt.in(deadLetter.message());
            // Most dead letters have the same few reasons, which are kept in memory only once.
            Rejection last = new Rejection(queuedAt, deadLetter.reason().intern(), deadLetter.eventId(), 1, doubt);
            rejections.merge(fingerprint, last, Rejection::followedBy);
        } else {
            whole = false;
        }
    }

    /** Returns the wanted records that have a dead letter, as the connector read them. */
    public List<ConsumerRecord<byte[], byte[]>> originals() {
        return deadLetters.values().stream().map(DeadLetter::original).toList();
    }

    /** Returns the whole error of a wanted record's last dead letter, which may contain values. */
    public String messageOf(ConsumerRecord<byte[], byte[]> original) {
        return deadLetters.get(DeadLetter.fingerprint(original)).message();
    }

    /** Returns what the dead letters say of the record with this {@link DeadLetter#fingerprint}. */
    public Optional<Rejection> rejection(String fingerprint) {
        return Optional.ofNullable(rejections.get(fingerprint));
    }

    public boolean isEmpty() {
        return rejections.isEmpty();
    }

    /**
     * Refuses a queue that was too long to keep in memory, because a record without a known dead letter might then have
     * one.
     */
    public void requireWhole() {
        if (!whole) {
            throw new CommandException(
                    connector + " has more than " + MOST_REJECTIONS
                            + " dead letters, which is more than the CLI can keep in memory; close the old ones, also those"
                            + " of any connector that shares the queue, and only then delete them from the queue, which is final");
        }
    }

    /** Returns the offset at which each partition of the queue ended when it was read. */
    public Map<String, Long> ends() {
        return ends;
    }

    /** Returns how many records of the queue lack the headers that name their original topic, partition and offset. */
    public long withoutHeaders() {
        return withoutHeaders;
    }
}
