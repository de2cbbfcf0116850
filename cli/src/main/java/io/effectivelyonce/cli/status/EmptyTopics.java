package io.effectivelyonce.cli.status;

import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.outbox.OutboxTopics;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.core.config.Misspellings;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Checks those of a sink's topics that have never contained a record. A source creates a topic only when it publishes
 * the first event, so a topic that a source is expected to create may legitimately be missing. Such a topic is a
 * problem only if its name appears to be misspelt.
 */
public final class EmptyTopics {
    private final Sink sink;
    private final List<String> names;
    private final Set<String> existing;
    private final Supplier<Set<String>> querySources;
    private Set<String> topicsOfTables;

    /** @param topicsOfTables asks the sources for the topics of their tables, also of those that have none yet */
    public EmptyTopics(Sink sink, List<OffsetRange> ranges, Supplier<Set<String>> topicsOfTables) {
        Set<String> written = ranges.stream()
                .filter(range -> range.until() > 0)
                .map(range -> range.partition().topic())
                .collect(Collectors.toSet());
        this.sink = sink;
        this.names =
                sink.topics().stream().filter(Predicate.not(written::contains)).toList();
        this.existing = names.isEmpty() ? Set.of() : sink.admin().topics();
        this.querySources = topicsOfTables;
    }

    public List<String> names() {
        return names;
    }

    /** Returns whether an outbox's router or the table of a known source would give the topic its records. */
    public boolean hasSource(String topic) {
        return sink.cluster().deployed().stream().anyMatch(source -> OutboxTopics.mayRouteTo(source, topic))
                || hasTable(topic);
    }

    /**
     * Returns the first problem. A sink that may not create topics also leaves them to a source that is unknown here.
     */
    public Optional<String> problem() {
        boolean createsNoTopics = sink.connector()
                .written("consumer.override.allow.auto.create.topics")
                .equalsIgnoreCase("false");
        return problemIfLeftToSource(topic -> createsNoTopics || hasSource(topic));
    }

    /** Returns the first problem, if only these topics are left to a source. */
    public Optional<String> problemIfLeftToSource(Predicate<String> isLeft) {
        // A similar name proves nothing against a table, because tables such as orders_2026 and orders_2027 have them.
        return doubtful().stream()
                .filter(topic -> isLeft.test(topic)
                        ? similarTopic(topic).isPresent() && !hasTable(topic)
                        : !existing.contains(topic))
                .findFirst()
                .map(this::describe);
    }

    /** Returns what is worth knowing although there is no problem. */
    Optional<String> remark() {
        return doubtful().stream()
                .map(topic -> similarTopic(topic).isPresent()
                        ? describe(topic)
                        : "the source has had no row for the topic " + topic + " yet")
                .findFirst();
    }

    /** A name may be misspelt although its topic exists, because brokers can create topics on demand. */
    private List<String> doubtful() {
        return names.stream()
                .filter(topic ->
                        !existing.contains(topic) || similarTopic(topic).isPresent())
                .toList();
    }

    private String describe(String topic) {
        return (existing.contains(topic) ? "nothing was ever written to " + topic : "topic " + topic + " doesn't exist")
                + similarTopic(topic)
                        .map(other -> "; did you mean " + other + "?")
                        .orElse("");
    }

    /** Returns a similar topic that the sink doesn't read. The topics of a pattern have no names to misspell. */
    private Optional<String> similarTopic(String topic) {
        if (sink.settings().has("topics.regex")) {
            return Optional.empty();
        }
        return existing.stream()
                .filter(other -> Misspellings.areSimilarNames(topic, other)
                        && !sink.topics().contains(other))
                .min(String::compareTo);
    }

    private boolean hasTable(String topic) {
        if (topicsOfTables == null) {
            topicsOfTables = querySources.get();
        }
        return topicsOfTables.contains(topic);
    }
}
