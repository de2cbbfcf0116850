package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.output.Row;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Counts records by what became of them, and by what they would do. */
public final class ReplayPlan {

    private record Example(RecordPosition position, String why) {}

    private final Map<RecordState, Long> states = new EnumMap<>(RecordState.class);
    private final Map<ReplayEffect, Long> effects = new EnumMap<>(ReplayEffect.class);
    private final Map<ReplayEffect, Example> examples = new EnumMap<>(ReplayEffect.class);

    void add(Assessment assessment, ReplayEffect effect) {
        states.merge(assessment.state(), 1L, Long::sum);
        effects.merge(effect, 1L, Long::sum);
        examples.computeIfAbsent(effect, absent -> new Example(assessment.position(), effect.why(assessment.facts())));
    }

    public Verdict verdict() {
        return effects.keySet().stream()
                .map(ReplayEffect::verdict)
                .max(Comparator.naturalOrder())
                .orElse(Verdict.SAFE);
    }

    public void print(Report report) {
        report.field("verdict", verdict());
        report.table("found", stateRows());
        report.table(
                "records",
                effects.keySet().stream()
                        .map(effect -> new Row()
                                .cell("records", effects.get(effect))
                                .cell("verdict", effect.verdict())
                                .cell("first", examples.get(effect).position())
                                .below("would", effect.text())
                                .below("why", examples.get(effect).why()))
                        .toList());
    }

    /** A row for each state that the records are in, with their number. */
    public static List<Row> states(List<Assessment> records) {
        ReplayPlan plan = new ReplayPlan();
        records.forEach(each -> plan.states.merge(each.state(), 1L, Long::sum));
        return plan.stateRows();
    }

    private List<Row> stateRows() {
        return states.entrySet().stream()
                .map(each -> new Row().cell("records", each.getValue()).cell("outcome", each.getKey()))
                .toList();
    }
}
