package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.sink.InspectedRecord;
import io.effectivelyonce.sink.event.EventContent;
import io.effectivelyonce.sink.event.VersionedWrite;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * Two hashes of a record's contents.
 *
 * <p>Records that differ only in metadata, such as positions and times from {@code add.fields} or {@code InsertField},
 * count as equal.
 *
 * @param produced the hash of the bytes in Kafka
 * @param converted the hash of the data that the sink writes
 */
public record WrittenContents(EventContent produced, long converted) {
    public static WrittenContents of(ConsumerRecord<byte[], byte[]> raw, VersionedWrite write) {
        return new WrittenContents(
                InspectedRecord.writtenContent(raw), write.contents().getAsLong());
    }

    /** One equal hash is enough: a producer may format a value in two ways, and a transform may add the offset. */
    public boolean matches(WrittenContents other) {
        return produced.equals(other.produced) || converted == other.converted;
    }
}
