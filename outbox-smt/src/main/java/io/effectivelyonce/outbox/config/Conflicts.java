package io.effectivelyonce.outbox.config;

import io.effectivelyonce.core.config.ChoiceValidator;
import io.effectivelyonce.outbox.json.JsonExpansion;
import io.effectivelyonce.outbox.row.ColumnPlacement;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigException;

/** The rules between options, for {@link CrossOptionValidator}s. */
final class Conflicts {
    private Conflicts() {}

    /** Requires the number of partitions if a hash determines the partition. */
    static void ofPartitionCount(String key, Map<String, ?> parsed) {
        if (parsed.get(OutboxOptions.PARTITION_BY) != null && parsed.get(key) == null) {
            throw new ConfigException(
                    key,
                    null,
                    "must be the number of partitions of the topics, because " + OutboxOptions.PARTITION_BY
                            + " is set");
        }
    }

    /** Refuses placements that conflict with other options. */
    static void ofPlacement(String key, Map<String, ?> parsed) {
        if (!(parsed.get(key) instanceof List<?> items)) {
            return;
        }
        List<ColumnPlacement> placements = ColumnPlacement.parse(key, items);
        if (parsed.get(OutboxOptions.PARTITION_BY) != null && has(placements, ColumnPlacement.Place.PARTITION)) {
            throw new ConfigException(
                    key,
                    items,
                    "places a column in the partition, which " + OutboxOptions.PARTITION_BY
                            + " sets too; keep one of them");
        }
        if (ChoiceValidator.word(JsonExpansion.Form.SCHEMALESS)
                        .equalsIgnoreCase(String.valueOf(parsed.get(OutboxOptions.EXPANSION_FORM)))
                && has(placements, ColumnPlacement.Place.ENVELOPE)) {
            throw new ConfigException(
                    key,
                    items,
                    "places a column in the envelope, which requires the schema that " + OutboxOptions.EXPANSION_FORM
                            + " leaves out");
        }
    }

    private static boolean has(List<ColumnPlacement> placements, ColumnPlacement.Place place) {
        return placements.stream().anyMatch(placement -> placement.place() == place);
    }

    /** Requires a topic if invalid rows go to the quarantine. */
    static void ofQuarantineTopic(String key, Map<String, ?> parsed) {
        String quarantine = ChoiceValidator.word(BehaviorOptions.OnInvalidRow.QUARANTINE);
        if (parsed.get(BehaviorOptions.INVALID_ROW) instanceof String behavior
                && behavior.equalsIgnoreCase(quarantine)
                && parsed.get(key) == null) {
            throw new ConfigException(
                    key, null, "must name a topic, because " + BehaviorOptions.INVALID_ROW + " is " + quarantine);
        }
    }

    /** The topic's replacement may only refer to groups that the regular expression has. */
    static void ofTopicReplacement(String key, Map<String, ?> parsed) {
        if (parsed.get(key) instanceof String replacement
                && parsed.get(OutboxOptions.ROUTE_REGEX) instanceof String regex) {
            RegexOption.requireGroups(key, replacement, RegexOption.compile(OutboxOptions.ROUTE_REGEX, regex, 0));
        }
    }
}
