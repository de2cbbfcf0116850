package io.effectivelyonce.cli.repair;

import io.effectivelyonce.cli.decisions.Decision;
import io.effectivelyonce.cli.evidence.SinkEvidence;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.ReportRow;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.cli.status.RemovedRecords;
import java.util.ArrayList;
import java.util.List;

/** Plans to stop reporting the records that Kafka removed before the sink had processed them. */
public record AcknowledgePlanner(RepairRequest request) {

    public Plan plan() {
        Sink sink = request.sink();
        List<OffsetRange> lost = new ArrayList<>(new RemovedRecords(sink).lost());
        for (RecordPosition skipped : new SinkEvidence(sink).pendingSkips(sink.reader())) {
            if (sink.reader().find(skipped).isEmpty()) {
                lost.add(skipped.range());
            }
        }
        if (lost.isEmpty()) {
            return Plan.refused("nothing was changed, because " + sink.name() + " has no unacknowledged loss");
        }
        Section table = Section.summary(
                "lost", lost.stream().map(AcknowledgePlanner::row).toList());
        Step store = new Step.Store(lost.stream()
                .map(gap -> Decision.aboutLoss(Decision.Kind.ACKNOWLEDGED, gap, request.author()))
                .toList());
        String summary = "stop reporting these offsets as lost, which doesn't restore any record";
        return Plan.of(List.of(), summary, List.of(new Step.RequireDecisions(), store))
                .after(List.of(table));
    }

    private static ReportRow row(OffsetRange gap) {
        return new ReportRow()
                .cell("partition", gap.partition())
                .cell("first", gap.from())
                .cell("last", gap.until() - 1);
    }
}
