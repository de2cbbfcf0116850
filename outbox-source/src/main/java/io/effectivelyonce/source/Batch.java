package io.effectivelyonce.source;

import io.effectivelyonce.core.TimedWait;
import io.effectivelyonce.source.table.Row;
import java.time.Duration;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.kafka.connect.source.SourceRecord;

/** The rows of one poll, and which of them Kafka has confirmed. Thread-safe, because the producer's thread may confirm. */
final class Batch {
    private final String id = UUID.randomUUID().toString();
    private final List<Row> rows;
    private final BitSet confirmed = new BitSet();
    private final BitSet dropped = new BitSet();

    Batch(List<Row> rows) {
        this.rows = rows;
    }

    String id() {
        return id;
    }

    int size() {
        return rows.size();
    }

    List<List<String>> keys() {
        return rows.stream().map(Row::key).toList();
    }

    List<SourceRecord> records(ChangeEvents events) {
        return IntStream.range(0, size())
                .mapToObj(i -> events.of(rows.get(i).values().orElseThrow(), new BatchOffset(id, i + 1)))
                .toList();
    }

    synchronized void confirm(BatchOffset offset, boolean sent) {
        if (offset.batch().equals(id)) {
            confirmed.set(offset.rows() - 1);
            dropped.set(offset.rows() - 1, !sent);
            if (isConfirmed()) {
                notifyAll();
            }
        }
    }

    /** The keys of the records that are in Kafka, up to the first unconfirmed one. */
    synchronized List<List<String>> sentKeys() {
        return IntStream.range(0, confirmed())
                .filter(i -> !dropped.get(i))
                .mapToObj(i -> rows.get(i).key())
                .toList();
    }

    synchronized boolean hasDropped() {
        return !dropped.isEmpty();
    }

    synchronized void confirmAll() {
        confirmed.set(0, size());
    }

    /** The number of rows before the first unconfirmed one. */
    private synchronized int confirmed() {
        return confirmed.nextClearBit(0);
    }

    boolean isConfirmed() {
        return confirmed() == size();
    }

    synchronized boolean awaitConfirmed(Duration atMost) throws InterruptedException {
        return TimedWait.until(this, this::isConfirmed, atMost);
    }

    /** Names the rows that may hold up the others, since the producer's errors name none. Empty if all are confirmed. */
    Optional<String> describeUnconfirmed() {
        List<Row> rest = rows.subList(confirmed(), size());
        return rest.stream()
                .max(Comparator.comparingLong(Row::bytes))
                .map(largest ->
                        rest.size() + " rows: the first has key " + rest.get(0).key() + ", the largest key "
                                + largest.key() + " and " + largest.bytes() + " bytes");
    }
}
