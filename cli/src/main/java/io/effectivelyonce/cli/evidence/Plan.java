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
    private final Map<Prospect, Long> prospects = new EnumMap<>(Prospect.class);
    private final Map<Prospect, Example> examples = new EnumMap<>(Prospect.class);

    void add(Assessment assessment, Prospect prospect) {
        states.merge(assessment.state(), 1L, Long::sum);
        prospects.merge(prospect, 1L, Long::sum);
        examples.computeIfAbsent(prospect, absent -> new Example(assessment.place(), prospect.why(assessment.facts())));
    }

    public Verdict verdict() {
        return prospects.keySet().stream()
                .map(Prospect::verdict)
                .max(Comparator.naturalOrder())
                .orElse(Verdict.SAFE);
    }

    public void print(Report report) {
        report.field("verdict", verdict());
        printStates(states, report);
        report.table(
                "records",
                prospects.keySet().stream()
                        .map(prospect -> new Row()
                                .cell("records", prospects.get(prospect))
                                .cell("verdict", prospect.verdict())
                                .cell("first", examples.get(prospect).place())
                                .below("would", prospect.text())
                                .below("why", examples.get(prospect).why()))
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
