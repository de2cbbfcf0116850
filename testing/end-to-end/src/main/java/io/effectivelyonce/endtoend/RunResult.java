package io.effectivelyonce.endtoend;

import io.effectivelyonce.endtoend.audit.AuditReport;
import io.effectivelyonce.endtoend.audit.Verdict;
import io.effectivelyonce.endtoend.environment.CommandRun;
import java.util.List;

/** The result of a run of the demo. */
record RunResult(Summary summary, AuditReport report, List<CommandRun> verified) {
    Verdict verdict() {
        // the audit ignores the dead letters of the control, but in the demo there must be none either
        boolean clean = summary.deadLettered() == 0 && verified.stream().allMatch(run -> run.exitCode() == 0);
        return clean ? report.verdict() : Verdict.BROKEN;
    }
}
