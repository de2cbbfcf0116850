package io.effectivelyonce.cli.sink;

import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.Texts;
import io.effectivelyonce.sink.event.EventContent;
import io.effectivelyonce.sink.inspect.Evidence;
import io.effectivelyonce.sink.inspect.Finding;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * A record of a topic, with its event ID and what one sink's target shows of it.
 *
 * @param unreadable the error of the converter or transform that fails on the record, whatever the target shows
 * @param content the hashes of what the sink receives after conversion
 * @param filtered whether the current configuration excludes the record, even if its event ID has a claim
 */
public record InspectedRecord(
        ConsumerRecord<byte[], byte[]> raw,
        Optional<String> id,
        Evidence evidence,
        Optional<String> unreadable,
        EventContent content,
        boolean filtered) {

    public RecordPosition position() {
        return RecordPosition.of(raw);
    }

    /** Returns the hashes of the value and the event type as the producer has written them. */
    public static EventContent writtenContent(ConsumerRecord<byte[], byte[]> raw) {
        return EventContent.of(
                raw.value(), Texts.header(raw, EventContent.TYPE_HEADER).orElse(null));
    }

    /** Returns whether the target has the record's ID or version, or a newer version. */
    public boolean isKnownToTarget() {
        return evidence.finding().isDone();
    }

    /** Returns whether the record is a delete whose document is gone, so that the target has no trace of it. */
    public boolean isAppliedDelete() {
        return evidence.finding() == Finding.DELETED;
    }

    /** Returns whether the target shows nothing of the record because a filter or a transform drops it. */
    public boolean isDropped() {
        return evidence.finding() == Finding.FILTERED;
    }

    /** Returns a copy without the record's value and headers, which needs little memory. */
    public InspectedRecord withoutValue() {
        return new InspectedRecord(
                position().record(raw.timestamp(), raw.key(), null, List.of()),
                id,
                evidence,
                unreadable,
                content,
                filtered);
    }
}
