package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.DatabaseException.Kind;
import io.effectivelyonce.database.FailureCause;
import io.effectivelyonce.jdbc.writer.TransactionResult.Failure;
import io.effectivelyonce.jdbc.writer.TransactionResult.Misconfigured;
import io.effectivelyonce.jdbc.writer.TransactionResult.RecordFailed;
import io.effectivelyonce.jdbc.writer.TransactionResult.RecordOrTable;
import io.effectivelyonce.jdbc.writer.TransactionResult.Repeat;
import io.effectivelyonce.jdbc.writer.TransactionResult.Unavailable;
import io.effectivelyonce.jdbc.writer.TransactionResult.WaitsForRow;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.limit.InFlightLimit;
import java.time.Duration;

/**
 * What happens after any failure. A table of codes for each database gives the {@link FailureCause}, {@link #classify} says whose fault it
 * is, and {@link #after} chooses what {@link BatchWriter} does. They have no state and no effects.
 */
final class FailurePolicy {
    /** After this many pauses in a row, the batch itself may be the cause, as if it keeps meeting a deadlock or a locked row. */
    private static final int PAUSES_BEFORE_SPLIT = 3;

    private static final Duration WAIT_FOR_SIMILAR_RECORDS = Duration.ofMinutes(2);

    enum Action {
        /** Write the same records again at once. */
        REPEAT,
        /** Write each half in its own transaction, the earlier one first. An invalid record is alone in the end, and the order is kept. */
        SPLIT,
        /** Report the one record as invalid. It leaves no claim. */
        REJECT,
        /** Set aside the records that wait for a row, and write the others. If none may wait, ask again. */
        KEEP,
        /** Try the next records and undo them. Then ask again. {@link #triesOthers} says which. */
        PROBE_NEXT_RECORDS,
        /** Wait, and write the same records again. */
        PAUSE,
        PAUSE_AND_SPLIT,
        /** Stop the task. */
        FAIL
    }

    /** What is known of the records that follow the failed one and use the same table or statements. */
    enum NextRecords {
        NOT_TRIED,
        /** They could be written after this failure. */
        WRITTEN,
        /** They could be written before this failure. */
        WRITTEN_BEFORE,
        REFUSED,
        /** There are none, or they prove nothing. */
        NONE
    }

    /**
     * What the writer knows besides the failure.
     *
     * @param records how many the transaction had; none if it had only offsets or never began
     * @param worked whether the same operation has worked before, so that the configuration can't have been wrong
     * @param pauses how often the writer has paused since its last commit or split
     * @param mayWait false once it is known that none of the records may wait for a row
     */
    record History(int records, boolean worked, int pauses, boolean mayWait, NextRecords nextRecords) {
        History withoutWaiting() {
            return new History(records, worked, pauses, false, nextRecords);
        }

        History with(NextRecords tried) {
            return new History(records, worked, pauses, mayWait, tried);
        }
    }

    private FailurePolicy() {}

    /**
     * Whose fault an error is.
     *
     * @param sentRecords whether the transaction had records, without which none can be the cause
     * @param replacesRows whether records update their own rows, so that a duplicate key is one of another row, which may give it up
     */
    static Failure classify(DatabaseException error, boolean sentRecords, boolean replacesRows) {
        if (!sentRecords && (error.kind() == Kind.RECORD || error.kind() == Kind.UNDECIDED)) {
            return new Unavailable(error);
        }
        boolean needsRow = error.reason() == FailureCause.MISSING_REFERENCE
                || (error.reason() == FailureCause.DUPLICATE_KEY && replacesRows);
        return switch (error.kind()) {
            case CONFLICT -> new Repeat(error.getMessage());
            case RECORD -> needsRow ? new WaitsForRow(error) : new RecordFailed(asInvalid(error));
            case UNDECIDED -> new RecordOrTable(error);
            case ENVIRONMENT -> new Unavailable(error);
            case CONFIGURATION -> new Misconfigured(error);
        };
    }

    /** The error with which a record is rejected that the database has refused. */
    static RecordException asInvalid(DatabaseException error) {
        return new RecordException(error.getMessage() + "; repair the record, the table, or the rows it refers to")
                .withReason(error.sqlState())
                .withDetail(RecordException.BEFORE_DETAIL + error.serverText());
    }

    static Action after(Failure failure, History history) {
        boolean alone = history.records() <= 1;
        if (failure instanceof Repeat) {
            return Action.REPEAT;
        }
        if (failure instanceof WaitsForRow && history.mayWait()) {
            return Action.KEEP;
        }
        if (failure instanceof RecordFailed || failure instanceof WaitsForRow) {
            return alone ? Action.REJECT : Action.SPLIT;
        }
        if (failure instanceof RecordOrTable undecided) {
            return alone ? byNextRecords(undecided.error(), history) : Action.SPLIT;
        }
        if (failure instanceof Misconfigured misconfigured) {
            if (!mayBeTemporary(misconfigured.error(), history)) {
                return Action.FAIL;
            }
            // the records before the one that meets the cause are written
            return alone ? Action.PAUSE : Action.SPLIT;
        }
        return alone || history.pauses() + 1 < PAUSES_BEFORE_SPLIT ? Action.PAUSE : Action.PAUSE_AND_SPLIT;
    }

    /** A slow server gets less work. Its time limit may also show as a lost connection: that of a proxy, or the driver's. */
    static void lowerLimit(Unavailable failure, InFlightLimit.Work work) {
        if (failure.error().reason() == FailureCause.STATEMENT_TIMEOUT) {
            work.timedOut();
        } else if (failure.error().reason() == FailureCause.UNAVAILABLE) {
            work.cut();
        }
    }

    private static Action byNextRecords(DatabaseException error, History history) {
        return switch (history.nextRecords()) {
            case NOT_TRIED -> Action.PROBE_NEXT_RECORDS;
            // the cause may have been removed just before they were tried
            case WRITTEN -> Action.REPEAT;
            case WRITTEN_BEFORE -> Action.REJECT;
            case REFUSED -> mayBeTemporary(error, history) ? Action.PAUSE : Action.FAIL;
            case NONE -> Action.PAUSE;
        };
    }

    /**
     * Whether records of other tables or statements count as followers, if none of the same has come. They prove less, but without them one
     * record of a rare kind could hold up the rest for ever. If a rejection would stop the task, waiting is better.
     */
    static boolean triesOthers(Duration waited, boolean toleratesErrors) {
        return toleratesErrors && waited.compareTo(WAIT_FOR_SIMILAR_RECORDS) >= 0;
    }

    /** Whether the configuration may be right, so that waiting can help. */
    private static boolean mayBeTemporary(DatabaseException error, History history) {
        return history.worked() || error.reason().isMendedInDatabase() || error.reason() == FailureCause.UNKNOWN;
    }
}
