package io.effectivelyonce.cli.verify;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.kafka.TopicReader;
import io.effectivelyonce.cli.outbox.OutboxTopics;
import io.effectivelyonce.cli.verify.OutboxReader.OutboxEvent;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Samples the event ID of a period's first record in each partition of an outbox's topics. If no outbox contains the
 * row for a sample, rows have been deleted.
 */
final class FirstRecordSamples {
    private final Set<String> idsWithoutRow = new HashSet<>();
    private final boolean isEmpty;

    FirstRecordSamples(Verification run, Connector connector, OutboxTopics topics, Instant since) {
        Set<String> names = topics.names();
        TopicReader reader = run.cluster.reader(connector, names, /* committedOnly= */ true);
        reader.firstOfEach(reader.ranges(names, since))
                .forEach(record -> topics.idOf(record).ifPresent(idsWithoutRow::add));
        this.isEmpty = idsWithoutRow.isEmpty();
    }

    boolean isEmpty() {
        return isEmpty;
    }

    /** Returns the rows of the samples that had none so far, or no rows if the lookup would scan a large table. */
    List<OutboxEvent> lookUpRows(OutboxReader outbox) {
        List<OutboxEvent> rows = outbox.findIfCheap(idsWithoutRow);
        match(rows);
        return rows;
    }

    /** Remembers that these rows exist, in case {@link #lookUpRows} has left out its lookup. */
    void match(List<OutboxEvent> rows) {
        rows.forEach(row -> idsWithoutRow.remove(row.id()));
    }

    boolean isAnyRowDeleted() {
        return !idsWithoutRow.isEmpty();
    }
}
