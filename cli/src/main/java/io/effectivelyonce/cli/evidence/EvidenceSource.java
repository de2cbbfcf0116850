package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.sink.InspectedRecord;
import io.effectivelyonce.sink.inspect.Evidence;
import io.effectivelyonce.sink.inspect.WriteSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** A sink's topics and its target, as far as an assessment asks them. */
interface EvidenceSource {

    /** An event for each record, in their order. */
    List<InspectedRecord> lookUp(List<ConsumerRecord<byte[], byte[]>> records);

    /** What the sink's table has for an id. */
    Optional<Evidence> stored(String id);

    Optional<WriteSet> writeSet(ConsumerRecord<byte[], byte[]> record);

    /** Whether a configuration that the connector had at the record's time, and no longer has, excludes the record. */
    default boolean wasFiltered(ConsumerRecord<byte[], byte[]> record) {
        return false;
    }

    /** Whether the connector has had today's delivery table ever since the record's time. */
    default boolean hadDeliveryTable(ConsumerRecord<byte[], byte[]> record) {
        return false;
    }

    /** All that a topic has now. */
    List<OffsetRange> ranges(String topic);

    void read(List<OffsetRange> ranges, Consumer<List<ConsumerRecord<byte[], byte[]>>> action);

    /** Tells the operator how many offsets are assessed. */
    default void progress(long done, long total) {}
}
