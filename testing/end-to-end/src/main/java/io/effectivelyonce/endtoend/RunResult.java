package io.effectivelyonce.endtoend;

import io.effectivelyonce.endtoend.audit.AuditReport;
import io.effectivelyonce.endtoend.environment.CommandRun;
import java.util.List;

/** The result of a run of the demo. */
record RunResult(Summary summary, AuditReport report, List<CommandRun> verified) {
    /** Whether every guarantee was kept, and the faults were effective. */
    boolean holds() {
        // the audit ignores the dead letters of the control, but in the demo there must be none either
        return report.holds()
                && summary.deadLettered() == 0
                && verified.stream().allMatch(run -> run.exitCode() == 0);
    }
}
