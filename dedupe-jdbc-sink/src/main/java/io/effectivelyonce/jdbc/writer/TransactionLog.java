package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.jdbc.sharing.Attempt;
import io.effectivelyonce.jdbc.writer.FailurePolicy.Action;
import io.effectivelyonce.jdbc.writer.TransactionResult.Committed;
import io.effectivelyonce.jdbc.writer.TransactionResult.DatabaseFailure;
import io.effectivelyonce.jdbc.writer.TransactionResult.Declined;
import io.effectivelyonce.jdbc.writer.TransactionResult.Failure;
import io.effectivelyonce.jdbc.writer.TransactionResult.RecordFailed;
import io.effectivelyonce.jdbc.writer.TransactionResult.Repeat;
import io.effectivelyonce.sink.BatchSummary;
import io.effectivelyonce.sink.PendingRecord;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs each transaction of a writer at DEBUG, and what the writer does after a failure. */
final class TransactionLog {
    private static final Logger LOG = LoggerFactory.getLogger(TransactionLog.class);

    private TransactionLog() {}

    static void ended(List<PendingRecord<JdbcEvent>> records, Attempt attempt, TransactionResult result, long nanos) {
        if (!LOG.isDebugEnabled()) {
            return;
        }
        String form = (attempt.isInLoop() ? "Commit loop" : "Transaction") + (attempt.takesTurn() ? " in turns" : "");
        long millis = TimeUnit.NANOSECONDS.toMillis(nanos);
        if (result instanceof Committed committed) {
            LOG.debug(
                    "{} with {} committed in {} ms{}",
                    form,
                    describe(records),
                    millis,
                    records.isEmpty() ? "" : ": " + BatchSummary.outcomes(committed.results()));
        } else {
            LOG.debug("{} with {} failed after {} ms", form, describe(records), millis);
        }
    }

    static void recovering(List<PendingRecord<JdbcEvent>> records, Failure failure, Action action) {
        if (LOG.isDebugEnabled()) {
            LOG.debug("{} {}: {}", verb(action), describe(records), reason(failure));
        }
    }

    static void limited(int records) {
        LOG.debug("Limiting the batch size to {} after a rejection; each committed record raises the limit", records);
    }

    private static String describe(List<PendingRecord<JdbcEvent>> records) {
        return records.isEmpty() ? "only offsets" : BatchSummary.of(records);
    }

    private static String verb(Action action) {
        return switch (action) {
            case REPEAT -> "Repeating";
            case SPLIT -> "Splitting";
            case BACK_OFF -> "Backing off from another session with";
            case FALL_BACK -> "Running the fallback of";
            case REJECT -> "Rejecting";
            case KEEP -> "Deferring the records that wait for another row among";
            case PROBE_NEXT_RECORDS -> "Trying the records after";
            case PAUSE -> "Pausing before repeating";
            case PAUSE_AND_SPLIT -> "Pausing before splitting";
            case FAIL -> "Failing the task at";
        };
    }

    private static String reason(Failure failure) {
        if (failure instanceof Repeat repeat) {
            return repeat.why();
        }
        if (failure instanceof Declined declined) {
            return declined.fallback().describe();
        }
        return failure instanceof RecordFailed failed
                ? failed.error().getLocalizedMessage()
                : ((DatabaseFailure) failure).error().getMessage();
    }
}
