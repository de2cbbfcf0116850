package io.effectivelyonce.cli.edits;

import io.effectivelyonce.cli.output.CommandException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Asks the sinks' own code for the table or index of a topic, because many formats can give the same name. */
final class Targets {
    static final List<String> OPTIONS_OF_TABLE = List.of("table.name.format", "quote.sql.identifiers");
    static final List<String> OPTIONS_OF_INDEX = List.of(
            "index.name.format", "topic.index.map", "data.stream.type", "data.stream.dataset", "data.stream.namespace");

    /** This name stands for whatever name a transform gives a topic. */
    private static final String ANY_TOPIC = "any_topic";

    private Targets() {}

    /** Returns false only if each topic that both sinks read is known to keep its table or index. */
    static boolean differ(SinkOptions before, SinkOptions after) {
        List<String> options = before.isIndex() ? OPTIONS_OF_INDEX : OPTIONS_OF_TABLE;
        if (options.stream().allMatch(option -> before.resolved(option).equals(after.resolved(option)))) {
            return false;
        }
        return CommandException.valueOr(
                () -> topics(before, after).stream().anyMatch(topic -> !keepsTarget(topic, before, after)), true);
    }

    private static List<String> topics(SinkOptions before, SinkOptions after) {
        List<String> earlier = before.sink().topics();
        List<String> later = after.sink().topics();
        List<String> topics = new ArrayList<>(earlier);
        if (earlier.stream().anyMatch(later::contains)) {
            topics.retainAll(later);
        }
        if (before.has("transforms") || after.has("transforms")) {
            topics.add(ANY_TOPIC);
            Stream.of(before, after)
                    .flatMap(sink -> sink.list("topic.index.map").stream())
                    .map(entry -> entry.replaceFirst("\\s*:.*", ""))
                    .filter(mapped -> earlier.contains(mapped) == later.contains(mapped))
                    .forEach(topics::add);
        }
        return topics;
    }

    private static boolean keepsTarget(String topic, SinkOptions before, SinkOptions after) {
        Optional<String> earlier = of(topic, before);
        Optional<String> later = of(topic, after);
        if (earlier.isPresent() || later.isPresent() || !before.isIndex()) {
            return earlier.isPresent() && earlier.equals(later);
        }
        // Both names depend on the record, so only the same formats are known to give the same index.
        return OPTIONS_OF_INDEX.stream()
                .filter(option -> !option.equals("topic.index.map"))
                .allMatch(option -> before.resolved(option).equals(after.resolved(option)));
    }

    /** Returns the table or index that gets all of a topic's records, or empty if there is none. */
    static Optional<String> of(String topic, SinkOptions sink) {
        try {
            return sink.sink().inspector().targetOf(topic).map(sink::withoutDefaultSchema);
        } catch (IllegalArgumentException invalidName) {
            return Optional.empty();
        }
    }
}
