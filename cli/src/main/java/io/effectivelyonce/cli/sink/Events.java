package io.effectivelyonce.cli.sink;

import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.inspect.Evidence;
import io.effectivelyonce.sink.inspect.Finding;
import io.effectivelyonce.sink.inspect.SinkInspector;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;

/** Reads records of Kafka as one connector does, and asks its sink about them. */
public final class Events {
    private static final int BATCH = 2_000;

    private final RecordDecoder decoder;
    private final SinkInspector<?> inspector;

    Events(RecordDecoder decoder, SinkInspector<?> inspector) {
        this.decoder = decoder;
        this.inspector = inspector;
    }

    /**
     * The record that the task would get; empty if a transform drops it.
     *
     * @throws RecordException if a converter or a transform fails
     */
    public Optional<SinkRecord> decode(ConsumerRecord<byte[], byte[]> raw) {
        return decoder.decode(raw);
    }

    /** As much of the record as can be read. It identifies the event, and must not be written. */
    public Optional<SinkRecord> readablePart(ConsumerRecord<byte[], byte[]> raw) {
        try {
            return decoder.decode(raw);
        } catch (RecordException e) {
            return decoder.withoutValue(raw);
        }
    }

    /** The value is converted only if the id needs it. */
    public Optional<String> id(ConsumerRecord<byte[], byte[]> raw) {
        return inspector.readsIds()
                ? decoder.withoutValue(raw)
                        .flatMap(inspector::eventId)
                        .or(() -> readablePart(raw).flatMap(inspector::eventId))
                : Optional.empty();
    }

    /** The converted key as text. Of a structure, these are its values with commas between them. */
    public Optional<String> key(ConsumerRecord<byte[], byte[]> raw) {
        try {
            return Optional.ofNullable(decoder.key(raw).value())
                    .map(key -> parts(key).map(String::valueOf).collect(Collectors.joining(",")));
        } catch (RecordException e) {
            return Optional.empty();
        }
    }

    private static Stream<?> parts(Object key) {
        if (key instanceof Struct struct) {
            return struct.schema().fields().stream().map(struct::get);
        }
        return key instanceof Map<?, ?> map ? map.values().stream() : Stream.of(key);
    }

    /** An event for each record, in their order. */
    public List<Event> lookUp(List<ConsumerRecord<byte[], byte[]>> records) {
        List<Event> events = new ArrayList<>();
        for (int from = 0; from < records.size(); from += BATCH) {
            List<ConsumerRecord<byte[], byte[]>> batch = records.subList(from, Math.min(records.size(), from + BATCH));
            List<SinkRecord> decoded = new ArrayList<>();
            List<Optional<Evidence>> early =
                    batch.stream().map(raw -> decodeInto(decoded, raw)).toList();
            Iterator<Evidence> found = inspector.lookUp(decoded).iterator();
            for (int i = 0; i < batch.size(); i++) {
                events.add(
                        new Event(batch.get(i), id(batch.get(i)), early.get(i).orElseGet(found::next)));
            }
        }
        return events;
    }

    /** What the sink's table has for an id. */
    public Optional<Evidence> stored(String id) {
        return inspector
                .table()
                .flatMap(table -> table.find(List.of(id)).values().stream().findAny());
    }

    /** Adds the record to the list, or returns why it never reaches the sink. */
    private Optional<Evidence> decodeInto(List<SinkRecord> decoded, ConsumerRecord<byte[], byte[]> raw) {
        try {
            Optional<SinkRecord> record = decoder.decode(raw);
            record.ifPresent(decoded::add);
            return record.isPresent()
                    ? Optional.empty()
                    : Optional.of(new Evidence(Finding.FILTERED, "a transform drops it"));
        } catch (RecordException e) {
            return id(raw).flatMap(this::stored).or(() -> Optional.of(new Evidence(Finding.INVALID, e.getMessage())));
        }
    }
}
