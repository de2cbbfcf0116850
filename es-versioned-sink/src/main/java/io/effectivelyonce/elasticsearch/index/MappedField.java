package io.effectivelyonce.elasticsearch.index;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A field in the mapping of an index, or the whole mapping, which has the form of an object field. */
public record MappedField(Map<?, ?> definition) {
    public static final MappedField EMPTY = new MappedField(Map.of());

    private static final Set<String> WHOLE = Set.of("byte", "short", "integer", "long", "unsigned_long");
    private static final Set<String> FRACTIONAL = Set.of("half_float", "float", "double", "scaled_float");

    /** The field type, such as {@code long}. */
    public String type() {
        return definition.get("type") instanceof String type ? type : "object";
    }

    /** Whether it can have fields of its own. */
    public boolean isObject() {
        return type().equals("object") || type().equals("nested");
    }

    public boolean isNumber() {
        return isWholeNumber() || FRACTIONAL.contains(type());
    }

    public boolean isWholeNumber() {
        return WHOLE.contains(type());
    }

    /** Whether it is a date field whose format allows only numbers. */
    public boolean isEpochDate() {
        return format().matches("epoch_\\w+");
    }

    /** The format of a date field; empty if it has the default format. */
    public String format() {
        return definition.get("format") instanceof String format ? format : "";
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

    /**
     * The fields that index this field's values too: its multi-fields, and those of the mapping that it is copied to.
     */
    public List<MappedField> furtherFields(MappedField mapping) {
        List<MappedField> further = new ArrayList<>();
        if (definition.get("fields") instanceof Map<?, ?> fields) {
            fields.values().forEach(field -> further.add(new MappedField((Map<?, ?>) field)));
        }
        if (definition.get("copy_to") instanceof List<?> names) {
            names.forEach(name -> mapping.field(name.toString()).ifPresent(further::add));
        }
        return further;
    }

    Map<?, ?> properties() {
        return definition.get("properties") instanceof Map<?, ?> properties ? properties : Map.of();
    }

    /** Whether the mapping itself may say what becomes of new fields for numbers in this object. */
    boolean hasRuleForNewNumbers() {
        return definition.entrySet().stream().anyMatch(member -> switch ((String) member.getKey()) {
            case "dynamic", "enabled" -> !"true".equals(String.valueOf(member.getValue()));
            case "dynamic_templates" -> !areOnlyForText(member.getValue());
            default -> false;
        });
    }

    /** Whether the mapping itself says what becomes of new fields for text. */
    boolean hasRuleForNewText() {
        return Stream.of("dynamic_templates", "dynamic_date_formats", "date_detection", "numeric_detection")
                .anyMatch(definition::containsKey);
    }

    /** The templates are a list of objects, each of which has one template under its name. */
    private static boolean areOnlyForText(Object templates) {
        return templates instanceof List<?> all
                && all.stream()
                        .flatMap(named -> ((Map<?, ?>) named).values().stream())
                        .allMatch(template -> "string".equals(((Map<?, ?>) template).get("match_mapping_type")));
    }
}
