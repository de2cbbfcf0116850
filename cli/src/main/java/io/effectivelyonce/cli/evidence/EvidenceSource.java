package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.sink.DeliveryKind;
import io.effectivelyonce.cli.sink.InspectedRecord;
import io.effectivelyonce.sink.inspect.Evidence;
import io.effectivelyonce.sink.inspect.HeldKey;
import io.effectivelyonce.sink.inspect.RowVersion;
import io.effectivelyonce.sink.inspect.WriteSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * The queries that {@link SinkEvidence} runs against a sink's topics, target and connector. Tests implement this
 * interface with a simulated sink.
 */
interface EvidenceSource {

    /** Returns what the target shows of each record, in the order of the records. */
    List<InspectedRecord> lookUp(List<ConsumerRecord<byte[], byte[]>> records);

    /** Returns what the sink's table of claims or deliveries has for an event ID. */
    Optional<Evidence> stored(String id);

    /**
     * Returns the consumer name under which the sink records events, or empty if the sink has no table of claims or
     * deliveries.
     */
    Optional<String> consumerName();

    Optional<WriteSet> writeSet(ConsumerRecord<byte[], byte[]> record);

    /** Returns names of which two records share one if they have the same key. */
    Set<Object> keyNames(ConsumerRecord<byte[], byte[]> record);

    /** Returns the held records, which are read only once. */
    Holds holds();

    /** Returns the key that the record would hold, if it has one. */
    Optional<HeldKey> heldKey(ConsumerRecord<byte[], byte[]> record);

    /** Returns whether the order of a record with a key counts only within that key. */
    boolean preservesKeyOrder();

    /** Returns a topic that the connector doesn't read, but that has been read under its consumer name. */
    Optional<String> otherTopicOfConsumer();

    /** Returns what the version of its row shows about each of these valid records. */
    List<RowVersion> rowVersions(List<ConsumerRecord<byte[], byte[]>> records);

    /** Returns the error with which a task has failed at this record, if a task has. */
    Optional<String> failure(InspectedRecord record);

    /** Returns whether the connector has {@code errors.tolerance=all}. */
    boolean toleratesErrors();

    /** Returns whether the connector's tasks send a request again that their delivery table shows as rejected. */
    boolean resendsRejected();

    ConfigHistory configHistory();

    boolean hasOffsetsAsVersions();

    /** Returns the offsets that each partition of the sink's topics, and of these further ones, has now. */
    List<OffsetRange> ranges(List<String> furtherTopics);

    /**
     * Reads the ranges in batches, and stops reading a range when the predicate returns false for one of its batches.
     */
    void readWhile(List<OffsetRange> ranges, Predicate<List<ConsumerRecord<byte[], byte[]>>> wantsMore);

    default void read(List<OffsetRange> ranges, Consumer<List<ConsumerRecord<byte[], byte[]>>> action) {
        readWhile(ranges, batch -> {
            action.accept(batch);
            return true;
        });
    }

    /** Returns what the sink sends if it has a delivery table. */
    DeliveryKind deliveryKind();

    /** Tells the operator how many offsets an activity has read. */
    void progress(String activity, long done, long total);
}
