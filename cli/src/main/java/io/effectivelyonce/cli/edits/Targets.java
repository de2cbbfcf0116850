package io.effectivelyonce.cli.edits;

import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.sink.traits.TargetNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Determines the table or index of a topic by calling the sinks' own code, because different name formats can produce
 * the same name.
 */
final class Targets {

    /** A placeholder for any name that a transform assigns to a topic, and for a hidden topic. */
    private static final String ANY_TOPIC = "any_topic";

    private Targets() {}

    /** Returns whether both sinks write rows or documents to targets that their options name. */
    static boolean areNamedBy(Sink before, Sink after) {
        return before.traits().targetNames().isPresent()
                && after.traits().targetNames().isPresent();
    }

    static TargetNames names(Sink sink) {
        return sink.traits().targetNames().orElseThrow();
    }

    /** Returns false only if each topic that both sinks read is known to keep its table or index. */
    static boolean differ(Sink before, Sink after) {
        if (!areNamedBy(before, after)
                || before.differences(after, names(before).options()).isEmpty()) {
            return false;
        }
        return after.check(
                "the targets",
                () -> topics(before, after).stream().anyMatch(topic -> !keepsTarget(topic, before, after)),
                true);
    }

    /** Returns whether the topics that are visible here show all names that the sinks write to. */
    static boolean showAllNames(Sink before, Sink after) {
        return Stream.of(before, after)
                .noneMatch(sink -> sink.settings().has("transforms") || sink.mayHaveHiddenTopics());
    }

    private static List<String> topics(Sink before, Sink after) {
        List<String> earlier = before.topics();
        List<String> later = after.topics();
        List<String> topics = new ArrayList<>(earlier);
        if (earlier.stream().anyMatch(later::contains)) {
            topics.retainAll(later);
        }
        if (!showAllNames(before, after)) {
            topics.add(ANY_TOPIC);
            Stream.of(before, after)
                    .flatMap(sink -> names(sink).mappedTopics().stream())
                    .filter(mapped -> earlier.contains(mapped) == later.contains(mapped))
                    .forEach(topics::add);
        }
        return topics;
    }

    private static boolean keepsTarget(String topic, Sink before, Sink after) {
        Optional<String> earlier = of(topic, before);
        // If both names depend on the record, only the same formats are known to give the same index.
        return earlier.equals(of(topic, after))
                && (earlier.isPresent()
                        || names(before).format().equals(names(after).format()));
    }

    /** Returns the table or index that gets all of a topic's records, or empty if there is none. */
    static Optional<String> of(String topic, Sink sink) {
        return sink.targetOf(topic).map(sink.traits().address()::shortName);
    }
}
