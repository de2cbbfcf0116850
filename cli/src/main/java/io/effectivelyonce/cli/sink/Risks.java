package io.effectivelyonce.cli.sink;

import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.Place;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.sink.inspect.Finding;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/** What can go wrong if events are written now, outside the order of their topic. */
public final class Risks {
    private record Key(TopicPartition partition, ByteBuffer bytes) {
        static Key of(ConsumerRecord<byte[], byte[]> record) {
            return new Key(
                    Place.of(record).partition(),
                    ByteBuffer.wrap(Objects.requireNonNullElse(record.key(), new byte[0])));
        }
    }

    private final List<Event> events;
    private final Map<Key, Long> lastOffsets = new HashMap<>();

    /** Reads what follows those events that nothing keeps from overwriting later ones. */
    public Risks(Sink sink, List<Event> events) {
        this.events = events;
        Map<TopicPartition, Long> first = new HashMap<>();
        for (Event event : events) {
            if (event.finding() == Finding.OVERWRITES) {
                first.merge(event.place().partition(), event.raw().offset(), Math::min);
                lastOffsets.put(Key.of(event.raw()), -1L);
            }
        }
        List<OffsetRange> following =
                sink
                        .reader()
                        .ranges(first.keySet().stream()
                                .map(TopicPartition::topic)
                                .distinct()
                                .toList())
                        .stream()
                        .map(range -> range.notBefore(first.getOrDefault(range.partition(), range.until())))
                        .toList();
        sink.reader()
                .read(
                        following,
                        batch -> batch.forEach(record -> lastOffsets.replace(Key.of(record), record.offset())));
    }

    public Optional<String> of(Event event) {
        String reason = event.evidence().reason();
        return switch (event.finding()) {
            case IN_DOUBT -> Optional.of("the service may have carried it out; see 'unknown list'");
            case UNPROTECTED, TOO_OLD, STOPS_TASK -> Optional.of("it may have had its effect: " + reason);
            case OVERWRITES ->
                lastOffsets.get(Key.of(event.raw())) == event.raw().offset()
                        ? Optional.empty()
                        : Optional.of("it may undo a later event of its key: " + reason);
            default -> Optional.empty();
        };
    }

    public void refuseUnless(boolean forced) {
        if (!forced && events.stream().anyMatch(event -> of(event).isPresent())) {
            throw CommandException.refused(
                    "nothing was changed; leave out the events that have a risk, or accept it with --force");
        }
    }
}
