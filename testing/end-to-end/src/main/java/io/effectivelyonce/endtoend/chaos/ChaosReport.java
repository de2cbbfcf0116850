package io.effectivelyonce.endtoend.chaos;

import io.effectivelyonce.endtoend.audit.AuditReport;
import io.effectivelyonce.endtoend.audit.AuditSection;
import io.effectivelyonce.endtoend.audit.AuditTable;
import io.effectivelyonce.endtoend.audit.ViolationKind;
import java.util.ArrayList;
import java.util.List;

/** The text that is printed at the end of a round. */
final class ChaosReport {
    private ChaosReport() {}

    static List<String> of(Round.Result round) {
        ChaosResult result = round.result();
        AuditReport report = result.report();
        List<String> lines = new ArrayList<>(AuditTable.of(report, AuditSection.values()));
        lines.add("");
        List<String> counts = new ArrayList<>();
        for (ViolationKind kind : ViolationKind.values()) {
            counts.add(kind.label() + " " + report.counts().get(kind));
        }
        lines.add(String.join(", ", counts));
        lines.add(
                ("%s events, %s published again, %d faults, %d restarts by the operator, %d transactions of the broker hung; the"
                                + " control, without claims, doubled %s invoices")
                        .formatted(
                                AuditTable.number(result.events()),
                                AuditTable.number(result.republished()),
                                round.faults(),
                                result.restarts(),
                                result.aborted(),
                                AuditTable.number(report.doubledByControl())));
        lines.addAll(report.complaints());
        result.failedSinks().forEach(failed -> lines.add("A sink has failed: " + failed));
        result.alarms().forEach(alarm -> lines.add("verify has raised an alarm about " + alarm));
        return lines;
    }
}
