package io.effectivelyonce.cli.repair;

import io.effectivelyonce.cli.decisions.Decision;
import io.effectivelyonce.cli.evidence.RecordEvidence;
import io.effectivelyonce.cli.evidence.RiskFlag;
import io.effectivelyonce.cli.output.ReportRow;
import io.effectivelyonce.cli.sink.EventSearch;
import io.effectivelyonce.cli.sink.Sink;
import java.time.Instant;

/**
 * The command-line options that are common to all repairs.
 *
 * @param connector the name or the file by which the operator has specified the sink
 * @param accepted the strongest flag that accepts risks
 * @param executes false for a dry run
 */
public record RepairRequest(
        Sink sink, String connector, Decision.Author author, RiskFlag accepted, FileTarget target, boolean executes) {

    boolean isRehearsal() {
        return target == FileTarget.COPY;
    }

    boolean isForced() {
        return accepted == RiskFlag.FORCE;
    }

    /** Returns the decision about a record, which is yet to be carried out. */
    Decision intend(Decision.Kind kind, RecordEvidence record) {
        return Repairs.intended(kind, record, author, Instant.now());
    }

    /** Returns a record's row of a plan. A key is as private as a value, so it shows only after a search by key. */
    ReportRow rowOf(RecordEvidence record, EventSearch search) {
        return search.keys().isEmpty()
                ? record.row()
                : record.row().below("key", sink.records().printedKey(record.raw()));
    }
}
