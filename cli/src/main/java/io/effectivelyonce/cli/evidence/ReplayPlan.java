package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.evidence.WriteEffect.Writer;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.output.ReportRow;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Counts the records that a sink would read, by their state and by their {@link EffectKind}. The worst effect
 * determines the verdict. A record that would undo a later event and also cause another kind of harm is counted under
 * both.
 */
public final class ReplayPlan {
    private record Example(RecordPosition position, String why) {}

    private final Map<RecordState, Long> states = new EnumMap<>(RecordState.class);
    private final Map<EffectKind, Long> effects = new EnumMap<>(EffectKind.class);
    private final Map<EffectKind, Example> examples = new EnumMap<>(EffectKind.class);
    private RiskFlag neededFlag = RiskFlag.NONE;
    private Optional<String> remark = Optional.empty();

    /** @param isLeftOpen whether the repair moves the offset past the record's open dead letter without writing it */
    void add(AssessedWrite write, boolean isLeftOpen) {
        WriteEffect effect = WriteEffect.of(write, Writer.TASK);
        RecordPosition position = write.record().position();
        states.merge(write.record().state(), 1L, Long::sum);
        effect.outOfOrder().ifPresent(why -> count(EffectKind.UNDO, position, why));
        if (effect.neededFlag() == RiskFlag.NONE && isLeftOpen) {
            count(EffectKind.LEFT_OPEN, position, write.record().why());
        } else if (effect.neededFlag() != RiskFlag.OUT_OF_ORDER) {
            count(effect.kind(), position, effect.why());
        }
        neededFlag = neededFlag.includes(effect.neededFlag()) ? neededFlag : effect.neededFlag();
        remark = remark.or(effect::remark);
    }

    private void count(EffectKind kind, RecordPosition position, String why) {
        effects.merge(kind, 1L, Long::sum);
        examples.putIfAbsent(kind, new Example(position, why));
    }

    public RiskFlag neededFlag() {
        return neededFlag;
    }

    private EffectKind.Verdict verdict() {
        return effects.keySet().stream()
                .map(effect -> effect.verdict)
                .max(Comparator.naturalOrder())
                .orElse(EffectKind.Verdict.SAFE);
    }

    public void print(Report report) {
        report.field("verdict", verdict());
        print(report, "What has happened to the records so far:", "found", states(states));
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

    private ReportRow row(EffectKind effect) {
        return new ReportRow()
                .cell("records", effects.get(effect))
                .cell("verdict", effect.verdict)
                .cell("first", examples.get(effect).position())
                .below("would", effect.text)
                .below("why", examples.get(effect).why());
    }

    public static List<ReportRow> states(Map<RecordState, Long> states) {
        return states.entrySet().stream()
                .map(each -> new ReportRow().cell("records", each.getValue()).cell("outcome", each.getKey()))
                .toList();
    }
}
