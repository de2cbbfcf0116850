package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.jdbc.change.Change;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.dialect.WriteSession;
import io.effectivelyonce.jdbc.sharing.Attempt;
import io.effectivelyonce.jdbc.sharing.Attempt.CommitKind;
import io.effectivelyonce.jdbc.sharing.BatchRestriction.Need;
import io.effectivelyonce.sink.PendingRecord;
import io.effectivelyonce.sink.inspect.HeldKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Separates events that share a Kafka key, if they need {@link Need#DISTINCT_KEYS}. PostgreSQL's now() is fixed for a
 * transaction, so a recurring key starts a new transaction. MySQL's now() is fixed for a statement, so a recurring key
 * only starts a new write. Only the writer's thread uses this class.
 */
final class RecurringKeys {
    /** With fewer events in each transaction, the commit loop is faster. */
    private static final int MIN_SHARED_EVENTS = 16;

    private final JdbcSinkConfig config;

    /** The session that was last asked whether it accepts the loop, and its answer. */
    private Optional<WriteSession> asked = Optional.empty();

    private boolean acceptsLoop;

    RecurringKeys(JdbcSinkConfig config) {
        this.config = config;
    }

    /**
     * Returns the attempt itself, or one in which no two rows of a key share a timestamp. This method must be called
     * between transactions.
     *
     * @param messageSize how many records the next message to the commit loop may have
     */
    Attempt separate(Attempt attempt, WriteSession session, List<PendingRecord<JdbcEvent>> records, int messageSize) {
        int size = attempt.isShared() && !hasStatementTime()
                ? countUntilKeyRecurs(session, records.subList(0, attempt.size()))
                : attempt.size();
        if (size == attempt.size()) {
            return attempt;
        }
        if (size < MIN_SHARED_EVENTS && attempt.size() > MIN_SHARED_EVENTS && mayUseLoop(session)) {
            return new Attempt(Math.min(attempt.size(), messageSize), CommitKind.LOOP, attempt.takesTurn());
        }
        return size == 1 ? Attempt.ALONE : new Attempt(size, CommitKind.SHARED, attempt.takesTurn());
    }

    /** Returns how many of the leading records may be written together within a transaction. */
    int countInOneWrite(WriteSession session, List<PendingRecord<JdbcEvent>> records) {
        return hasStatementTime() && records.size() > 1 ? countUntilKeyRecurs(session, records) : records.size();
    }

    private boolean hasStatementTime() {
        return config.connection().kind() == DatabaseKind.MYSQL;
    }

    private int countUntilKeyRecurs(WriteSession session, List<PendingRecord<JdbcEvent>> records) {
        Map<HeldKey, Object> rowByKey = new HashMap<>();
        for (int i = 0; i < records.size(); i++) {
            PendingRecord<JdbcEvent> record = records.get(i);
            Optional<HeldKey> key = session.changes()
                    .restriction(record.event().change())
                    .filter(found -> found.need() == Need.DISTINCT_KEYS
                            && !record.event().change().isDeletion())
                    .flatMap(any -> HeldKey.of(record.record()));
            if (key.isPresent()) {
                Object row = rowOf(record);
                if (!row.equals(rowByKey.computeIfAbsent(key.get(), first -> row))) {
                    return i;
                }
            }
        }
        return records.size();
    }

    /** Returns an object that is equal for records that add no second row: upserts of one row, and duplicates. */
    private Object rowOf(PendingRecord<JdbcEvent> record) {
        if (record.event().change() instanceof Change.Row change
                && !change.row().key().isEmpty()) {
            return change.row().key();
        }
        return config.claims().isPresent() && record.event().id().isPresent()
                ? record.event().id()
                : record;
    }

    /** The loop commits events before their offsets, so only claims or versions keep a crash from repeating them. */
    private boolean mayUseLoop(WriteSession session) {
        if (!asked.equals(Optional.of(session))) {
            asked = Optional.of(session);
            acceptsLoop = config.recognisesRepeats() && session.acceptsLoop();
        }
        return acceptsLoop;
    }
}
