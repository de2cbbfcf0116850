package io.effectivelyonce.endtoend.chaos;

import io.effectivelyonce.endtoend.audit.AuditReport;
import io.effectivelyonce.endtoend.audit.Verdict;
import java.util.List;

/**
 * The result of a run.
 *
 * @param report the findings of the audit
 * @param failedSinks tasks of sinks that failed; there must be none, because a sink waits until an outage is over
 * @param restarts how often a failed connector or task was restarted, including sources
 * @param aborted hanging transactions of the broker that were aborted
 * @param events events that the shop committed
 * @param republished events that were published again
 * @param alarms what {@code verify} has reported as missing
 */
record ChaosResult(
        AuditReport report,
        List<String> failedSinks,
        int restarts,
        int aborted,
        long events,
        long republished,
        List<String> alarms) {
    /** Keeps a copy. */
    ChaosResult {
        failedSinks = List.copyOf(failedSinks);
    }

    Verdict verdict() {
        return failedSinks.isEmpty() && alarms.isEmpty() ? report.verdict() : Verdict.BROKEN;
    }
}
