package io.effectivelyonce.source;

import io.effectivelyonce.core.TimedWait;
import io.effectivelyonce.core.memory.SizeEstimator;
import io.effectivelyonce.source.table.Column;
import io.effectivelyonce.source.table.ReadRows;
import io.effectivelyonce.source.table.Row;
import java.time.Duration;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.connect.source.SourceRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The rows of one poll, and which of them Kafka has confirmed. Thread-safe, because the producer's thread may confirm
 * rows.
 *
 * <p>A row's <em>position</em> is its index in the batch. For each row, Connect applies the transforms, hands the
 * record to the producer ({@link #sending}) unless a transform has dropped it, and finally confirms it as sent or
 * dropped ({@link #confirm}).
 */
final class Batch {
    /** The memory of the objects that the task has for each row, such as its digest, its record and its offset. */
    private static final long ROW_BYTES = 640;

    private static final Logger LOG = LoggerFactory.getLogger(Batch.class);

    private final String id = UUID.randomUUID().toString();
    private final List<? extends Column> key;
    private final List<Row> rows;
    private final ReadRows read;
    /** The positions of the rows that Connect has confirmed, whether it has sent or dropped their records. */
    private final BitSet confirmed = new BitSet();
    /** The positions of the rows whose records Connect hasn't sent, as when a transform has filtered them out. */
    private final BitSet dropped = new BitSet();
    /** The topic that the transforms gave each row's record, for messages; null while it is unknown. */
    private final String[] topics;

    private final long readAt = System.nanoTime();
    private final Map<Integer, RecordMetadata> kafkaOffsets = new ConcurrentHashMap<>();
    private boolean logged;
    /** The position after the last row whose record Connect has handed to the producer. */
    private int handedToProducer;

    /** Caches {@link #dropped} in the form that an offset stores. Null when that set has changed. */
    private String droppedText;

    /** Set if Kafka has given a record no offset, so that nobody knows whether it has the record. */
    private volatile boolean unacknowledged;

    Batch(List<? extends Column> key, List<String> digestColumns, List<Row> rows) {
        this.key = key;
        this.rows = rows;
        this.read = new ReadRows(digestColumns, rows.stream().map(Row::id).toList());
        this.topics = new String[rows.size()];
    }

    String id() {
        return id;
    }

    int size() {
        return rows.size();
    }

    /** The columns of the primary key when the rows were read. */
    List<? extends Column> key() {
        return key;
    }

    ReadRows rows() {
        return read;
    }

    long bytes() {
        return rows.stream().mapToLong(Row::bytes).sum();
    }

    /** Returns the memory that the rows and their records take. */
    long memory(SizeEstimator sizes) {
        sizes.reset();
        for (Row row : rows) {
            row.key().forEach(part -> sizes.add(null, part));
            sizes.add(null, row.values().orElseThrow());
        }
        return sizes.heap() + ROW_BYTES * size();
    }

    void unacknowledged() {
        unacknowledged = true;
    }

    boolean isUnacknowledged() {
        return unacknowledged;
    }

    List<SourceRecord> records(ChangeEvents events) {
        return IntStream.range(0, size())
                .mapToObj(i -> events.of(rows.get(i).values().orElseThrow(), this, i))
                .toList();
    }

    /**
     * Returns the offset of a record that Connect is about to send. Connect sends in order, so it has dropped the
     * earlier records that it has skipped.
     */
    synchronized BatchOffset sending(int index) {
        if (index > handedToProducer) {
            dropped.set(handedToProducer, index);
            droppedText = null;
        }
        if (droppedText == null) {
            droppedText = BatchOffset.encode(dropped);
        }
        handedToProducer = Math.max(handedToProducer, index + 1);
        return new BatchOffset(id, index + 1, droppedText);
    }

    synchronized void routed(int index, String topic) {
        topics[index] = topic;
    }

    /** @param sent true if Kafka has the row's record, false if Connect has dropped it */
    synchronized void confirm(int index, boolean sent) {
        confirmed.set(index);
        // A row is either dropped or sent, so the bit is wrong if the two are equal.
        if (dropped.get(index) == sent) {
            dropped.flip(index);
            droppedText = null;
        }
        if (isConfirmed()) {
            notifyAll();
        }
    }

    /** The rows whose records are in Kafka, up to the first unconfirmed one. */
    synchronized ReadRows sent() {
        int end = firstUnconfirmed();
        return read.only(i -> i < end && !dropped.get(i));
    }

    /** Whether Connect has given the producer a record, and not dropped all. */
    synchronized boolean hasSentAny() {
        return handedToProducer > 0;
    }

    synchronized void confirmAll() {
        confirmed.set(0, size());
    }

    /** Remembers where Kafka has put a row's record, if the log will need that. */
    void published(int index, RecordMetadata metadata) {
        if (LOG.isTraceEnabled()) {
            kafkaOffsets.put(index, metadata);
        }
    }

    /** The task's thread calls this method, because the producer's thread lacks the connector's log context. */
    private void logConfirmed() {
        if (logged || rows.isEmpty() || !LOG.isDebugEnabled()) {
            return;
        }
        logged = true;
        int published = handedToProducer - dropped.get(0, handedToProducer).cardinality();
        LOG.debug(
                "Connect confirmed {} in {} ms: {} published, {} dropped",
                this,
                Duration.ofNanos(System.nanoTime() - readAt).toMillis(),
                published,
                size() - published);
        for (int i = 0; LOG.isTraceEnabled() && i < size(); i++) {
            String position = kafkaOffsets.containsKey(i) ? " as " + kafkaOffsets.get(i) : "";
            LOG.trace(
                    "Row {}: {}",
                    rows.get(i).printedKey(),
                    i >= handedToProducer || dropped.get(i) ? "dropped" : "published" + position);
        }
    }

    /**
     * Identifies the batch by its ID, which is its source offset, and by the primary keys of its first and last rows.
     */
    @Override
    public String toString() {
        return rows.isEmpty()
                ? "no rows"
                : "batch " + id + " (" + size() + " rows, " + bytes() + " bytes, keys "
                        + rows.get(0).printedKey() + ".." + rows.get(size() - 1).printedKey() + ")";
    }

    /** The position of the first unconfirmed row; the batch's size if all rows are confirmed. */
    private synchronized int firstUnconfirmed() {
        return confirmed.nextClearBit(0);
    }

    synchronized boolean isPartlyConfirmed() {
        return !confirmed.isEmpty() && !isConfirmed();
    }

    boolean isConfirmed() {
        return firstUnconfirmed() == size();
    }

    synchronized boolean awaitConfirmed(Duration atMost) throws InterruptedException {
        boolean all = TimedWait.until(this, this::isConfirmed, atMost);
        if (all) {
            logConfirmed();
        }
        return all;
    }

    /**
     * Describes the rows that may hold up the others, since the producer's errors identify none. Empty if all are
     * confirmed. All their known topics are listed, oldest first, because in a transaction a later record holds up the
     * earlier ones.
     */
    synchronized Optional<String> describeUnconfirmed() {
        List<String> waiting = unconfirmedTopics();
        List<Row> rest = rows.subList(firstUnconfirmed(), size());
        return rest.stream()
                .max(Comparator.comparingLong(Row::bytes))
                .map(largest -> rest.size() + " rows" + (waiting.isEmpty() ? "" : " for the topics " + waiting)
                        + ": the first has key "
                        + rest.get(0).printedKey() + ", and the largest has key " + largest.printedKey() + " and "
                        + largest.bytes()
                        + " bytes");
    }

    synchronized List<String> unconfirmedTopics() {
        return IntStream.range(0, size())
                .filter(i -> !confirmed.get(i) && topics[i] != null)
                .mapToObj(i -> topics[i])
                .distinct()
                .toList();
    }
}
