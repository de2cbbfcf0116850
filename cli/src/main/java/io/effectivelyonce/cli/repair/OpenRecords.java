package io.effectivelyonce.cli.repair;

import io.effectivelyonce.cli.deadletters.Rejection;
import io.effectivelyonce.cli.evidence.AssessedWrite;
import io.effectivelyonce.cli.evidence.Assessment;
import io.effectivelyonce.cli.evidence.DeadLetterEvidence;
import io.effectivelyonce.cli.evidence.HeldRecordReader;
import io.effectivelyonce.cli.evidence.Holds;
import io.effectivelyonce.cli.evidence.SinkEvidence;
import io.effectivelyonce.cli.evidence.WriteAssessor;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.kafka.TopicReader;
import io.effectivelyonce.cli.output.ReportRow;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.sink.inspect.HeldRecord;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The records on which a step acts, in their order. Each method that returns a stream reads the records again, a few
 * megabytes at a time, so the stream must not be collected.
 *
 * @param sequences the open records of each key whose order matters
 * @param deadLetters open dead letters outside of those sequences
 * @param inMemory a few records that the operator has chosen from their topics
 * @param rows records of the sequences
 */
record OpenRecords(
        SinkEvidence evidence,
        TopicReader reader,
        Holds sequences,
        List<Rejection> deadLetters,
        List<Assessment> inMemory,
        List<HeldRecord> rows) {

    /** @param record is empty if Kafka has removed both the row's record and its dead letter */
    record Item(Optional<HeldRecord> row, Optional<Assessment> record) {
        ReportRow reportRow() {
            return row.map(held -> new ReportRow()
                            .cell("record", Holds.positionOf(held))
                            .cell("id", held.eventId()))
                    .orElseGet(() -> record.orElseThrow().evidence().row());
        }

        String whyMissing(Sink sink) {
            return "Kafka has removed the record and its dead letter, so its key stays blocked. Republish the"
                    + " event with the same ID and redrive the key, or discard the event: "
                    + Holds.dismissalOf(row.orElseThrow(), sink);
        }
    }

    int size() {
        return deadLetters.size() + inMemory.size() + rows.size();
    }

    Stream<Item> read() {
        return pages().flatMap(List::stream);
    }

    /**
     * Passes each record to the action as it would be written, with the records among which it would be out of order.
     *
     * @param toWrite returns the record with its correction, or empty to leave it out
     */
    void assessWrites(Function<Item, Optional<Assessment>> toWrite, Consumer<AssessedWrite> action) {
        Set<RecordPosition> written = Stream.concat(
                        deadLetters.stream().map(Rejection::original),
                        rows.stream().map(Holds::positionOf))
                .collect(Collectors.toSet());
        Stream<List<Assessment>> pages = pages().map(page ->
                page.stream().map(toWrite).flatMap(Optional::stream).toList());
        WriteAssessor.assess(evidence, sequences, written, pages, action);
    }

    private Stream<List<Item>> pages() {
        Stream<List<Item>> unheld = Stream.concat(
                        new DeadLetterEvidence(evidence, reader).pages(deadLetters), Stream.of(inMemory))
                .map(page -> page.stream()
                        .map(each -> new Item(Optional.empty(), Optional.of(each)))
                        .toList());
        Stream<List<Item>> held = new HeldRecordReader(evidence, reader, sequences)
                .pages(rows)
                .map(page -> page.stream()
                        .map(each -> new Item(Optional.of(each.row()), each.record()))
                        .toList());
        return Stream.concat(unheld, held);
    }
}
