package io.effectivelyonce.sink.collision;

import io.effectivelyonce.core.MessageParts;
import io.effectivelyonce.core.config.OptionRules;
import io.effectivelyonce.core.config.RawOptions;
import io.effectivelyonce.sink.config.RedriveOptions;
import io.effectivelyonce.sink.config.TransformedTopicNames;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Detects topics that collide in a sink, because their offsets become the same IDs, or versions of the same rows.
 * Validation checks the topics listed in the options, and the CLI checks those that exist in Kafka. A finding never
 * fails a task, because a running connector is correct as long as its topics' keys or offsets don't overlap.
 *
 * <p>A <em>use</em> is an option that makes the sink derive IDs or versions from offsets. Its <em>scope</em> divides
 * the topics into groups whose offsets are compared, such as the topics of one table. Two topics collide if they are in
 * the same group. A {@code ByName} scope groups topics by the target derived from their transformed names. Any other
 * scope has a single group.
 */
public final class TopicCollisions {
    /** Ends a fix, because an edit that changes IDs can repeat events. */
    public static final String IF_WRITTEN =
            ". If the sink has already written, follow " + MessageParts.COLLIDING_TOPICS;

    /**
     * A scope either finds the target from a topic's name for all topics or for none, so any name serves to ask which.
     */
    private static final String ANY_TOPIC = "topic";

    private static final String GROUP_OF_ALL_TOPICS = "";

    private final Map<String, String> config;
    private final List<OffsetUse> uses;
    private final TransformedTopicNames names;

    /** A connector that redrives dead letters uses the offsets of the original topics, which no option names. */
    public TopicCollisions(Map<String, String> config, List<OffsetUse> uses) {
        this.config = config;
        this.uses = RedriveOptions.isEnabled(config) ? List.of() : List.copyOf(uses);
        this.names = new TransformedTopicNames(config);
    }

    /** Returns false if no topics can collide, because the sink makes neither IDs nor versions from offsets. */
    public boolean arePossible() {
        return !uses.isEmpty();
    }

    /**
     * Rejects topics that the options name and that collide, and a pattern whose topics all get one name. Any other
     * pattern may have a single topic, or topics that stay apart.
     */
    public void refuse(OptionRules rules) {
        TopicPattern pattern = new TopicPattern(RawOptions.text(config, "topics.regex"));
        List<String> named = pattern.regex().isEmpty() ? RawOptions.list(config, "topics") : pattern.spelledOut();
        for (OffsetUse use : uses) {
            if (use.validation() == OffsetUse.Validation.ACCEPTS) {
                continue;
            }
            collision(use, named).ifPresent(problem -> rules.report(use.option(), problem));
            if (pattern.hasWildcard() && names.mergesWholePattern() && followsFromName(use.scope())) {
                rules.report(
                        use.option(),
                        "all topics of topics.regex " + use.harm() + "; if there is only one topic, list it in"
                                + " topics. Otherwise " + use.fix() + IF_WRITTEN);
            }
        }
    }

    /** Returns false if the content of a record chooses its target, which can keep topics of one name apart. */
    private static boolean followsFromName(OffsetScope scope) {
        return !(scope instanceof OffsetScope.ByName byName)
                || byName.target().apply(ANY_TOPIC).isPresent();
    }

    /** Returns a sentence with a fix for each option by which some of these topics collide. */
    public List<String> among(List<String> topics) {
        return uses.stream().flatMap(use -> collision(use, topics).stream()).toList();
    }

    /** Returns whether these topics collide in a way that validation rejects, as it does for all colliding IDs. */
    public boolean areRefused(List<String> topics) {
        return uses.stream()
                .anyMatch(use -> use.validation() == OffsetUse.Validation.REFUSES
                        && collision(use, topics).isPresent());
    }

    /** Returns a sentence if a transform hides whether these topics collide. */
    public Optional<String> warningIfNamesUnknown(List<String> topics) {
        boolean hidden = topics.size() > 1
                && uses.stream().anyMatch(use -> use.scope() instanceof OffsetScope.ByName)
                && topics.stream().map(names::of).anyMatch(Optional::isEmpty);
        return hidden
                ? Optional.of("the topic names that the transforms produce can't be determined; make sure that no two"
                        + " topics get the same name, because the sink derives IDs or versions from offsets")
                : Optional.empty();
    }

    /** Returns a string that is equal for all topics whose offsets meet, or empty if the options don't show that. */
    private Optional<String> collisionGroupOf(String topic, OffsetScope scope) {
        return scope instanceof OffsetScope.ByName byName
                ? names.of(topic).flatMap(byName.target())
                : Optional.of(GROUP_OF_ALL_TOPICS);
    }

    /** Returns the message about the first two of these topics that collide. */
    private Optional<String> collision(OffsetUse use, List<String> topics) {
        Map<String, String> firstTopicOfGroup = new HashMap<>();
        for (String topic : topics) {
            Optional<String> group = collisionGroupOf(topic, use.scope());
            String other = group.isPresent() ? firstTopicOfGroup.putIfAbsent(group.get(), topic) : null;
            if (other != null && !other.equals(topic)) {
                return Optional.of(
                        "the topics " + other + " and " + topic + " " + use.harm() + "; " + use.fix() + IF_WRITTEN);
            }
        }
        return Optional.empty();
    }
}
