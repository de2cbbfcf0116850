package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.deadletters.DeadLetter;
import io.effectivelyonce.cli.deadletters.DeadLetterPages;
import io.effectivelyonce.cli.deadletters.Rejection;
import io.effectivelyonce.cli.kafka.TopicReader;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Assesses dead letters with memory use that is independent of their size. A command keeps only the {@link Rejection}
 * of each, and every method here rereads the contents from the DLQ. If there are no dead letters, the target is not
 * contacted.
 */
public record DeadLetterEvidence(SinkEvidence sink, TopicReader reader) {
    /**
     * Passes the assessment of each wanted dead letter, open or not, to the action. A record whose state depends on
     * later records comes out of order, and without its value.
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
