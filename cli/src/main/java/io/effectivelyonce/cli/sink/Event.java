package io.effectivelyonce.cli.sink;

import io.effectivelyonce.cli.kafka.Place;
import io.effectivelyonce.cli.output.Row;
import io.effectivelyonce.cli.output.Texts;
import io.effectivelyonce.sink.inspect.Evidence;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * A record of a topic, with its id and what one sink's target shows of it.
 *
 * @param unreadable why a converter or a transform fails, whatever the target shows
 */
public record Event(
        ConsumerRecord<byte[], byte[]> raw, Optional<String> id, Evidence evidence, Optional<String> unreadable) {

    public Place place() {
        return Place.of(raw);
    }

    /** The beginning of a row about the event. */
    public Row row() {
        return new Row().cell("record", place()).cell("id", id);
    }

    public Row addValuesTo(Row row) {
        return row.below("key", Texts.of(raw.key())).below("value", Texts.of(raw.value()));
    }
}
