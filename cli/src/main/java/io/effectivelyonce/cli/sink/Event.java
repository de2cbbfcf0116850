package io.effectivelyonce.cli.sink;

import io.effectivelyonce.cli.kafka.Place;
import io.effectivelyonce.cli.output.Row;
import io.effectivelyonce.cli.output.Texts;
import io.effectivelyonce.sink.inspect.Evidence;
import io.effectivelyonce.sink.inspect.Finding;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** A record of a topic, with its id and what one sink knows of it. */
public record Event(ConsumerRecord<byte[], byte[]> raw, Optional<String> id, Evidence evidence) {
    public Place place() {
        return Place.of(raw);
    }

    public Finding finding() {
        return evidence.finding();
    }

    /** The beginning of a row about the event. */
    public Row row() {
        return new Row().cell("record", place()).cell("id", id);
    }

    public Row addValuesTo(Row row) {
        return row.below("key", Texts.of(raw.key())).below("value", Texts.of(raw.value()));
    }
}
