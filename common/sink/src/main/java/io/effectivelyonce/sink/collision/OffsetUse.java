package io.effectivelyonce.sink.collision;

import io.effectivelyonce.core.config.OptionRules;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.sink.config.RedriveOptions;
import io.effectivelyonce.sink.config.TransformedTopicNames;
import io.effectivelyonce.sink.event.CoordinateIdValidator;
import io.effectivelyonce.sink.event.EventIdOptions;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A sink's use of offsets as IDs or as versions, which is correct only as long as no two topics' offsets overlap.
 *
 * @param option the option that chooses the offsets
 * @param scope defines which topics have their offsets compared with each other, such as those of one table
 * @param harm what happens to topics that collide; it continues a sentence whose subject is those topics
 * @param fix the configuration change that separates the topics
 */
public record OffsetUse(String option, OffsetScope scope, String harm, String fix, Validation validation) {
    /** What validation does with topics that collide. The CLI only warns of those that validation accepts. */
    public enum Validation {
        REFUSES,
        ACCEPTS
    }

    private static final String DROPPED = ", so events of one topic are dropped as duplicates of another's";

    /**
     * Returns the use of offsets by {@code event.id.from}, in a sink that keeps the IDs of all topics in one place.
     *
     * @param instead what replaces a transform that merges topics; it continues the words "remove the transform"
     */
    public static Optional<OffsetUse> asEventIds(OptionValues values, String instead) {
        return asIds(EventIdOptions.FROM, values.getList(EventIdOptions.FROM), new OffsetScope.AllTopics(), instead);
    }

    /**
     * Returns empty unless the IDs consist only of topic, partition and offset.
     *
     * @param place tells which topics have their IDs in the same place
     * @param instead what replaces a transform that merges topics; it continues the words "remove the transform"
     */
    public static Optional<OffsetUse> asIds(String option, List<String> selectors, OffsetScope place, String instead) {
        if (selectors.isEmpty() || !selectors.stream().allMatch(CoordinateIdValidator::isCoordinate)) {
            return Optional.empty();
        }
        return Optional.of(
                selectors.contains("topic")
                        ? new OffsetUse(
                                option,
                                OffsetScope.sameName(),
                                "get the same name from a transform, and with " + option + " the same IDs" + DROPPED,
                                "remove the transform" + instead,
                                Validation.REFUSES)
                        : new OffsetUse(
                                option,
                                place,
                                "get the same IDs, because " + option + " leaves out the topic" + DROPPED,
                                "set " + option + "=topic,partition,offset",
                                Validation.REFUSES));
    }

    /**
     * Rejects a connector that redrives dead letters if its IDs contain the topic's name. Its routers see the name of
     * the DLQ, so they can't assign a record the name that it had in the first connector.
     */
    public void checkRedrive(Map<String, String> config, OptionRules rules) {
        boolean hasTopicInIds = validation == Validation.REFUSES && scope.equals(OffsetScope.sameName());
        if (hasTopicInIds && new TransformedTopicNames(config).renamesByTopic()) {
            // preview --upgrade finds this problem by the words "the transform sees the DLQ's name".
            rules.refuse(
                    RedriveOptions.REDRIVE,
                    "can't be combined with a transform that renames topics, because " + option
                            + " puts the topic into the IDs and the transform sees the DLQ's name. Events would get"
                            + " different IDs than in the first connector, and could be applied twice; use"
                            + " effectively-once dead-letters redrive instead");
        }
    }

    /** Returns this use with a further sentence in its fix. */
    public OffsetUse withAlternative(String sentence) {
        return new OffsetUse(option, scope, harm, fix + ". " + sentence, validation);
    }

    /**
     * Returns the use of offsets as versions, which is right for several topics if their keys never overlap.
     *
     * @param target the word for what the sink writes to, such as "table"
     */
    public static OffsetUse asVersions(String option, OffsetScope scope, String target, Validation validation) {
        return new OffsetUse(
                option,
                scope,
                "are written to one " + target + " while " + option
                        + " is offset, and offsets of different topics don't show which event is newer",
                (validation == Validation.REFUSES
                                ? "create a connector for each topic if their keys never overlap, or"
                                : "that is harmless if their keys never overlap. Otherwise")
                        + " use a version that the producers increment",
                validation);
    }
}
