package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.deadletters.DeadLetter;
import io.effectivelyonce.cli.deadletters.DeadLetterPages;
import io.effectivelyonce.cli.deadletters.Rejection;
import io.effectivelyonce.cli.kafka.TopicReader;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Assesses dead letters in memory that doesn't grow with their bytes. A command keeps only the {@link Rejection} of
 * each, and every method here reads the contents from the DLQ again. Without any dead letter, the target is not
 * contacted.
 */
public record DeadLetterEvidence(SinkEvidence sink, TopicReader reader) {
    /**
     * Gives the action the assessment of each wanted dead letter of the DLQ, open or not. A record whose state depends
     * on later records comes out of order, and without its value.
     */
    public void assess(Consumer<Assessment> action) {
        LaterRecordSearch search = LaterRecordSearch.withoutWriting(sink);
        pages(sink.queue().wanted()).forEach(page -> {
            search.addToJudge(page, action);
            search.finishIfFull().forEach(found -> action.accept(found.record()));
        });
        search.finish().forEach(found -> action.accept(found.record()));
    }

    /**
     * Reads dead letters again that {@link #assess} has found open, so that no later record has superseded them. They
     * come in offset order within each partition. The stream must not be collected.
     */
    public Stream<List<Assessment>> pages(List<Rejection> open) {
        return DeadLetterPages.read(reader, open)
                .map(page -> SharedIdComparison.among(
                        sink.gather(page.stream().map(DeadLetter::original).toList())));
    }
}
