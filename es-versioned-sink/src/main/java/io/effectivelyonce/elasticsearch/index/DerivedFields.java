package io.effectivelyonce.elasticsearch.index;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Specifies which fields of a record's schema are added to a mapping that lacks them. Existing fields, and rules for
 * new fields, are never changed.
 */
enum DerivedFields {
    NONE,
    /** Only numbers, because dynamic mapping takes {@code long} or {@code float} by the first value. */
    NUMBERS,
    ALL;

    /** The part of the derived mapping that has to be added to the existing one; empty if there is none. */
    Map<String, Object> missing(MappedField derived, MappedField existing) {
        if (this == NONE || !existing.isObject() || existing.hasRuleForNewNumbers()) {
            return Map.of();
        }
        if (this == ALL && existing.hasRuleForNewText()) {
            return NUMBERS.missing(derived, existing);
        }
        Map<Object, Object> properties = new LinkedHashMap<>();
        derived.properties().forEach((name, definition) -> {
            Map<?, ?> added = toAdd(new MappedField((Map<?, ?>) definition), existing.field((String) name));
            if (!added.isEmpty()) {
                properties.put(name, added);
            }
        });
        if (properties.isEmpty()) {
            return Map.of();
        }
        return existing.type().equals("nested")
                ? Map.of("type", "nested", "properties", properties)
                : Map.of("properties", properties);
    }

    private Map<?, ?> toAdd(MappedField derived, Optional<MappedField> existing) {
        if (existing.isEmpty() && (this == ALL || derived.isNumber())) {
            return derived.definition();
        }
        return missing(derived, existing.orElse(MappedField.EMPTY));
    }
}
