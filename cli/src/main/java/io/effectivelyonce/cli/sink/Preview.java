package io.effectivelyonce.cli.sink;

import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.ReportRow;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.inspect.Effect;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * Shows the statements, documents or requests that a sink makes of a record, with the secrets of its configuration
 * masked.
 */
public record Preview(Sink sink, boolean showsValues) {

    /**
     * Returns a row for each statement, document or request, or empty if the record is filtered.
     *
     * @throws RecordException if the record is invalid
     */
    public Optional<List<ReportRow>> of(ConsumerRecord<byte[], byte[]> raw) {
        return sink.records()
                .decode(raw)
                .flatMap(sink.inspector()::preview)
                .map(effects -> effects.stream()
                        .map(effect -> row(raw, sink.secrets().mask(effect)))
                        .toList());
    }

    private ReportRow row(ConsumerRecord<byte[], byte[]> raw, Effect effect) {
        ReportRow row = new ReportRow()
                .cell("record", RecordPosition.of(raw))
                .cell("action", effect.action())
                .below("sql", effect.sql());
        if (!showsValues) {
            return row;
        }
        return row.below("values", effect.values()).below("body", effect.body()).below("note", effect.remark());
    }
}
