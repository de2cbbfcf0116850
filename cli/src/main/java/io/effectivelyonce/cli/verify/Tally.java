package io.effectivelyonce.cli.verify;

import io.effectivelyonce.cli.output.MemoryLimit;
import io.effectivelyonce.cli.output.ReportRow;
import io.effectivelyonce.cli.output.Texts;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The results of {@code verify} for one connector or table. The totals, the verdict and the exit code of a run follow
 * from its tallies alone.
 */
final class Tally {
    /** Says how an outcome counts in the totals. The last three constants all count as not checked. */
    enum Grade {
        CORRECT,
        WRONG,
        /** The record or row is still on its way, or a run over another period can check it. */
        PENDING,
        /** Even a healthy pipeline leaves no evidence of the record or row. */
        UNCHECKABLE,
        /** Evidence that should exist is missing, so the run fails and an operator has to look. */
        UNKNOWN
    }

    /**
     * One record or row that {@code verify} prints with advice. The ID, the precaution and the alternative may be
     * empty.
     *
     * @param precaution the check that an operator must make before following the fix
     * @param alternative the fix for another cause, with that cause
     * @param values the contents of the record or row, which are printed only with {@code --values}
     */
    record Example(
            String where,
            String id,
            String why,
            String precaution,
            String fix,
            String alternative,
            Map<String, String> values) {
        Example(String where, String id, String why, String precaution, String fix, Map<String, String> values) {
            this(where, id, why, precaution, fix, "", values);
        }

        Example(String where, String id, String why, String precaution, String fix) {
            this(where, id, why, precaution, fix, Map.of());
        }

        Example withoutValues() {
            return new Example(where, id, why, precaution, fix, alternative, Map.of());
        }
    }

    /** The parts of one connector or table that were not checked. */
    record Omission(String name, List<String> parts) {
        /** Returns the form that the JSON has, as in {@code orders (2 not-read-yet, the column tags)}. */
        String json() {
            return name + " (" + String.join(", ", parts) + ")";
        }

        Stream<String> lines() {
            return parts.stream().map(part -> name + ": " + part);
        }
    }

    /** @param word the name of the outcome as the text prints it, such as {@code not-read-yet} */
    private record Outcome(Grade grade, String word) {
        /**
         * Returns the member of the JSON that counts this outcome. Related outcomes share a member, so that a script
         * needs to know only a few.
         */
        String member() {
            return switch (word) {
                case "published" -> "applied";
                case "conflicting" -> "duplicate";
                case "quarantined" -> "rejected";
                case "not-pending" -> "filtered";
                case "not-read-yet", "failed" -> "waiting";
                case "not-applied", "lost", "marked", "unknown", "cannot-know" ->
                    grade == Grade.WRONG ? "missing" : "cannot-know";
                default -> word;
            };
        }
    }

    private final String name;
    private final String connector;
    private final int maxExamples;
    private final MemoryLimit memoryOfExamples;
    private final boolean withValues;
    private final Map<Outcome, Long> counts = new LinkedHashMap<>();
    private final Map<Outcome, List<Example>> examples = new LinkedHashMap<>();
    /** The parts that were not checked, whether or not that fails the run. */
    private final Set<String> leftOut = new LinkedHashSet<>();
    /** The reasons that were given to {@link #fail}. */
    private final Set<String> problems = new LinkedHashSet<>();

    private boolean isMemoryFull;
    private long omittedExamples;
    private boolean isWhollyLeftOut;

    /** @param connector for a table, the name of the sink that copies it; otherwise the same as the name */
    Tally(String name, String connector, int maxExamples, MemoryLimit memoryOfExamples, boolean withValues) {
        this.memoryOfExamples = memoryOfExamples;
        this.name = name;
        this.connector = connector;
        this.maxExamples = maxExamples;
        this.withValues = withValues;
    }

    void add(Grade grade, Enum<?> outcome, long count) {
        if (count > 0) {
            counts.merge(new Outcome(grade, Texts.word(outcome)), count, Long::sum);
        }
    }

    void add(Grade grade, Enum<?> outcome, long count, Example example) {
        add(grade, outcome, count, () -> example);
    }

