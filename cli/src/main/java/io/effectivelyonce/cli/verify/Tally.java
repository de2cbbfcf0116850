package io.effectivelyonce.cli.verify;

import io.effectivelyonce.cli.output.Row;
import io.effectivelyonce.cli.output.Texts;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** All that was found about one connector or table. The counts, the last line and the exit code of a run follow from its tallies alone. */
final class Tally {
    private static final int EXAMPLES = 3;

    /** How an outcome counts. The last three are the ways of being not checked. */
    enum Standing {
        CORRECT,
        WRONG,
        /** It is on its way, or a run over another period can check it. */
        PENDING,
        /** A healthy pipeline leaves no evidence of it either. */
        UNCHECKABLE,
        /** There should be evidence, so somebody has to look. */
        DOUBTFUL
    }

    /**
     * @param word the word that every command has for the outcome
     * @param column the member of the JSON that counts it, which may count other outcomes too
     */
    record Outcome(Standing standing, Enum<?> word, String column) {}

    /** @param values contents of the record or row, which are printed only on request */
    record Example(
            String where,
            Optional<String> id,
            String why,
            Optional<String> precaution,
            String remedy,
            Map<String, String> values) {}

    final String name;

    private final String connector;
    private final Map<Outcome, Long> counts = new LinkedHashMap<>();
    private final Map<Outcome, List<Example>> examples = new LinkedHashMap<>();
    private final Set<String> leftOut = new LinkedHashSet<>();
    private final Set<String> problems = new LinkedHashSet<>();

    /** @param connector the same as the name, or the sink that follows the table */
    Tally(String name, String connector) {
        this.name = name;
        this.connector = connector;
    }

    void add(Outcome outcome, long count) {
        if (count > 0) {
            counts.merge(outcome, count, Long::sum);
        }
    }

    void add(Outcome outcome, long count, Supplier<Example> example) {
        add(outcome, count);
        List<Example> known = examples.computeIfAbsent(outcome, absent -> new ArrayList<>());
        if (known.size() < EXAMPLES) {
            known.add(example.get());
        }
    }

    /** Names something that can't be checked in a healthy pipeline either. */
    void leaveOut(String what) {
        leftOut.add(what);
    }

    /** Names something that should have been checked and wasn't, with the reason. The run is not green then. */
    void fail(String what, String why) {
        leaveOut(what);
        problems.add(why);
    }

    long count(Standing... standings) {
        return sum(outcome -> List.of(standings).contains(outcome.standing()));
    }

    long total() {
        return count(Standing.values());
    }

    private long sum(Predicate<Outcome> chosen) {
        return counts.keySet().stream().filter(chosen).mapToLong(counts::get).sum();
    }

    boolean needsAttention() {
        return !problems.isEmpty() || count(Standing.WRONG, Standing.DOUBTFUL) > 0;
    }

    /** Everything that was not checked, as in {@code orders (2 not-read-yet, the column tags)}. */
    Optional<String> omissions() {
        Stream<String> counted = counts.keySet().stream()
                .filter(outcome -> outcome.standing().compareTo(Standing.WRONG) > 0)
                .map(outcome -> counts.get(outcome) + " " + Texts.word(outcome.word()));
        return Optional.of(Stream.concat(counted, leftOut.stream()).collect(Collectors.joining(", ")))
                .filter(text -> !text.isEmpty())
                .map(text -> name + " (" + text + ")");
    }

    Row row(String heading, List<String> columns) {
        Map<String, Long> words = new TreeMap<>();
        counts.forEach((outcome, count) -> words.merge(Texts.word(outcome.word()), count, Long::sum));
        Row row = new Row()
                .cell(heading, name)
                .cell("total", total())
                .cell("correct", count(Standing.CORRECT))
                .cell("wrong", count(Standing.WRONG))
                .cell("not-checked", total() - count(Standing.CORRECT, Standing.WRONG))
                .cell(
                        "outcomes",
                        words.keySet().stream()
                                .map(word -> words.get(word) + " " + word)
                                .collect(Collectors.joining(", ")));
        columns.forEach(
                column -> row.field(column, sum(outcome -> outcome.column().equals(column))));
        return row.below("note", String.join(". ", problems))
                .field("note", String.join(". ", problems.isEmpty() ? leftOut : problems));
    }

    Stream<Row> examples(String heading, boolean withValues) {
        return examples.keySet().stream()
                .flatMap(outcome -> examples.get(outcome).stream().map(example -> {
                    Row row = new Row()
                            .cell(heading, heading.equals("connector") ? connector : name)
                            .cell("outcome", outcome.word())
                            .field("outcome", outcome.column())
                            .field("state", outcome.word())
                            .cell("where", example.where())
                            .cell("id", example.id())
                            .below("why", example.why())
                            .below("first", example.precaution())
                            .below("do", example.remedy());
                    return withValues ? row.below("values", example.values()) : row;
                }));
    }
}
