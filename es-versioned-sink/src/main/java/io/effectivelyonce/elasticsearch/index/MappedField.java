package io.effectivelyonce.elasticsearch.index;

import java.util.Map;
import java.util.Optional;

/** A field in the mapping of an index, or the whole mapping, which has the form of an object field. */
public record MappedField(Map<?, ?> definition) {
    static final MappedField EMPTY = new MappedField(Map.of());

    /** The field type, such as {@code long}. */
    public String type() {
        return definition.get("type") instanceof String type ? type : "object";
    }

    /** Whether it can have fields of its own. */
    public boolean isObject() {
        return type().equals("object") || type().equals("nested");
    }

    /** Whether it is a date field whose format allows only numbers. */
    public boolean isEpochDate() {
        return definition.get("format") instanceof String format && format.matches("epoch_\\w+");
    }

    /** A field of this object. The server reads a dot in a name as a path. */
    public Optional<MappedField> field(String name) {
        if (properties().get(name) instanceof Map<?, ?> field) {
            return Optional.of(new MappedField(field));
        }
        int dot = name.indexOf('.');
        return dot < 0
                ? Optional.empty()
                : field(name.substring(0, dot)).flatMap(parent -> parent.field(name.substring(dot + 1)));
    }

    Map<?, ?> properties() {
        return definition.get("properties") instanceof Map<?, ?> properties ? properties : Map.of();
    }

    /** Whether the mapping itself says what becomes of new fields in this object. */
    boolean hasRuleForNewFields() {
        return definition.entrySet().stream().anyMatch(member -> switch ((String) member.getKey()) {
            case "dynamic", "enabled" -> !"true".equals(String.valueOf(member.getValue()));
            case "dynamic_templates", "dynamic_date_formats", "date_detection", "numeric_detection" -> true;
            default -> false;
        });
    }
}