    /** The example is made only if it is shown, because that converts its record. */
    void add(Grade grade, Enum<?> outcome, long count, Supplier<Example> example) {
        add(grade, outcome, count);
        List<Example> known =
                examples.computeIfAbsent(new Outcome(grade, Texts.word(outcome)), key -> new ArrayList<>());
        if (known.size() < maxExamples && !isMemoryFull) {
            Example kept = withValues ? example.get() : example.get().withoutValues();
            // The checks need most of the memory themselves, so an example counts four times.
            isMemoryFull = !memoryOfExamples.tryAdd(4L * (300 + kept.toString().length()));
            known.add(kept);
        } else {
            omittedExamples++;
        }
    }

    long omittedExamples() {
        return omittedExamples;
    }

    /** Reports a part of the pipeline that can't be checked even if it is healthy. The run can still succeed. */
    void leaveOut(String what) {
        leftOut.add(what);
    }

    /** Says why none of a table's rows can be checked. The run can still succeed if it has checked something else. */
    void leaveOutAll(String why) {
        leaveOut("all of it, because " + why);
        isWhollyLeftOut = true;
    }

    boolean isWhollyLeftOut() {
        return isWhollyLeftOut;
    }

    /**
     * Reports a part of the pipeline that should have been checked and wasn't, with the reason. The run then exits with
     * 1.
     */
    void fail(String what, String why) {
        leaveOut(what);
        addProblem(why);
    }

    /** Adds a finding that fails the run, although it concerns no outcome. */
    void addProblem(String why) {
        problems.add(why);
    }

    long count(Grade... grades) {
        return sum(outcome -> List.of(grades).contains(outcome.grade()));
    }

    static long sum(List<Tally> tallies, Grade... grades) {
        return tallies.stream().mapToLong(each -> each.count(grades)).sum();
    }

    long total() {
        return count(Grade.values());
    }

    private long sum(Predicate<Outcome> chosen) {
        return counts.keySet().stream().filter(chosen).mapToLong(counts::get).sum();
    }

    boolean needsAttention() {
        return !problems.isEmpty() || count(Grade.WRONG, Grade.UNKNOWN) > 0;
    }

    /** Lists everything that was not checked. */
    Omission omission() {
        Stream<String> counted = counts.keySet().stream()
                .filter(outcome -> outcome.grade() != Grade.CORRECT && outcome.grade() != Grade.WRONG)
                .map(outcome -> counts.get(outcome) + " " + outcome.word());
        return new Omission(name, Stream.concat(counted, leftOut.stream()).toList());
    }

    /** @param members the names of the counts that the JSON has, even if they are zero */
    ReportRow row(String heading, List<String> members) {
        Map<String, Long> byWord = new TreeMap<>();
        counts.forEach((outcome, count) -> byWord.merge(outcome.word(), count, Long::sum));
        StringJoiner outcomes = new StringJoiner(", ");
        byWord.forEach((word, count) -> outcomes.add(count + " " + word));
        ReportRow row = new ReportRow()
                .cell(heading, name)
                .cell("total", total())
                .cell("correct", count(Grade.CORRECT))
                .cell("wrong", count(Grade.WRONG))
                .cell("not-checked", total() - count(Grade.CORRECT, Grade.WRONG))
                .cell("outcomes", outcomes);
        members.forEach(member -> row.field(member, sum(each -> each.member().equals(member))));
        return row.below("note", String.join(". ", problems))
                .field("note", String.join(". ", problems.isEmpty() ? leftOut : problems));
    }

    /**
     * Returns a row for each example. In a row, a cell or a line below appears in the text and in the JSON, and a field
     * only in the JSON.
     *
     * @param heading the first column, which is "connector" or "table"
     */
    Stream<ReportRow> examples(String heading) {
        return examples.keySet().stream()
                .flatMap(outcome -> examples.get(outcome).stream().map(example -> {
                    ReportRow row = new ReportRow()
                            .cell(heading, heading.equals("connector") ? connector : name)
                            .cell("outcome", outcome.word())
                            .field("outcome", outcome.member())
                            .field("state", outcome.word())
                            .cell("where", example.where())
                            .cell("id", example.id().isEmpty() ? null : example.id())
                            .below("why", example.why())
                            .below("first", example.precaution().isEmpty() ? null : example.precaution())
                            .below("do", example.fix());
                    if (!example.alternative().isEmpty()) {
                        row.below("or", example.alternative());
                    }
                    return withValues ? row.below("values", example.values()) : row;
                }));
    }
}
