package io.effectivelyonce.cli.output;

import io.effectivelyonce.core.PrintableText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;

/**
 * One row of the CLI's output. It is printed as a line of a table with further lines below it, or as an object in the
 * JSON output.
 */
public final class ReportRow {
    private final Map<String, Object> cells = new LinkedHashMap<>();
    private final Map<String, Object> below = new LinkedHashMap<>();
    private final Map<String, Object> fields = new LinkedHashMap<>();
    private final Map<String, List<String>> continuations = new LinkedHashMap<>();
    private final List<String> lastLines = new ArrayList<>();

    public ReportRow cell(String name, Object value) {
        cells.put(name, Texts.plain(value));
        return this;
    }

    /**
     * Adds a value that is too long for a column. Unless it is empty, it is printed on a line below the row; a map gets
     * a line for each entry.
     */
    public ReportRow below(String name, Object value) {
        below.put(name, Texts.plain(value));
        return this;
    }

    /** Continues a value from {@link #below} with lines to paste, which are never wrapped. */
    public void continued(String name, List<String> lines) {
        if (!lines.isEmpty()) {
            continuations.put(name, lines);
            fields.put(name, below.get(name) + "\n" + String.join("\n", lines));
        }
    }

    /** Ends the row with a line for each sentence. The JSON output has them as one text, if there are any. */
    public void sentences(String name, List<String> sentences) {
        if (!sentences.isEmpty()) {
            fields.put(name, String.join(". ", sentences));
            sentences.forEach(sentence -> lastLines.add("  " + name + ": " + sentence));
        }
    }

    /** Adds a value that only the JSON output has, where it replaces a cell of the same name. */
    public ReportRow field(String name, Object value) {
        fields.put(name, Texts.plain(value));
        return this;
    }

    /** Returns whether a line with this name is printed below the row. */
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
                .map(value -> PrintableText.of(Objects.toString(value, "-")))
                .toList();
    }

    /** Passes each line to the printer, together with the name under which it was added. */
    void forEachLineBelow(BiConsumer<String, String> printer) {
        below.forEach((name, value) -> {
            if (value instanceof Map<?, ?> entries) {
                entries.forEach((key, each) -> printer.accept(name, "    " + key + " = " + each));
            } else if (value != null && !value.toString().isEmpty()) {
                printer.accept(name, "  " + name + ": " + value);
                continuations.getOrDefault(name, List.of()).forEach(line -> printer.accept("", "    " + line));
            }
        });
        lastLines.forEach(line -> printer.accept("", line));
    }

    public Map<String, Object> json() {
        Map<String, Object> all = new LinkedHashMap<>(cells);
        all.putAll(below);
        all.putAll(fields);
        return all;
    }
}
