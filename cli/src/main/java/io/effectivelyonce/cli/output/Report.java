package io.effectivelyonce.cli.output;

import io.effectivelyonce.sink.json.JsonObjects;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The output of a command: text as it comes, or one JSON object at the end. Progress goes to the standard error. */
public final class Report implements AutoCloseable {
    private static final Duration PROGRESS_EVERY = Duration.ofSeconds(3);

    private final PrintWriter out;
    private final PrintWriter err;
    private final boolean json;
    private final Map<String, Object> members = new LinkedHashMap<>();
    private final List<String> notes = new ArrayList<>();
    private long lastProgress = System.nanoTime();
    private boolean printed;

    public Report(PrintWriter out, PrintWriter err, boolean json) {
        this.out = out;
        this.err = err;
        this.json = json;
    }

    public void field(String name, Object value) {
        members.put(name, Texts.plain(value));
        print(name + ": " + Objects.toString(Texts.plain(value), "-"));
    }

    /** All rows have the same cells. */
    public void table(String name, List<Row> rows) {
        members.put(name, rows.stream().map(Row::json).toList());
        if (rows.isEmpty()) {
            return;
        }
        List<String> headings = rows.get(0).headings();
        int[] widths = headings.stream().mapToInt(String::length).toArray();
        rows.stream()
                .map(Row::texts)
                .forEach(texts -> Arrays.setAll(
                        widths, i -> Math.max(widths[i], texts.get(i).length())));
        separate();
        print(aligned(headings, widths));
        for (Row row : rows) {
            print(aligned(row.texts(), widths));
            row.linesBelow().forEach(this::print);
        }
    }

    public void note(String sentence) {
        notes.add(sentence);
        separate();
        print(sentence);
    }

    /** To be called when work begins that reports its progress. */
    public void beginProgress() {
        lastProgress = System.nanoTime();
    }

    /** May be called often; work that ends quickly shows nothing. */
    public void progress(String activity, long done, long total) {
        if (done < total && System.nanoTime() - lastProgress > PROGRESS_EVERY.toNanos()) {
            lastProgress = System.nanoTime();
            err.println(Texts.escaped(activity) + ": " + done + " of " + total);
        }
    }

    public void error(String message) {
        members.put("error", message);
        err.println("effectively-once: " + Texts.escaped(message));
    }

    private static String aligned(List<String> texts, int[] widths) {
        return IntStream.range(0, widths.length)
                .mapToObj(
                        i -> texts.get(i) + " ".repeat(widths[i] - texts.get(i).length()))
                .collect(Collectors.joining("  "))
                .stripTrailing();
    }

    private void separate() {
        if (printed) {
            print("");
        }
    }

    private void print(String line) {
        if (!json) {
            printed = true;
            out.println(Texts.escaped(line));
        }
    }

    @Override
    public void close() {
        if (json) {
            members.put("notes", notes);
            out.println(Texts.escaped(JsonObjects.text(members)));
        }
    }
}
