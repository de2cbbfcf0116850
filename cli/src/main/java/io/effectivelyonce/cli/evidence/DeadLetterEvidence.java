package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.deadletters.DeadLetter;
import io.effectivelyonce.cli.deadletters.DeadLetterPages;
import io.effectivelyonce.cli.deadletters.Rejection;
import io.effectivelyonce.cli.evidence.Candidate.Among;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.kafka.TopicReader;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gathers the evidence for dead letters in memory that doesn't grow with their bytes. A command keeps only the
 * {@link Rejection} of each, and every method here reads the contents from the queue again. Without any dead letter,
 * the target is not contacted.
 */
public record DeadLetterEvidence(SinkEvidence sink, TopicReader reader) {

    /**
     * Gives the action the evidence for each wanted dead letter of the queue, open or not. A record whose state depends
     * on later records comes out of order, and without its value.
     */
    public void assess(Consumer<RecordEvidence> action) {
        LaterRecordSearch search = LaterRecordSearch.withoutWriting(sink);
        pages(sink.queue().wanted()).forEach(page -> {
            for (RecordEvidence each : page) {
                if (!each.dependsOnLaterRecord() || !search.addToJudge(each)) {
                    action.accept(each);
                }
            }
            if (search.isFull()) {
                search.finish().forEach(action);
            }
        });
        search.finish().forEach(action);
    }

    /**
     * Returns the evidence for these dead letters with their contents, in offset order within each partition, and
     * without a search for later records. The stream must not be collected.
     */
    public Stream<RecordEvidence> withContents(List<Rejection> chosen) {
        return pages(chosen).flatMap(List::stream);
    }

    /**
     * Does for dead letters what {@link SinkEvidence#prepareWriting} does for a few records.
     *
     * @param toWrite gets each record with its contents, and returns it as it would be written
     * @param action gets each of the returned records with its later record, and without its value
     */
    public void prepareWriting(
            List<Rejection> chosen, UnaryOperator<RecordEvidence> toWrite, Consumer<RecordEvidence> action) {
        Set<RecordPosition> written = chosen.stream().map(Rejection::original).collect(Collectors.toSet());
        LaterRecordSearch search =
                new LaterRecordSearch(sink, /* isWritten= */ record -> written.contains(record.position()));
        Runnable finish = () -> search.finish().forEach(action);
        pages(chosen).forEach(page -> {
            List<RecordEvidence> records = new ArrayList<>(page);
            records.replaceAll(toWrite);
            UnversionedRow.lookUp(records, sink.source(), EnumSet.allOf(UnversionedRow.class));
            for (RecordEvidence each : records) {
                if (!search.addToWrite(each, Among.ALL)) {
                    search.addToKeepOrder(each);
                }
            }
            if (search.isFull()) {
                finish.run();
            }
        });
        finish.run();
    }

    private Stream<List<RecordEvidence>> pages(List<Rejection> chosen) {
        return DeadLetterPages.read(reader, chosen).map(page -> {
            List<RecordEvidence> records =
                    sink.gather(page.stream().map(DeadLetter::original).toList());
            SinkEvidence.compareSharedIds(records);
            return records;
        });
    }
}
