package io.effectivelyonce.cli.output;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/** Named values in their order: a line of a table, and an object in JSON. */
public final class Row {
    private final Map<String, Object> cells = new LinkedHashMap<>();
    private final Map<String, Object> below = new LinkedHashMap<>();
    private final Map<String, Object> fields = new LinkedHashMap<>();

    public Row cell(String name, Object value) {
        cells.put(name, Texts.plain(value));
        return this;
    }

    /** A value that is too long for a column, and gets a line below the row unless it is empty. A map gets one for each entry. */
    public Row below(String name, Object value) {
        below.put(name, Texts.plain(value));
        return this;
    }

    /** A value that only JSON has. There it replaces a cell of the same name. */
    public Row field(String name, Object value) {
        fields.put(name, Texts.plain(value));
        return this;
    }

    /** Whether it has a value of this name below it. */
    public boolean has(String name) {
        return !Objects.toString(below.get(name), "").isEmpty();
    }

    List<String> headings() {
        return cells.keySet().stream()
                .map(name -> name.toUpperCase(Locale.ROOT))
                .toList();
    }

    List<String> texts() {
        return cells.values().stream()
                .map(value -> Texts.escaped(Objects.toString(value, "-")))
                .toList();
    }

    List<String> linesBelow() {
        List<String> lines = new ArrayList<>();
        below.forEach((name, value) -> {
            if (value instanceof Map<?, ?> entries) {
                entries.forEach((key, each) -> lines.add("    " + key + " = " + each));
            } else if (value != null && !value.toString().isEmpty()) {
                lines.add("  " + name + ": " + value);
            }
        });
        return lines;
    }

    public Map<String, Object> json() {
        Map<String, Object> all = new LinkedHashMap<>(cells);
        all.putAll(below);
        all.putAll(fields);
        return all;
    }
}
