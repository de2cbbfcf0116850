package io.effectivelyonce.cli.sink;

import io.effectivelyonce.cli.kafka.Place;
import io.effectivelyonce.cli.output.Row;
import io.effectivelyonce.sink.inspect.Effect;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Shows what a sink makes of records, without the secrets of its configuration. */
public final class Preview {
    /** The options of clients, whose values get into no statement, document or request. */
    private static final Pattern OF_CLIENTS =
            Pattern.compile("connection\\.|converter|\\.override\\.|^topics|^errors\\.");
    /** A shorter value, such as a port, would be found in all kinds of text. */
    private static final int SHORTEST_SECRET = 6;

    private final Sink sink;
    private final boolean showsValues;
    private final Map<String, String> references =
            new TreeMap<>(Comparator.comparingInt(String::length).reversed().thenComparing(Comparator.naturalOrder()));

    public Preview(Sink sink, boolean showsValues) {
        this.sink = sink;
        this.showsValues = showsValues;
        sink.connector().config().forEach((key, value) -> {
            if (!OF_CLIENTS.matcher(key).find()) {
                references.putAll(sink.worker().referencesIn(value));
            }
        });
        references.keySet().removeIf(secret -> secret.length() < SHORTEST_SECRET);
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
                .cell("action", hidden(effect.action()))
                .below("sql", hidden(effect.sql()));
        if (!showsValues) {
            return row;
        }
        Map<String, String> values = new LinkedHashMap<>(effect.values());
        values.replaceAll((name, value) -> value == null ? null : hidden(value));
        return row.below("values", values).below("body", hidden(effect.body())).below("note", effect.note());
    }

    private String hidden(String text) {
        String shown = text;
        for (Map.Entry<String, String> secret : references.entrySet()) {
            shown = shown.replace(secret.getKey(), secret.getValue());
        }
        return shown;
    }
}
