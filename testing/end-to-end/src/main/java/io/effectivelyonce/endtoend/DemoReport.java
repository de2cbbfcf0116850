package io.effectivelyonce.endtoend;

import io.effectivelyonce.endtoend.audit.AuditSection;
import io.effectivelyonce.endtoend.audit.AuditTable;
import java.util.ArrayList;
import java.util.List;

/** The text that is printed at the end of the demo. */
final class DemoReport {
    private DemoReport() {}

    static List<String> of(RunResult result) {
        Summary summary = result.summary();
        List<String> lines = new ArrayList<>(AuditTable.of(
                result.report(),
                AuditSection.EFFECTS,
                AuditSection.MAILS,
                AuditSection.DOCUMENTS,
                AuditSection.COPIES,
                AuditSection.DEAD_LETTERS));
        lines.add("");
        lines.add("%s kills of the worker, %s sinks sent back to the beginning, %s events published again"
                .formatted(summary.kills(), summary.offsetResets(), AuditTable.number(summary.republished())));
        lines.add(
                ("%s duplicates and %s stale versions refused, at least; the controls, without claims and without keys, doubled %s"
                                + " invoices and %s mails")
                        .formatted(
                                AuditTable.number(summary.sink().duplicates()),
                                AuditTable.number(summary.documents().stale()),
                                AuditTable.number(summary.control().doubled()),
                                AuditTable.number(summary.mails().controlDoubled())));
        lines.addAll(result.report().complaints());
        lines.add("");
        lines.add("You can ask the same about a pipeline of your own:");
        result.verified().forEach(run -> lines.addAll(List.of("", run.toString())));
        return lines;
    }
}
