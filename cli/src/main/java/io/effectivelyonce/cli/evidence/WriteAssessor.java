package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.evidence.Candidate.Among;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.sink.inspect.HeldRecord;
import io.effectivelyonce.sink.inspect.RowVersion;
import io.effectivelyonce.sink.inspect.WriteSet.Scope;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Assesses the records that the CLI is going to write, in bounded memory. */
public final class WriteAssessor {
    private WriteAssessor() {}

    /**
     * Passes each record of the pages to the action, in order and without its value.
     *
     * @param sequences the open records of each key, from {@link KeySequences}
     * @param written the positions of all these records. The CLI must write those of a partition in offset order
     */
    public static void assess(
            SinkEvidence sink,
            Holds sequences,
            Set<RecordPosition> written,
            Stream<List<Assessment>> pages,
            Consumer<AssessedWrite> action) {
        LaterRecordSearch search = new LaterRecordSearch(sink, record -> written.contains(record.position()));
        Set<Object> events = written.stream()
                .flatMap(each -> sequences.at(each).stream())
                .map(Holds::eventOf)
                .collect(Collectors.toSet());
        Map<RecordPosition, HeldRecord> overtaken = sequences.overtaken(row -> !events.contains(Holds.eventOf(row)));
        pages.forEach(page -> {
            Function<Assessment, RowVersion> rows = UnversionedRow.lookUp(page, sink.source());
            for (Assessment record : page) {
                Optional<String> overtaking =
                        Optional.ofNullable(overtaken.get(record.position())).map(first -> overtaking(first, sink));
                search.addToWrite(record, rows.apply(record), Among.ALL, overtaking);
            }
            search.finishIfFull().forEach(action);
        });
        search.finish().forEach(action);
    }

    /** Assesses a few records, which keep their values. */
    public static List<AssessedWrite> assess(SinkEvidence sink, Holds sequences, List<Assessment> records) {
        List<AssessedWrite> found = new ArrayList<>();
        Set<RecordPosition> written = records.stream().map(Assessment::position).collect(Collectors.toSet());
        assess(sink, sequences, written, Stream.of(records), found::add);
        return AssessedWrite.withValues(found, records);
    }

    /**
     * Assesses the valid correction of a record at which the sink has stopped, before the sink continues.
     *
     * @param open the records that await their repair, as dead letters or after a skip
     */
    public static AssessedWrite inPlace(Assessment corrected, Stream<ConsumerRecord<byte[], byte[]>> open) {
        SinkEvidence sink = corrected.evidence().sink();
        RecordPosition position = corrected.position();
        LaterRecordSearch search =
                new LaterRecordSearch(sink, record -> record.position().equals(position));
        RowVersion row =
                UnversionedRow.lookUp(List.of(corrected), sink.source()).apply(corrected);
        search.addInPlace(corrected, UnversionedRow.of(row));
        LaterRecords later = search.finish().get(0).later();
        Optional<String> blocked = corrected.evidence().heldBehind().map(first -> overtaking(first, sink));
        if (blocked.isPresent()
                || later.scope() != Scope.KEY
                || later.withoutUnread().whyOutOfOrder().isPresent()) {
            return new AssessedWrite(corrected, later, blocked);
        }
        Set<Object> key = sink.source().keyNames(corrected.recordToWrite());
        Optional<String> overtaking = open.filter(
                        other -> other.partition() != corrected.raw().partition() || other.offset() < position.offset())
                .filter(other -> !Collections.disjoint(key, sink.source().keyNames(other)))
                .findFirst()
                .map(earlier -> overtakingOpen(RecordPosition.of(earlier)));
        return new AssessedWrite(corrected, later, overtaking);
    }

    private static String overtaking(HeldRecord first, SinkEvidence sink) {
        RecordPosition position = Holds.positionOf(first);
        return sink.holds().at(position).isEmpty()
                ? overtakingOpen(position)
                : "it would overtake " + position
                        + ", which blocks its key. Repair or dismiss that record first, or add --out-of-order";
    }

    static String overtakingOpen(RecordPosition earlier) {
        return "it would overtake the earlier record " + earlier
                + " of its key, which is still open. Repair or dismiss that one first, or add --out-of-order";
    }
}
