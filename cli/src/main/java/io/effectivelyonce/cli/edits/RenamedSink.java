package io.effectivelyonce.cli.edits;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.sink.config.TransformedTopicNames;
import io.effectivelyonce.sink.filter.EventFilter;
import io.effectivelyonce.sink.traits.SinkTraits;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Recognises a deployed sink in a file that has a new name: both read a topic, and write the same types of its events
 * to the same table, index, URL or recipient. What they write may differ, because a renaming often comes with another
 * edit. A file with both other contents and a consumer name of its own, like any other file, is a further consumer of
 * that topic.
 */
final class RenamedSink {
    private RenamedSink() {}

    static Optional<Connector> among(List<Connector> deployed, Sink file) {
        return deployed.stream()
                .filter(other -> other.kind() == file.connector().kind())
                .filter(other -> isSameSink(file.cluster().requireSink(other), file))
                .findFirst();
    }

    private static boolean isSameSink(Sink one, Sink other) {
        SinkTraits first = one.traits();
        SinkTraits second = other.traits();
        return Stream.of(EventFilter.FROM, EventFilter.IN)
                        .allMatch(option -> first.meaning(option).equals(second.meaning(option)))
                && !isFurtherConsumer(one, other)
                && !Collections.disjoint(first.destinations(), second.destinations())
                && (!Targets.areNamedBy(one, other) || haveSameNames(one, other))
                && one.mayShareTopic(other);
    }

    private static boolean isFurtherConsumer(Sink deployed, Sink file) {
        List<String> named = file.traits().consumerOption().filter(file.settings()::has).stream()
                .toList();
        return !file.differences(deployed, named).isEmpty() && !contents(file).equals(contents(deployed));
    }

    private static Set<String> contents(Sink sink) {
        return sink.connector().config().keySet().stream()
                .filter(sink.traits()::definesContent)
                .map(sink.settings()::comparable)
                .collect(Collectors.toSet());
    }

    /** Returns false if the options or a router send the topics to other tables or indices. */
    private static boolean haveSameNames(Sink one, Sink other) {
        return !Targets.differ(one, other)
                && other.check(
                        "the targets",
                        () -> one.topics().isEmpty()
                                || one.topics().stream()
                                        .anyMatch(topic -> routed(topic, one).equals(routed(topic, other))),
                        true);
    }

    private static String routed(String topic, Sink sink) {
        String name =
                new TransformedTopicNames(sink.connector().config()).of(topic).orElse(topic);
        return Targets.of(name, sink).orElse(name);
    }
}
