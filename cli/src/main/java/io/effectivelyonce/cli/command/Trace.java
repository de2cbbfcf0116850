package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.deadletters.DeadLetterQueue;
import io.effectivelyonce.cli.deadletters.Resolution;
import io.effectivelyonce.cli.deadletters.Resolutions;
import io.effectivelyonce.cli.kafka.Place;
import io.effectivelyonce.cli.output.Row;
import io.effectivelyonce.cli.sink.Event;
import io.effectivelyonce.cli.sink.EventSearch;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.sink.inspect.Evidence;
import io.effectivelyonce.sink.inspect.Finding;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/** What has become of chosen records in one sink. */
final class Trace {
    enum Fate {
        APPLIED,
        DUPLICATE,
        SUPERSEDED,
        NOT_READ_YET,
        FAILED,
        FILTERED,
        REJECTED,
        DISMISSED,
        UNKNOWN,
        NOT_APPLIED,
        CANNOT_KNOW
    }

    private record Answer(Fate fate, String why) {}

    private final Sink sink;
    private final EventSearch search;
    private final boolean values;

    Trace(Sink sink, EventSearch search, boolean values) {
        this.sink = sink;
        this.search = search;
        this.values = values;
    }

    /** A row for each record, and for the chosen events that only the dead letter queue or the sink's table still has. */
    List<Row> rows(List<ConsumerRecord<byte[], byte[]>> found) {
        // read first: whatever lies below these offsets has its claim or its dead letter by now
        ToLongFunction<TopicPartition> committed = sink.committed();
        Map<Place, ConsumerRecord<byte[], byte[]>> records = new LinkedHashMap<>();
        found.forEach(record -> records.put(Place.of(record), record));
        DeadLetterQueue queue = new DeadLetterQueue(
                sink,
                search.since(),
                original ->
                        records.containsKey(Place.of(original)) || search.chooses(original, List.of(sink.events())));
        queue.originals().forEach(original -> records.putIfAbsent(Place.of(original), original));
        List<Row> rows = new ArrayList<>();
        Set<String> otherIds = new LinkedHashSet<>(search.ids());
        Set<String> appliedIds = new HashSet<>();
        try (Resolutions resolutions = new Resolutions(sink)) {
            for (Event event : sink.events().lookUp(List.copyOf(records.values()))) {
                boolean read = event.raw().offset()
                        < committed.applyAsLong(event.place().partition());
                Answer answer = recorded(event, queue, resolutions)
                        .or(() -> read ? Optional.empty() : stopped(event))
                        .orElseGet(() -> inferred(event.evidence(), read));
                if (answer.fate() == Fate.APPLIED
                        && event.id().isPresent()
                        && !appliedIds.add(event.id().get())) {
                    answer = new Answer(Fate.DUPLICATE, "");
                }
                Row row = row(
                        Optional.of(event.place()),
                        event.id(),
                        answer,
                        event.evidence().at());
                rows.add(values ? event.addValuesTo(row) : row);
                event.id().ifPresent(otherIds::remove);
            }
        }
        otherIds.forEach(id -> sink.events()
                .stored(id)
                .ifPresent(evidence ->
                        rows.add(row(Optional.empty(), Optional.of(id), inferred(evidence, true), evidence.at()))));
        return rows;
    }

    /** The row for a sink that can't be asked. */
    Row failure(String reason) {
        return row(Optional.empty(), Optional.empty(), new Answer(Fate.CANNOT_KNOW, reason), Optional.empty());
    }

    private Row row(Optional<Place> place, Optional<String> id, Answer answer, Optional<Instant> at) {
        return new Row()
                .cell("connector", sink.name())
                .cell("record", place)
                .cell("id", id)
                .cell("outcome", answer.fate())
                .cell("at", at)
                .below("why", answer.why());
    }

    private static Optional<Answer> recorded(Event event, DeadLetterQueue queue, Resolutions resolutions) {
        if (resolutions.isDismissed(event)
                && (event.evidence().at().isPresent() || !event.finding().isDone())) {
            return Optional.of(new Answer(Fate.DISMISSED, ""));
        }
        if (event.finding().isDone() || event.finding() == Finding.IN_DOUBT) {
            return Optional.empty();
        }
        return resolutions
                .of(event.raw())
                .filter(Resolution.REDRIVEN::equals)
                .map(done -> new Answer(Fate.APPLIED, "it was re-driven"))
                .or(() -> queue.of(event.raw()).map(letter -> new Answer(Fate.REJECTED, letter.reason())));
    }

    /** Connect names no record if a converter or a transform has failed. */
    private Optional<Answer> stopped(Event event) {
        if (event.finding().isDone() || event.finding() == Finding.IN_DOUBT) {
            return Optional.empty();
        }
        return sink.connector().failures().stream()
                .filter(failure -> Place.namedIn(failure).equals(Optional.of(event.place())))
                .map(Place::removedFrom)
                .findFirst()
                .or(() -> Optional.of(event.evidence().reason())
                        .filter(why -> event.finding() == Finding.INVALID
                                && sink.connector().failedBeforeTheSink()))
                .map(why -> new Answer(
                        Fate.FAILED, "it stops its task: " + why + "; see: effectively-once skip " + sink.name()));
    }

    private static Answer inferred(Evidence evidence, boolean read) {
        Finding finding = evidence.finding();
        if (!read && !finding.isDone() && finding != Finding.IN_DOUBT) {
            return new Answer(Fate.NOT_READ_YET, "its offset is not committed; " + evidence.reason());
        }
        return switch (finding) {
            case APPLIED -> new Answer(Fate.APPLIED, evidence.at().isPresent() ? "" : evidence.reason());
            case SUPERSEDED -> new Answer(Fate.SUPERSEDED, evidence.reason());
            case IN_DOUBT -> new Answer(Fate.UNKNOWN, "its request has no clear answer: " + evidence.reason());
            case FILTERED -> new Answer(Fate.FILTERED, "");
            case INVALID ->
                new Answer(Fate.CANNOT_KNOW, "it has no dead letter, and can't be read here: " + evidence.reason());
            case NOT_APPLIED ->
                new Answer(
                        Fate.NOT_APPLIED,
                        evidence.reason()
                                + "; it was skipped, or read with another configuration, or its dead letter is gone");
            default -> new Answer(Fate.CANNOT_KNOW, "it was read and has no dead letter, but " + evidence.reason());
        };
    }
}
