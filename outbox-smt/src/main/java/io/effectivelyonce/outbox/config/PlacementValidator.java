package io.effectivelyonce.outbox.config;

import io.effectivelyonce.core.config.ChoiceValidator;
import io.effectivelyonce.outbox.json.JsonExpansion;
import io.effectivelyonce.outbox.row.ColumnPlacement;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigException;

/** Refuses placements that conflict with other options. */
final class PlacementValidator extends CrossOptionValidator {
    @Override
    public void ensureValid(String key, Object value) {
        ColumnPlacement.VALIDATOR.ensureValid(key, value);
    }

    @Override
    public void check(String key, Map<String, ?> parsed) {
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

    @Override
    public String toString() {
        return ColumnPlacement.VALIDATOR.toString();
    }
}
