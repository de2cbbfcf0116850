package io.effectivelyonce.source;

import java.util.Map;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.source.SourceRecord;

/** The source record for a row, which reports to its batch what Connect does with it. */
final class BatchRecord extends TrackedRecord {
    private final Batch batch;
    private final int index;

    BatchRecord(Batch batch, int index, String topic, Struct change) {
        super(
                new SourceRecord(
                        BatchOffset.PARTITION,
                        new BatchOffset(batch.id(), index + 1, "").toMap(),
                        topic,
                        change.schema(),
                        change),
                routed -> batch.routed(index, routed));
        this.batch = batch;
        this.index = index;
    }

    /**
     * Connect asks for the offsets in the order of the batch, and only for records that it sends. With exactly-once
     * support that is the only sign of a dropped record before the offset of a later one is committed.
     */
    @Override
    public Map<String, ?> sourceOffset() {
        return batch.sending(index).toMap();
    }

    /** @param metadata null if the record was dropped */
    void confirm(RecordMetadata metadata) {
        if (metadata != null && !metadata.hasOffset()) {
            batch.unacknowledged();
        } else {
            if (metadata != null) {
                batch.published(index, metadata);
            }
            batch.confirm(index, metadata != null);
        }
    }
}
