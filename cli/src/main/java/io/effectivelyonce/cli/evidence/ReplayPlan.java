package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.output.ReportRow;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Counts the records that a sink would read, by their state and by their {@link ReplayEffect}. The worst effect gives
 * the verdict. A record that would undo a later event besides another harm is counted under both.
 */
public final class ReplayPlan {
    private final Map<RecordState, Long> states = new EnumMap<>(RecordState.class);
    private final Map<ReplayEffect, Long> effects = new EnumMap<>(ReplayEffect.class);
    private final Map<ReplayEffect, RecordEvidence> examples = new EnumMap<>(ReplayEffect.class);
    private Optional<String> remark = Optional.empty();

    /** @param isLeftOpen accepts the open dead letters that the repair moves the offset past without writing them */
    void add(RecordEvidence record, Predicate<RecordEvidence> isLeftOpen) {
        ReplayEffect effect = ReplayEffect.of(record);
        if (ReplayRules.trustsOtherVersions(ReplayRules.byItself(record), record)) {
            effect = ReplayEffect.OVERWRITE;
        }
        if (effect.verdict == ReplayEffect.Verdict.SAFE && isLeftOpen.test(record)) {
            effect = ReplayEffect.LEFT_OPEN;
        }
        states.merge(record.state(), 1L, Long::sum);
        count(effect, record);
        if (effect != ReplayEffect.UNDO && LateWrite.undoesLater(record)) {
            count(ReplayEffect.UNDO, record);
        }
        remark = remark.or(() -> Lateness.beforeUnread(record).remark());
    }

    private void count(ReplayEffect effect, RecordEvidence record) {
        effects.merge(effect, 1L, Long::sum);
        examples.putIfAbsent(effect, record);
    }

    public RiskFlag neededFlag() {
        return effects.keySet().stream()
                .map(ReplayEffect::neededFlag)
                .max(Comparator.naturalOrder())
                .orElse(RiskFlag.NONE);
    }

    private ReplayEffect.Verdict verdict() {
        return effects.keySet().stream()
                .map(effect -> effect.verdict)
                .max(Comparator.naturalOrder())
                .orElse(ReplayEffect.Verdict.SAFE);
    }

    public void print(Report report) {
        report.field("verdict", verdict());
        print(report, "What has become of the records so far:", "found", states(states));
        print(
                report,
                "What they would do if the sink read them now, with the first record of each kind:",
                "records",
                effects.keySet().stream().map(this::row).toList());
        remark.filter(line -> neededFlag() == RiskFlag.NONE).ifPresent(report::message);
    }

    private static void print(Report report, String caption, String name, List<ReportRow> rows) {
        if (!rows.isEmpty()) {
            report.caption(caption);
        }
        report.table(name, rows);
    }

    private ReportRow row(ReplayEffect effect) {
        return new ReportRow()
                .cell("records", effects.get(effect))
                .cell("verdict", effect.verdict)
                .cell("first", examples.get(effect).position())
                .below("would", effect.text)
                .below("why", effect.why(examples.get(effect)));
    }

    /** Returns a row for each state that the records are in, with the number of those records. */
    public static List<ReportRow> states(List<RecordEvidence> records) {
        Map<RecordState, Long> states = new EnumMap<>(RecordState.class);
        records.forEach(each -> states.merge(each.state(), 1L, Long::sum));
        return states(states);
    }

    public static List<ReportRow> states(Map<RecordState, Long> states) {
        return states.entrySet().stream()
                .map(each -> new ReportRow().cell("records", each.getValue()).cell("outcome", each.getKey()))
                .toList();
    }
}
