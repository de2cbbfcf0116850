package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.kafka.Place;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.output.Row;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Counts records by what became of them, and by what they would do. */
public final class Plan {

    private record Example(Place place, String why) {}

    private final Map<State, Long> states = new EnumMap<>(State.class);
    private final Map<ReplayEffect, Long> effects = new EnumMap<>(ReplayEffect.class);
    private final Map<ReplayEffect, Example> examples = new EnumMap<>(ReplayEffect.class);

    void add(Assessment assessment, ReplayEffect effect) {
        states.merge(assessment.state(), 1L, Long::sum);
        effects.merge(effect, 1L, Long::sum);
        examples.computeIfAbsent(effect, absent -> new Example(assessment.place(), effect.why(assessment.facts())));
    }

    public Verdict verdict() {
        return effects.keySet().stream()
                .map(ReplayEffect::verdict)
                .max(Comparator.naturalOrder())
                .orElse(Verdict.SAFE);
    }

    public void print(Report report) {
        report.field("verdict", verdict());
        printStates(states, report);
        report.table(
                "records",
                effects.keySet().stream()
                        .map(effect -> new Row()
                                .cell("records", effects.get(effect))
                                .cell("verdict", effect.verdict())
                                .cell("first", examples.get(effect).place())
                                .below("would", effect.text())
                                .below("why", examples.get(effect).why()))
                        .toList());
    }

    /** Prints how many of the records are in each state. */
    public static void printStates(List<Assessment> records, Report report) {
        Map<State, Long> states = new EnumMap<>(State.class);
        records.forEach(each -> states.merge(each.state(), 1L, Long::sum));
        printStates(states, report);
    }

    private static void printStates(Map<State, Long> states, Report report) {
        report.table(
                "found",
                states.entrySet().stream()
                        .map(each -> new Row().cell("records", each.getValue()).cell("outcome", each.getKey()))
                        .toList());
    }
}
