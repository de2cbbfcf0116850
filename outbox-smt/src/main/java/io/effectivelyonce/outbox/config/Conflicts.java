package io.effectivelyonce.outbox.config;

import static io.effectivelyonce.outbox.config.OutboxOptions.EXPANSION_FORM;
import static io.effectivelyonce.outbox.config.OutboxOptions.PARTITION_BY;
import static io.effectivelyonce.outbox.config.OutboxOptions.PARTITION_COUNT;
import static io.effectivelyonce.outbox.config.OutboxOptions.PLACEMENT;
import static io.effectivelyonce.outbox.config.OutboxOptions.ROUTE_REGEX;
import static io.effectivelyonce.outbox.config.OutboxOptions.ROUTE_REPLACEMENT;

import io.effectivelyonce.core.config.OptionRules;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.core.config.ValidationResult;
import io.effectivelyonce.outbox.row.ColumnPlacement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.config.ConfigException;

/** Checks the rules between the transform's options. */
public final class Conflicts {
    private Conflicts() {}

    /** Returns the broken rules by option. Some of the parsed values may be invalid by themselves. */
    public static ValidationResult in(Map<String, ?> parsed) {
        // A recommender doesn't get the configuration as it was written, so an option with a value counts as set.
        Map<String, String> set = new HashMap<>();
        parsed.forEach((key, value) -> set.put(key, Objects.toString(value, "")));
        OptionValues values = new OptionValues(set, parsed);
        ValidationResult problems = new ValidationResult(List.of());
        OptionRules rules = new OptionRules(values, problems);

        rules.ifSet(PARTITION_BY).requires(PARTITION_COUNT, "set it to the number of partitions of the topics");
        rules.ifEquals(BehaviorOptions.INVALID_ROW, "quarantine")
                .requires(BehaviorOptions.QUARANTINE_TOPIC, "it must specify a topic");
        rules.parse(ROUTE_REPLACEMENT, replacement -> RegexOption.requireGroups(replacement, values.text(ROUTE_REGEX)));
        checkPlacement(values, rules);
        HeaderNameValidator.check(parsed, rules);
        return problems;
    }

    private static void checkPlacement(OptionValues values, OptionRules rules) {
        if (values.isSet(PARTITION_BY) && places(values, ColumnPlacement.Place.PARTITION)) {
            rules.refuse(
                    PLACEMENT,
                    "places a column in the partition, which " + PARTITION_BY + " sets too; keep one of them");
        }
        if (values.is(EXPANSION_FORM, "schemaless") && places(values, ColumnPlacement.Place.ENVELOPE)) {
            rules.refuse(
                    PLACEMENT,
                    "places a column in the envelope, which requires the schema that " + EXPANSION_FORM
                            + " leaves out");
        }
    }

    private static boolean places(OptionValues values, ColumnPlacement.Place place) {
        try {
            return values.isSet(PLACEMENT)
                    && ColumnPlacement.parse(PLACEMENT, values.getList(PLACEMENT)).stream()
                            .anyMatch(placement -> placement.place() == place);
        } catch (ConfigException reportedByItsValidator) {
            return false;
        }
    }
}
