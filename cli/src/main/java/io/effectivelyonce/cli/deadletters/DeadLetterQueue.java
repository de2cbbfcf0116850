package io.effectivelyonce.cli.deadletters;

import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.sink.Event;
import io.effectivelyonce.cli.sink.Sink;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** The dead letters of a connector. A record that has failed several times counts once, with its last reason. */
public final class DeadLetterQueue {
    /** A dead letter that has had no effect since, and was not dismissed. */
    public record Open(DeadLetter letter, Event event) {}

    private static final int MOST = 100_000;

    private final Sink sink;
    private final Map<String, DeadLetter> letters = new LinkedHashMap<>();
    private long withoutHeaders;

    /** Reads the queue, if there is one, and keeps the dead letters whose original record is wanted. */
    public DeadLetterQueue(Sink sink, Instant since, Predicate<ConsumerRecord<byte[], byte[]>> wanted) {
        this.sink = sink;
        sink.reader()
                .read(
                        sink.reader().ranges(topic(sink).stream().toList(), since),
                        batch -> batch.forEach(queued -> add(queued, wanted)));
    }

    public static Optional<String> topic(Sink sink) {
        return Optional.of(sink.option("errors.deadletterqueue.topic.name")).filter(name -> !name.isEmpty());
    }

    private void add(ConsumerRecord<byte[], byte[]> queued, Predicate<ConsumerRecord<byte[], byte[]>> wanted) {
        Optional<DeadLetter> read = DeadLetter.of(queued);
        withoutHeaders += read.isEmpty() ? 1 : 0;
        read.filter(letter -> letter.connector().equals(sink.name()) && wanted.test(letter.original()))
                .ifPresent(letter -> letters.put(DeadLetter.identity(letter.original()), letter));
        if (letters.size() > MOST) {
            throw new CommandException(sink.name() + " has more than " + MOST + " dead letters; begin at a later time");
        }
    }

    public Optional<DeadLetter> of(ConsumerRecord<byte[], byte[]> original) {
        return Optional.ofNullable(letters.get(DeadLetter.identity(original)));
    }

    public List<ConsumerRecord<byte[], byte[]>> originals() {
        return letters.values().stream().map(DeadLetter::original).toList();
    }

    /** How many records of the queue don't say where they come from. */
    public long withoutHeaders() {
        return withoutHeaders;
    }

    /** In the order of their offsets. */
    public List<Open> open(Resolutions resolutions) {
        List<ConsumerRecord<byte[], byte[]>> unresolved = originals().stream()
                .filter(original -> resolutions
                        .of(original)
                        .filter(done -> done == Resolution.REDRIVEN || done == Resolution.DISMISSED)
                        .isEmpty())
                .sorted(Comparator.comparingLong(ConsumerRecord::offset))
                .toList();
        return unresolved.isEmpty()
                ? List.of()
                : sink.events().lookUp(unresolved).stream()
                        .filter(event -> !event.finding().isDone())
                        .map(event -> new Open(of(event.raw()).orElseThrow(), event))
                        .toList();
    }
}
