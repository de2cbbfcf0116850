package io.effectivelyonce.cli.sink;

import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.Row;
import io.effectivelyonce.sink.inspect.Effect;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Shows what a sink makes of records, without the secrets of its configuration. */
public final class Preview {
    private final Sink sink;
    private final boolean showsValues;
    private final SecretMasker secrets;

    public Preview(Sink sink, boolean showsValues) {
        this.sink = sink;
        this.showsValues = showsValues;
        this.secrets = sink.secrets();
    }

    /**
     * A row for each effect; empty if the record is filtered.
     *
     * @throws RecordException if it is invalid
     */
    public Optional<List<Row>> of(ConsumerRecord<byte[], byte[]> raw) {
        return sink.records()
                .decode(raw)
                .flatMap(sink.inspector()::preview)
                .map(effects -> effects.stream()
                        .map(effect -> row(RecordPosition.of(raw), secrets.hiddenIn(effect)))
                        .toList());
    }

    private Row row(RecordPosition position, Effect effect) {
        Row row = new Row()
                .cell("record", position)
                .cell("action", effect.action())
                .below("sql", effect.sql());
        if (!showsValues) {
            return row;
        }
        return row.below("values", effect.values()).below("body", effect.body()).below("note", effect.note());
    }
}
