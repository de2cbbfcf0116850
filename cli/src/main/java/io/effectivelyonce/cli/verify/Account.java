package io.effectivelyonce.cli.verify;

import io.effectivelyonce.cli.output.Row;
import io.effectivelyonce.cli.output.Texts;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The outcomes of one connector's records or rows, with a few examples of each. */
final class Account {
    static final int EXAMPLES = 3;

    /** @param values contents of the record or row, which are printed only on request */
    record Example(
            String where,
            Optional<String> id,
            String why,
            Optional<String> precaution,
            String remedy,
            Map<String, String> values) {
        Example(String where, Optional<String> id, String why, String remedy, Map<String, String> values) {
            this(where, id, why, Optional.empty(), remedy, values);
        }
    }

    final String name;

    private final Map<Outcome, Long> counts = new EnumMap<>(Outcome.class);
    private final Map<Outcome, List<Example>> examples = new EnumMap<>(Outcome.class);
    private final List<String> notes = new ArrayList<>();
    private boolean incomplete;

    Account(String name) {
        this.name = name;
    }

    void add(Outcome outcome, long count) {
        counts.merge(outcome, count, Long::sum);
    }

    void add(Outcome outcome, long count, Supplier<Example> example) {
        add(outcome, count);
        List<Example> known = examples.computeIfAbsent(outcome, absent -> new ArrayList<>());
        if (known.size() < EXAMPLES) {
            known.add(example.get());
        }
    }

    void note(String text) {
        notes.add(text);
    }

    /** Says what couldn't be checked, and can't be counted either. */
    void leaveOut(String why) {
        incomplete = true;
        note(why);
    }

    long count(Outcome outcome) {
        return counts.getOrDefault(outcome, 0L);
    }

    long total() {
        return counts.values().stream().mapToLong(Long::longValue).sum();
    }

    boolean isComplete() {
        return !incomplete && counts.keySet().stream().allMatch(each -> each.isAccountedFor() || count(each) == 0);
    }

    Row row(String heading, List<Outcome> columns) {
        Row row = new Row().cell(heading, name).cell("total", total());
        columns.forEach(outcome -> row.cell(Texts.word(outcome), count(outcome)));
        return row.below("note", String.join(". ", notes));
    }

    List<Row> examples(String heading, boolean withValues) {
        List<Row> rows = new ArrayList<>();
        examples.forEach((outcome, each) -> each.forEach(example -> {
            Row row = new Row()
                    .cell(heading, name)
                    .cell("outcome", outcome)
                    .cell("where", example.where())
                    .cell("id", example.id())
                    .below("why", example.why())
                    .below("first", example.precaution())
                    .below("do", example.remedy());
            rows.add(withValues ? row.below("values", example.values()) : row);
        }));
        return rows;
    }
}
