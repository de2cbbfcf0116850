package io.effectivelyonce.cli.output;

import io.effectivelyonce.core.PrintableText;
import io.effectivelyonce.sink.json.JsonObjects;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.KafkaException;

/**
 * Writes the output of a subcommand, either as text while it runs or as one JSON object at its end. Progress goes to
 * standard error.
 */
public final class Report implements AutoCloseable {
    private static final Duration PROGRESS_EVERY = Duration.ofSeconds(3);

    /** The lines with these names are prose, which may be wrapped. Other lines may have to be pasted. */
    private static final Set<String> PROSE = Set.of("why", "would", "risk", "invalid", "decisions", "note");

    private final PrintWriter out;
    private final PrintWriter err;
    private final boolean json;

    /** The members of the JSON object. */
    private final Map<String, Object> members = new LinkedHashMap<>();

    private final List<String> messages = new ArrayList<>();

    /** When each activity began, or last printed a line, in nanoseconds. */
    private final Map<String, Long> lastLineNanos = new ConcurrentHashMap<>();

    private final Set<String> warnings = ConcurrentHashMap.newKeySet();
    private final LongSupplier nanoTime;

    /** Whether the next section needs an empty line above it. */
    private boolean printed;

    /** What precedes the next member of the JSON object. */
    private String beforeMember = "{";

    private boolean namesSkippedChecks;
    private volatile String progressPrefix = "";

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

    /** Prints a line with this name for each sentence. The JSON output has them as one text, if there are any. */
    public void sentences(String name, List<String> sentences) {
        if (!sentences.isEmpty()) {
            members.put(name, String.join(". ", sentences));
            separate();
            sentences.forEach(sentence -> print(name + ": " + sentence));
        }
    }

    /** Prints validation errors like {@link #sentences}, but with the text to paste on indented lines. */
    public void validationErrors(String name, List<String> errors) {
        if (!errors.isEmpty()) {
            members.put(name, String.join(". ", errors));
            separate();
            errors.forEach(
                    error -> (name + ": " + error.replace("\n", "\n  ")).lines().forEach(this::print));
        }
    }

    /** Prints a line with this name for each sentence. The JSON output has them as an array, even if there are none. */
    public void lines(String name, List<String> sentences) {
        sentences(name, sentences);
        members.put(name, sentences);
    }

    /** Adds a member to the JSON output, and prints nothing in the text output. */
    public void json(String name, Object value) {
        members.put(name, value);
    }

    /** Prints a line directly above the next table. The JSON output doesn't have it. */
    public void caption(String text) {
        separate();
        print(text);
        printed = false;
    }

    /** Prints a table, whose rows must all have the same columns. */
    public void table(String name, List<ReportRow> rows) {
        members.put(name, rows.stream().map(ReportRow::json).toList());
        printRows(rows);
    }

    /**
     * Prints a table of which the text output has at most twenty rows, with the urgent ones first. The JSON output has
     * all rows.
     */
    public void summary(String name, List<ReportRow> rows, Predicate<ReportRow> urgent) {
        members.put(name, rows.stream().map(ReportRow::json).toList());
        try (ReportTable table = new ReportTable.Summary(this, urgent)) {
            rows.forEach(table::add);
        }
    }

    /** Begins a {@link #table} that may be too large for the memory. Its name must not be used again. */
    public ReportTable beginTable(String name) {
        return json ? beginArray(name) : new ReportTable.Whole(this);
    }

    /** Begins a {@link #summary} of rows that may be too many for the memory. Its name must not be used again. */
    public ReportTable beginSummary(String name, Predicate<ReportRow> urgent) {
        return json ? beginArray(name) : new ReportTable.Summary(this, urgent);
    }

    /** Writes a member of the JSON object at once, before those that are written at the end. */
    private ReportTable beginArray(String name) {
        out.print(beforeMember + JsonObjects.text(name) + ":[");
        beforeMember = ",";
        return new ReportTable() {
            private String separator = "";

            @Override
            public void add(ReportRow row) {
                out.print(separator + PrintableText.of(JsonObjects.text(row.json())));
                separator = ",";
            }

            @Override
            public void close() {
                out.print("]");
            }
        };
    }

