package io.effectivelyonce.outbox;

import io.effectivelyonce.outbox.cache.BoundedCache;
import io.effectivelyonce.outbox.config.OutboxOptions;
import io.effectivelyonce.outbox.row.OutboxRow;
import io.effectivelyonce.outbox.row.RowReference;
import io.effectivelyonce.outbox.row.ValueSize;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.header.Header;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects rows whose events the producer may be unable to send. The producer fails the task if an event is too large,
 * and waits forever for a partition that the topic doesn't have. In neither case does it identify the row.
 */
final class ProducerLimits {
    private static final String LARGE_EVENT =
            "The event of the outbox row with event ID {} in table {} has about {} bytes. An event"
                    + " that exceeds max.request.size of the producer or max.message.bytes of the topic fails"
                    + " the task; " + OutboxOptions.MAX_BYTES + " would make the row invalid instead";
    private static final String HIGHER_PARTITION =
            "First event for partition {} of topic {}, from the outbox row with event ID {} in table"
                    + " {}. If the topic has fewer partitions, the producer waits and blocks all later events: set "
                    + OutboxOptions.PARTITION_COUNT + " to their number";

    /** Three quarters of the producer's default limit, because the converter adds quotation marks and schemas. */
    static final long LARGE = 768 * 1024;

    /** A size that every practical limit of a producer or topic allows. */
    private static final long SMALL = 4 * 1024;

    private final long maxBytes;
    private final Logger log;
    private final BoundedCache<String, AtomicInteger> highestPartitions = BoundedCache.withStringKeys();

    /** @param maxBytes the maximum size of an event, or {@link OutboxOptions#UNLIMITED} */
    ProducerLimits(long maxBytes) {
        this(maxBytes, LoggerFactory.getLogger(ProducerLimits.class));
    }

    ProducerLimits(long maxBytes, Logger log) {
        this.maxBytes = maxBytes;
        this.log = log;
    }

    boolean isUnlimited() {
        return maxBytes == OutboxOptions.UNLIMITED;
    }

    /** Whether a key or value that is not part of an event may be sent. */
    boolean allows(Object value) {
        return maxBytes == OutboxOptions.UNLIMITED || ValueSize.of(value) <= maxBytes;
    }

    /**
     * How many bytes can safely be added to a record of this size. The transform can't see the limits of the producer
     * and the topic, and leaves half of its own limit to the converter.
     */
    long roomBeside(long size) {
        return Math.max(0, (maxBytes == OutboxOptions.UNLIMITED ? SMALL : maxBytes / 2) - size);
    }

    <R extends ConnectRecord<R>> R checked(OutboxRow row, R event) {
        checkSize(row, event);
        if (event.kafkaPartition() != null) {
            logHigherPartition(row, event);
        }
        return event;
    }

    private void checkSize(OutboxRow row, ConnectRecord<?> event) {
        long allowed = maxBytes == OutboxOptions.UNLIMITED ? LARGE : maxBytes;
        if (isCertainlySmall(row, event.value(), allowed)) {
            return;
        }
        long size = ValueSize.of(event.key()) + ValueSize.of(event.value());
        for (Header header : event.headers()) {
            size += ValueSize.of(header.value());
        }
        if (size <= allowed) {
            return;
        }
        if (maxBytes != OutboxOptions.UNLIMITED) {
            throw row.invalid(
                    row.names().payload(),
                    "small enough for an event of " + maxBytes + " bytes (" + OutboxOptions.MAX_BYTES + ")",
                    "an event of " + size + " bytes");
        }
        RowReference reference = row.reference();
        log.warn(LARGE_EVENT, reference.printedId(), reference.table(), size);
    }

    /**
     * Whether the event needn't be measured. A small row alone doesn't show that: an expanded payload can outgrow its
     * row, because each object in an array gets the field names of all the others.
     */
    private boolean isCertainlySmall(OutboxRow row, Object value, long allowed) {
        return isShortText(value) || (row.sizeAtMost() <= allowed && ValueSize.ofFieldNames(value) <= allowed);
    }

    /**
     * A quick check that most events pass. Without a limit only the size of the payload matters, not that of the
     * headers.
     */
    private boolean isShortText(Object value) {
        return maxBytes == OutboxOptions.UNLIMITED
                && value instanceof String text
                && ValueSize.MAX_PER_CHAR * text.length() <= LARGE;
    }

    /** Logs each new highest partition, so that the last such line identifies the row for which the producer waits. */
    private void logHigherPartition(OutboxRow row, ConnectRecord<?> event) {
        int partition = event.kafkaPartition();
        AtomicInteger highest = highestPartitions.get(event.topic(), topic -> new AtomicInteger(-1));
        if (partition > highest.get()) {
            highest.set(partition);
            RowReference reference = row.reference();
            log.info(HIGHER_PARTITION, partition, event.topic(), reference.printedId(), reference.table());
        }
    }
}
