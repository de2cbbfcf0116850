package io.effectivelyonce.cli.sink;

import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.ReportRow;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.inspect.Effect;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * Shows the statements, documents or requests that a sink generates for a record, with the secrets of its configuration
 * masked.
 */
public record Preview(Sink sink, boolean showsValues) {

    /**
     * Returns a row for each statement, document or request, or empty if the record is filtered.
     *
     * @throws RecordException if the record is invalid
     */
    public Optional<List<ReportRow>> of(ConsumerRecord<byte[], byte[]> raw) {
        return rows(raw, Effect::note);
    }

    /** Like {@link #of}, but the notes also explain how a task batches each write, which a repair doesn't need. */
    public Optional<List<ReportRow>> withBatching(ConsumerRecord<byte[], byte[]> raw) {
        return rows(raw, Effect::remark);
    }

    private Optional<List<ReportRow>> rows(ConsumerRecord<byte[], byte[]> raw, Function<Effect, String> note) {
        return sink.records()
                .decode(raw)
                .flatMap(sink.inspector()::preview)
                .map(effects -> effects.stream()
                        .map(effect -> row(raw, sink.secrets().mask(effect), note))
                        .toList());
    }

    private ReportRow row(ConsumerRecord<byte[], byte[]> raw, Effect effect, Function<Effect, String> note) {
        ReportRow row = new ReportRow()
                .cell("record", RecordPosition.of(raw))
                .cell("action", effect.action())
                .below("sql", effect.sql());
        if (!showsValues) {
            return row;
        }
        return row.below("values", effect.values()).below("body", effect.body()).below("note", note.apply(effect));
    }
}