    void printRows(List<ReportRow> rows) {
        if (rows.isEmpty()) {
            return;
        }
        List<String> headings = rows.get(0).headings();
        int[] widths = headings.stream().mapToInt(String::length).toArray();
        for (ReportRow row : rows) {
            List<String> texts = row.texts();
            Arrays.setAll(widths, i -> Math.max(widths[i], texts.get(i).length()));
        }
        String format =
                Arrays.stream(widths).mapToObj(width -> "%-" + width + "s").collect(Collectors.joining("  "));
        separate();
        print(format.formatted(headings.toArray()).stripTrailing());
        for (ReportRow row : rows) {
            print(format.formatted(row.texts().toArray()).stripTrailing());
            row.forEachLineBelow((name, line) -> printWrapped(line, "    ", PROSE.contains(name)));
        }
    }

    /** Prints a paragraph for the operator. The JSON output has all of them in the array {@code notes}. */
    public void message(String sentence) {
        messages.add(sentence);
        separate();
        printWrapped(sentence, "", true);
    }

    /** Prints a heading and a line for each item, if there are any. The JSON output doesn't have them. */
    public void list(String heading, List<String> items) {
        if (!items.isEmpty()) {
            print(heading);
            items.forEach(item -> printWrapped("  " + item, "    ", true));
        }
    }

    /** Begins each further line of progress with this connector's name. */
    public void nameInProgress(String connector) {
        progressPrefix = connector + ": ";
    }

    /**
     * Restarts the progress timer of an activity. Each activity has a separate timer, so that a long job of many short
     * reads still shows progress.
     */
    public void beginProgress(String activity) {
        lastLineNanos.put(activity, nanoTime.getAsLong());
    }

    /**
     * Prints an activity's progress at most every three seconds, so that quick work prints nothing. A total of
     * {@code Long.MAX_VALUE} means unknown.
     */
    public void progress(String activity, long done, long total) {
        long now = nanoTime.getAsLong();
        if (done < total && now - lastLineNanos.computeIfAbsent(activity, first -> now) > PROGRESS_EVERY.toNanos()) {
            beginProgress(activity);
            err.println(PrintableText.of(progressPrefix + activity) + ": " + done
                    + (total == Long.MAX_VALUE ? "" : " of " + total));
        }
    }

    /** Prints a warning to standard error, once however many checks run into its cause. */
    public void warn(String message) {
        warnOnce(message, message);
    }

    /** Prints only the first of the warnings that have this cause. */
    public void warnOnce(String cause, String message) {
        if (warnings.add(cause)) {
            err.println("effectively-once: warning: " + PrintableText.of(message));
        }
    }

    public void nameSkippedChecks(boolean wanted) {
        namesSkippedChecks = wanted;
    }

    /** Returns the check's result, or the fallback if a server, a secret or a permission is unavailable here. */
    public <T> T check(String subject, Supplier<T> check, T fallback) {
        try {
            return check.get();
        } catch (CommandException | KafkaException e) {
            skipped(subject, Texts.reasonOf(e));
            return fallback;
        }
    }

    /** Reports a skipped check once on standard error, if the operator has asked for that. */
    public void skipped(String subject, String reason) {
        if (namesSkippedChecks && warnings.add(subject)) {
            err.println(PrintableText.of("effectively-once: did not check " + subject + ": " + reason));
        }
    }

    public void error(String message) {
        members.put("error", message);
        err.println("effectively-once: " + PrintableText.of(message));
    }

    /** A line that contains a command is not wrapped, so that the operator can paste it. */
    private void printWrapped(String line, String indent, boolean isProse) {
        boolean mayWrap = isProse && !line.contains("effectively-once ") && !line.contains(", add: ");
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

    void print(String line) {
        if (!json) {
            printed = true;
            out.println(PrintableText.of(line));
        }
    }

    @Override
    public void close() {
        if (json) {
            members.put("notes", messages);
            out.println(
                    beforeMember + PrintableText.of(JsonObjects.text(members).substring(1)));
        }
    }
}
