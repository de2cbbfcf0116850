package io.effectivelyonce.cli.deadletters;

import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.MemoryLimit;
import io.effectivelyonce.cli.sink.Sink;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * The dead letters of a connector. A record that has failed several times counts once, with its latest reason. Only a
 * {@link Rejection} is kept in memory for each record, and {@link DeadLetterPages} uses it to read the contents.
 */
public final class DeadLetterQueue {
    /** This is the memory for one dead letter, without its event ID and its reason. */
    private static final long BYTES_EACH = 250;

    /** A command also keeps lists of the dead letters that it wants, and searches for their later records. */
    private static final int BYTES_IF_WANTED = 500;

    private final String connector;

    /** The key is the original record's fingerprint. */
    private final Map<String, Rejection> rejections = new HashMap<>();

    private final Set<String> wanted = new HashSet<>();

    /** The wanted dead letters have a limit of their own, so that a few can be chosen from a DLQ of any length. */
    private final MemoryLimit wantedLimit;

    private final MemoryLimit othersLimit;

    /** Many dead letters have an equal reason or partition, which is kept only once. */
    private final Map<String, String> reasons = new HashMap<>();

    private final Map<TopicPartition, TopicPartition> partitions = new HashMap<>();
    private final Map<String, Long> ends = new HashMap<>();
    private long withoutHeaders;
    private boolean whole = true;

    /** Creates an instance with no dead letters. */
    public DeadLetterQueue(String connector) {
        this.connector = connector;
        this.wantedLimit =
                new MemoryLimit("the dead letters of " + connector, "select fewer, for example with --since");
        this.othersLimit = new MemoryLimit(
                "the dead letters of " + connector,
                "close the old ones, including those of any connector that shares the DLQ, and only then delete them"
                        + " from the DLQ, which is irreversible");
    }

    /** Reads the sink's DLQ, if it has one, and notes the dead letters whose original record is wanted. */
    public static DeadLetterQueue read(Sink sink, Predicate<ConsumerRecord<byte[], byte[]>> wanted) {
        DeadLetterQueue queue = new DeadLetterQueue(sink.name());
        List<OffsetRange> ranges = ranges(sink);
        ranges.forEach(range -> queue.ends.put(range.partition().toString(), range.until()));
        sink.reader().forEach(ranges, queued -> queue.add(queued, wanted));
        return queue;
    }

    /** Returns the offsets that each partition of the sink's DLQ has now, or none if the sink has no DLQ. */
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
            add(read.get(), wanted.test(read.get().original()));
        }
    }

    public void add(DeadLetter deadLetter, boolean isWanted) {
        String fingerprint = DeadLetter.fingerprint(deadLetter.original());
        Optional<String> id = deadLetter.eventId();
        String reason = deadLetter.reason();
        long bytes = (rejections.containsKey(fingerprint)
                        ? 0
                        : BYTES_EACH + id.orElse("").length())
                + (reasons.containsKey(reason) ? 0 : 100 + reason.length());
        if (isWanted) {
            wantedLimit.add(bytes + (wanted.add(fingerprint) ? BYTES_IF_WANTED : 0));
        } else if (!othersLimit.tryAdd(bytes)) {
            whole = false;
            return;
        }
        Rejection last = new Rejection(
                shared(RecordPosition.of(deadLetter.original())),
                shared(deadLetter.queuedAt()),
                deadLetter.bytes(),
                reasons.computeIfAbsent(reason, first -> first),
                id,
                /* times= */ 1,
                Rejection.Doubt.in(deadLetter.message()));
        rejections.merge(fingerprint, last, Rejection::followedBy);
    }

    private RecordPosition shared(RecordPosition position) {
        return new RecordPosition(partitions.computeIfAbsent(position.partition(), first -> first), position.offset());
    }

    public Collection<Rejection> all() {
        return rejections.values();
    }

    /** Returns the {@link DeadLetter#fingerprint} of each dead letter's record. */
    public Set<String> fingerprints() {
        return rejections.keySet();
    }

    /** Returns the wanted dead letters, open or not, in any order. */
    public List<Rejection> wanted() {
        return wanted.stream().map(rejections::get).toList();
    }

    /** Returns the {@link DeadLetter#fingerprint} of each wanted dead letter's record. */
    public Set<String> wantedFingerprints() {
        return wanted;
    }

    /** Returns what the dead letters say of the record with this {@link DeadLetter#fingerprint}. */
    public Optional<Rejection> rejection(String fingerprint) {
        return Optional.ofNullable(rejections.get(fingerprint));
    }

    public boolean isEmpty() {
        return rejections.isEmpty();
    }

    /**
     * Fails if the DLQ was too large to keep in memory, because a record without a known dead letter might then have
     * one.
     */
    public void requireWhole() {
        if (!whole) {
            throw othersLimit.exceeded();
        }
    }

    /** Returns the offset at which each partition of the DLQ ended when it was read. */
    public Map<String, Long> ends() {
        return ends;
    }

    /** Returns how many records of the DLQ lack the headers that name their original topic, partition and offset. */
    public long withoutHeaders() {
        return withoutHeaders;
    }
}
