package io.effectivelyonce.cli.preview;

import io.effectivelyonce.cli.deadletters.DeadLetter;
import io.effectivelyonce.cli.deadletters.DeadLetterQueue;
import io.effectivelyonce.cli.decisions.DecisionTopic;
import io.effectivelyonce.cli.decisions.Decisions;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.ReportRow;
import io.effectivelyonce.cli.sink.Preview;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.sink.RecordException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * What a sink would do with one record.
 *
 * @param why the reason for an outcome other than accepted
 */
public record RecordPreview(Outcome outcome, List<ReportRow> effects, String why) {
    /** The newest record is sought in this many last offsets, because transaction markers take up offsets too. */
    private static final int TAIL = 100;

    private static final int SHOWN_REASONS = 5;

    public enum Outcome {
        ACCEPTED,
        FILTERED,
        INVALID
    }

    public static RecordPreview of(Sink sink, ConsumerRecord<byte[], byte[]> record) {
        try {
            return new Preview(sink, true)
                    .withBatching(record)
                    .map(effects -> new RecordPreview(Outcome.ACCEPTED, effects, ""))
                    .orElseGet(() -> new RecordPreview(Outcome.FILTERED, List.of(), whyFiltered(sink, record)));
        } catch (RecordException e) {
            return new RecordPreview(Outcome.INVALID, List.of(), sink.secrets().mask(e.getMessage()));
        }
    }

    private static String whyFiltered(Sink sink, ConsumerRecord<byte[], byte[]> record) {
        return sink.records().decode(record).map(sink.inspector()::whyFiltered).orElse("a transform drops it");
    }

    /**
     * Returns why the sink can't take the last records of its partitions, with one record for each reason. A record
     * with a dead letter or a decision, such as a skip, is left out, because the running version has rejected it too.
     */
    static List<String> problemsOfRecent(Sink sink) {
        List<Invalid> invalid = new ArrayList<>();
        sink.reader().forEach(tails(sink), record -> {
            RecordPreview preview = of(sink, record);
            if (preview.outcome() == Outcome.INVALID) {
                invalid.add(new Invalid(RecordPosition.of(record), DeadLetter.fingerprint(record), preview.why()));
            }
        });
        if (invalid.isEmpty()) {
            return List.of();
        }
        DeadLetterQueue queue = DeadLetterQueue.read(sink, /* wanted= */ original -> false);
        Decisions decisions = DecisionTopic.read(sink);
        Map<String, RecordPosition> reasons = new LinkedHashMap<>();
        invalid.stream()
                .filter(record -> queue.rejection(record.fingerprint()).isEmpty())
                .filter(record -> decisions
                        .about(Optional.of(record.fingerprint()), /* eventId= */ Optional.empty())
                        .isEmpty())
                .forEach(record -> reasons.putIfAbsent(record.why(), record.position()));
        return reasons.entrySet().stream()
                .limit(SHOWN_REASONS)
                .map(reason -> "the sink can't process the record " + reason.getValue() + ": " + reason.getKey())
                .toList();
    }

    private record Invalid(RecordPosition position, String fingerprint, String why) {}

    private static List<OffsetRange> tails(Sink sink) {
        return sink.ranges().stream()
                .map(range -> range.notBefore(range.until() - TAIL))
                .toList();
    }

    public static Optional<ConsumerRecord<byte[], byte[]>> newest(Sink sink) {
        AtomicReference<ConsumerRecord<byte[], byte[]>> newest = new AtomicReference<>();
        sink.reader()
                .read(
                        tails(sink),
                        batch -> newest.accumulateAndGet(
                                batch.get(batch.size() - 1),
                                (known, last) ->
                                        known == null || last.timestamp() >= known.timestamp() ? last : known));
        return Optional.ofNullable(newest.get());
    }
}
