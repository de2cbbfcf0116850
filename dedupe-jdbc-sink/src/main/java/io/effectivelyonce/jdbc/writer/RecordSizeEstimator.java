package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.jdbc.statement.StatementRun;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.header.Header;
import org.apache.kafka.connect.sink.SinkRecord;

/** Estimates the memory that a record occupies while it waits to be written. */
final class RecordSizeEstimator {
    private static final int RECORD = 400;
    private static final long VALUE = 32;
    private static final long RUN = 96;

    private RecordSizeEstimator() {}

    /**
     * Returns the size in bytes of a record and its converted event.
     *
     * @param runs the statements to execute; their arguments are the record's own values, so only another reference to each is counted
     */
    static int of(SinkRecord record, List<StatementRun> runs) {
        long bytes = RECORD + of(record.key()) + of(record.value());
        for (StatementRun run : runs) {
            bytes += RUN
                    + VALUE * (run.arguments().size() + run.sortKey().parts().size());
        }
        for (Header header : record.headers()) {
            bytes += VALUE + of(header.value());
        }
        return (int) Math.min(bytes, Integer.MAX_VALUE);
    }

    private static long of(Object value) {
        if (value instanceof String text) {
            return VALUE + 2L * text.length();
        }
        if (value instanceof Number || value instanceof Boolean) {
            return VALUE;
        }
        if (value instanceof byte[] bytes) {
            return VALUE + bytes.length;
        }
        if (value instanceof ByteBuffer bytes) {
            return VALUE + bytes.remaining();
        }
        if (value instanceof Struct struct) {
            long sum = VALUE;
            for (Field field : struct.schema().fields()) {
                sum += of(struct.get(field));
            }
            return sum;
        }
        if (value instanceof Map<?, ?> map) {
            long sum = VALUE;
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                sum += of(entry.getKey()) + of(entry.getValue());
            }
            return sum;
        }
        if (value instanceof Collection<?> items) {
            long sum = VALUE;
            for (Object item : items) {
                sum += of(item);
            }
            return sum;
        }
        return VALUE;
    }
}
