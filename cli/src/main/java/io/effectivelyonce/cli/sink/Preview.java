package io.effectivelyonce.cli.sink;

import io.effectivelyonce.cli.kafka.Place;
import io.effectivelyonce.cli.output.Row;
import io.effectivelyonce.sink.inspect.Effect;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Shows what a sink makes of records, without the secrets of its configuration. */
public final class Preview {
    private final Sink sink;
    private final boolean showsValues;
    private final Secrets secrets;

    public Preview(Sink sink, boolean showsValues) {
        this.sink = sink;
        this.showsValues = showsValues;
        this.secrets = new Secrets(sink);
    }

    /**
     * A row for each effect; empty if the record is filtered.
     *
     * @throws RecordException if it is invalid
     */
    public Optional<List<Row>> of(ConsumerRecord<byte[], byte[]> raw) {
        return sink.events()
                .decode(raw)
                .flatMap(sink.inspector()::preview)
                .map(effects -> effects.stream()
                        .map(effect -> row(Place.of(raw), effect))
                        .toList());
    }

    private Row row(Place place, Effect effect) {
        Row row = new Row()
                .cell("record", place)
                .cell("action", secrets.hiddenIn(effect.action()))
                .below("sql", secrets.hiddenIn(effect.sql()));
        if (!showsValues) {
            return row;
        }
        Map<String, String> values = new LinkedHashMap<>(effect.values());
        values.replaceAll((name, value) -> value == null ? null : secrets.hiddenIn(value));
        return row.below("values", values)
                .below("body", secrets.hiddenIn(effect.body()))
                .below("note", effect.note());
    }
}
