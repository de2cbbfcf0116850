package io.effectivelyonce.sink.redrive;

import io.effectivelyonce.sink.RecordConverter;
import io.effectivelyonce.sink.RecordException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.connect.header.Header;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Converts records of a dead letter queue under their original topic, partition and offset. IDs, versions and names
 * that are derived from these coordinates are then the same as in the first delivery, so a second delivery has no
 * duplicate side effect.
 */
public final class DeadLetterConverter<E> implements RecordConverter<E> {
    private static final String PREFIX = "__connect.errors.";

    private final RecordConverter<E> converter;
    private final Optional<String> transformUsingTimestamp;

    public DeadLetterConverter(Map<String, String> props, RecordConverter<E> converter) {
        this.converter = converter;
        this.transformUsingTimestamp = RestampedRecord.transformUsingTimestamp(props);
    }

    @Override
    public Conversion<E> convert(SinkRecord record) {
        SinkRecord original = original(record);
        transformUsingTimestamp.ifPresent(option -> RestampedRecord.refuseIfRestamped(original, option));
        try {
            return converter.convert(original);
        } catch (RecordException e) {
            throw original instanceof RestampedRecord ? RestampedRecord.mentionTimestampIn(e) : e;
        }
    }

    /** Returns whether a record is a dead letter whose timestamp may have been assigned by a DLQ. */
    public static boolean isRestamped(SinkRecord record) {
        boolean byLastQueue =
                record instanceof RestampedRecord || record.timestampType() == TimestampType.LOG_APPEND_TIME;
        return (byLastQueue && record.headers().lastWithName(PREFIX + "topic") != null)
                || RestampedRecord.mayBeFromEarlierQueue(texts(record, "stage"), texts(record, "exception.message"));
    }

    private static List<String> texts(SinkRecord record, String name) {
        List<String> texts = new ArrayList<>();
        record.headers()
                .allWithName(PREFIX + name)
                .forEachRemaining(header -> texts.add(String.valueOf(header.value())));
        return texts;
    }

    /**
     * Returns a copy of a dead letter with the topic, partition and offset at which the record first failed. The copy
     * is a {@link RestampedRecord} if its timestamp may have been assigned by a DLQ.
     */
    public static SinkRecord original(SinkRecord record) {
        String source = text(record, "topic");
        int partition = (int) number(record, "partition", Integer.MAX_VALUE);
        long offset = number(record, "offset", Long.MAX_VALUE);
        // if a transform has changed the topic, its name is kept, as it is for the original record
        boolean renamed = !record.topic().equals(record.originalTopic());
        SinkRecord original = new SinkRecord(
                renamed ? record.topic() : source,
                partition,
                record.keySchema(),
                record.key(),
                record.valueSchema(),
                record.value(),
                offset,
                record.timestamp(),
                record.timestampType(),
                record.headers(),
                source,
                partition,
                offset);
        return isRestamped(record) ? new RestampedRecord(original) : original;
    }

    /**
     * Accepts any type, because a header converter may have turned a topic name that consists of digits into a number.
     */
    private static String text(SinkRecord record, String name) {
        // Connect adds its headers at each failure, and only the first headers name the original topic
        Iterator<Header> headers = record.headers().allWithName(PREFIX + name);
        Header header = headers.hasNext() ? headers.next() : null;
        if (header == null || header.value() == null) {
            throw new RecordException(
                    "the record has no header " + PREFIX + name + ", so its original topic, partition and offset are"
                            + " unknown; Connect adds this header if errors.deadletterqueue.context.headers.enable is"
                            + " true. Remove redrive.dead.letters if IDs and names don't depend on topic, partition"
                            + " or offset");
        }
        return header.value().toString();
    }

    private static long number(SinkRecord record, String name, long max) {
        String text = text(record, name);
        try {
            long number = Long.parseLong(text);
            if (number >= 0 && number <= max) {
                return number;
            }
        } catch (NumberFormatException e) {
            // reported below
        }
        throw new RecordException("the header " + PREFIX + name + " is not a valid partition or offset");
    }
}
