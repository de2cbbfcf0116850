package io.effectivelyonce.cli.preview;

import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.ReportRow;
import io.effectivelyonce.cli.sink.Preview;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.sink.RecordException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * What a sink would do with one record.
 *
 * @param why the reason for an outcome other than accepted
 */
public record RecordPreview(Outcome outcome, List<ReportRow> effects, String why) {
    /** The newest record is sought in this many last offsets, because transaction markers take up offsets too. */
    private static final int TAIL = 100;

    public enum Outcome {
        ACCEPTED,
        FILTERED,
        INVALID
    }

    public static RecordPreview of(Sink sink, ConsumerRecord<byte[], byte[]> record) {
        try {
            return new Preview(sink, true)
                    .of(record)
                    .map(effects -> new RecordPreview(Outcome.ACCEPTED, effects, ""))
                    .orElseGet(() -> new RecordPreview(Outcome.FILTERED, List.of(), whyFiltered(sink, record)));
        } catch (RecordException e) {
            return new RecordPreview(Outcome.INVALID, List.of(), sink.secrets().mask(e.getMessage()));
        }
    }

    private static String whyFiltered(Sink sink, ConsumerRecord<byte[], byte[]> record) {
        return sink.records().decode(record).map(sink.inspector()::whyFiltered).orElse("a transform drops it");
    }

    public static ConsumerRecord<byte[], byte[]> newest(Sink sink) {
        List<ConsumerRecord<byte[], byte[]>> last = new ArrayList<>();
        List<OffsetRange> tails = sink.ranges().stream()
                .map(range -> range.notBefore(range.until() - TAIL))
                .toList();
        sink.reader().read(tails, batch -> last.add(batch.get(batch.size() - 1)));
        return last.stream()
                .max(Comparator.comparingLong(ConsumerRecord::timestamp))
                .orElseThrow(() ->
                        new CommandException(sink.topics() + " has no recent record; give --record or --value-file"));
    }
}
