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
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The output of a command: text as it comes, or one JSON object at the end. Progress goes to the standard error. */
public final class Report implements AutoCloseable {
    private static final Duration PROGRESS_EVERY = Duration.ofSeconds(3);
    private static final int SUMMARY_ROWS = 20;
    private static final Pattern SENTENCE = Pattern.compile("  (why|would|risk|invalid|decisions|note): ");

    private final PrintWriter out;
    private final PrintWriter err;
    private final boolean json;
    private final Map<String, Object> members = new LinkedHashMap<>();
    private final List<String> notes = new ArrayList<>();
    private final Map<String, Long> lastProgress = new ConcurrentHashMap<>();
    private final LongSupplier nanoTime;
    private boolean printed;

    public Report(PrintWriter out, PrintWriter err, boolean json) {
        this(out, err, json, System::nanoTime);
    }

    Report(PrintWriter out, PrintWriter err, boolean json, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.out = out;
        this.err = err;
        this.json = json;
    }

    public void field(String name, Object value) {
        members.put(name, Texts.plain(value));
        print(name + ": " + Objects.toString(Texts.plain(value), "-"));
    }

    /** A member that only JSON has. */
    public void json(String name, Object value) {
        members.put(name, value);
    }

    /** All rows have the same cells. */
    public void table(String name, List<Row> rows) {
        members.put(name, rows.stream().map(Row::json).toList());
        printRows(rows);
    }

    /** The same, but the text has only the first rows of those that matter most. */
    public void summary(String name, List<Row> rows, Predicate<Row> urgent) {
        members.put(name, rows.stream().map(Row::json).toList());
        if (rows.size() <= SUMMARY_ROWS) {
            printRows(rows);
            return;
        }
        printRows(Stream.concat(rows.stream().filter(urgent), rows.stream().filter(urgent.negate()))
                .limit(SUMMARY_ROWS)
                .toList());
        print("and " + (rows.size() - SUMMARY_ROWS) + " more; --json lists all");
    }

    private void printRows(List<Row> rows) {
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
            row.linesBelow()
                    .forEach(line ->
                            printWrapped(line, "    ", SENTENCE.matcher(line).lookingAt()));
        }
    }

    public void note(String sentence) {
        notes.add(sentence);
        separate();
        // a command stays on one line, so that it can be pasted
        printWrapped(sentence, "", !sentence.contains("effectively-once ") && !sentence.contains(", add: "));
    }

    /** Each activity has its own clock, so that long work shows although it consists of short reads. */
    public void beginProgress(String activity) {
        lastProgress.put(activity, nanoTime.getAsLong());
    }

    /** May be called often; work that ends quickly shows nothing. The largest total stands for an unknown one. */
    public void progress(String activity, long done, long total) {
        long now = nanoTime.getAsLong();
        if (done < total && now - lastProgress.computeIfAbsent(activity, first -> now) > PROGRESS_EVERY.toNanos()) {
            beginProgress(activity);
            err.println(Texts.escaped(activity) + ": " + done + (total == Long.MAX_VALUE ? "" : " of " + total));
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

    private void printWrapped(String line, String indent, boolean mayWrap) {
        String columns = System.getenv().getOrDefault("COLUMNS", "");
        (mayWrap && columns.matches("[1-9]\\d{1,3}")
                        ? Texts.wrapped(line, Integer.parseInt(columns), indent)
                        : List.of(line))
                .forEach(this::print);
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
