package io.effectivelyonce.outbox.partition;

import io.effectivelyonce.core.data.ConnectValues;
import io.effectivelyonce.outbox.row.EventIdReader;
import io.effectivelyonce.outbox.row.OutboxRow;
import io.effectivelyonce.outbox.row.TypeDescription;
import java.nio.charset.StandardCharsets;

/**
 * The partition that Kafka's default partitioner would choose if the column were the record's key, so that events with
 * different keys can keep their order by that column.
 *
 * @param column the column to hash: bytes as they are, any other value as its text in UTF-8
 * @param count the number of partitions of the topics, which a transform can't find out
 */
public record HashPartitioner(String column, int count) implements EventPartitioner {
    @Override
    public Integer of(OutboxRow row) {
        return Murmur2.partition(bytes(row), count);
    }

    private byte[] bytes(OutboxRow row) {
        Object stored = row.stored(column);
        if (stored == null) {
            throw row.invalid(column, "a value that determines the partition", TypeDescription.NULL);
        }
        if (ConnectValues.isBytes(stored)) {
            return ConnectValues.bytes(stored);
        }
        return EventIdReader.textOf(stored)
                .orElseThrow(
                        () -> row.invalid(column, "text, a number or bytes", TypeDescription.type(row.schema(column))))
                .getBytes(StandardCharsets.UTF_8);
    }
}
