package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.jdbc.writer.FailurePolicy.NextRecords;
import io.effectivelyonce.jdbc.writer.TransactionResult.Committed;
import io.effectivelyonce.jdbc.writer.TransactionResult.Misconfigured;
import io.effectivelyonce.jdbc.writer.TransactionResult.RecordFailed;
import io.effectivelyonce.jdbc.writer.TransactionResult.RecordOrTable;
import io.effectivelyonce.jdbc.writer.TransactionResult.Repeat;
import io.effectivelyonce.jdbc.writer.TransactionResult.Unavailable;
import io.effectivelyonce.sink.PendingRecord;
import io.effectivelyonce.sink.RecordException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Finds out whether the records after a failed record could be written, which distinguishes an invalid record from a
 * table that rejects all records. Each record is tried in a transaction that is rolled back, so it doesn't overtake the
 * failed record, and a crash leaves nothing behind.
 */
final class NextRecordsProbe {
    private static final int MAX_RECORDS = 5;
    private static final int MAX_DECLINES = 100;

    /** The new session needs one repeat to read the table, and another if the event itself alters that table. */
    private static final int MAX_REPEATS = 2;

    /** Writes a record, or its fallback if one is given, and rolls it back. */
    interface DryRun {
        TransactionResult of(PendingRecord<JdbcEvent> record, Optional<Fallback> fallback);
    }

    private final DryRun dryRun;

    /** Counts the records that were tried, except for the declined ones. */
    private int tried;

    private int declined;
    private int written;
    private int refused;
    private boolean isUnavailable;

    private NextRecordsProbe(DryRun dryRun) {
        this.dryRun = dryRun;
    }

    /**
     * Tries the next few records that use the same table or statements as the failed record. If a fallback has failed,
     * their fallbacks are tried, whether or not these records would be declined.
     *
     * @param fallback the fallback that has failed, if any
     * @param following the records after the failed one, in order
     * @param orOthers whether records of other tables or statements, and declined records, count if there is no such
     *     record
     */
    static NextRecords of(
            PendingRecord<JdbcEvent> failed,
            Optional<Fallback> fallback,
            Stream<PendingRecord<JdbcEvent>> following,
            boolean orOthers,
            DryRun dryRun) {
        List<PendingRecord<JdbcEvent>> all = following
                .filter(record ->
                        record.assignment().isActive() && record.event().error().isEmpty())
                // A duplicate of the failed event would fail too, and make the table look faulty.
                .filter(record -> record.event().id().isEmpty()
                        || !record.event().id().equals(failed.event().id()))
                .toList();
        NextRecordsProbe probe = new NextRecordsProbe(dryRun);
        probe.tryEach(all, record -> {
            if (fallback.isPresent()) {
                similarFallback(fallback.get(), record.event())
                        .ifPresent(similar -> probe.tryRecord(record, Optional.of(similar)));
            } else if (isSimilar(failed.event(), record.event())) {
                probe.tryRecord(record, Optional.empty());
            }
        });
        if (orOthers && probe.tried == 0) {
            probe.tryEach(all, record -> {
                if (!isDeletion(record.event())) {
                    probe.tryRecord(record, Optional.empty());
                }
            });
            if (probe.tried == 0 && probe.declined > 0) {
                return NextRecords.WRITTEN;
            }
        }
        return probe.result();
    }

    private void tryEach(List<PendingRecord<JdbcEvent>> records, Consumer<PendingRecord<JdbcEvent>> trial) {
        for (PendingRecord<JdbcEvent> record : records) {
            if (isUnavailable || tried >= MAX_RECORDS || declined >= MAX_DECLINES) {
                return;
            }
            trial.accept(record);
        }
    }

    private void tryRecord(PendingRecord<JdbcEvent> record, Optional<Fallback> fallback) {
        TransactionResult result = dryRun.of(record, fallback);
        for (int repeats = 0; repeats < MAX_REPEATS && result instanceof Repeat; repeats++) {
            result = dryRun.of(record, fallback);
        }
        if (fallback.isEmpty()
                && result instanceof RecordFailed failed
                && failed.constraint()
                        .filter(record.event().change()::hasFallbackFor)
                        .isPresent()) {
            // A declined record may not have reached the statement that has failed, so another one takes its place.
            declined++;
            return;
        }
        tried++;
        // A duplicate proves nothing about the table, and neither does a record that is itself invalid.
        if (result instanceof Committed done
                && TransactionWriter.isApplied(done.results().get(0))) {
            written++;
        } else if (result instanceof RecordOrTable || result instanceof Misconfigured) {
            refused++;
        } else if (result instanceof Unavailable) {
            isUnavailable = true;
        }
    }

    private NextRecords result() {
        if (isUnavailable) {
            return NextRecords.NONE;
        }
        if (written > refused) {
            return NextRecords.WRITTEN;
        }
        return refused > 0 ? NextRecords.REFUSED : NextRecords.NONE;
    }

    /** Returns the event's fallback for the same constraint, if it shares a statement with the one that has failed. */
    private static Optional<Fallback> similarFallback(Fallback failed, JdbcEvent event) {
        try {
            return Fallback.of(event, failed.constraint())
                    .filter(fallback -> failed.change().hasTargetOf(fallback.change()));
        } catch (RecordException e) {
            // A record needs the fields of a fallback only if it is declined.
            return Optional.empty();
        }
    }

    /** A successful deletion proves little, because a table that rejects every new row still accepts deletions. */
    private static boolean isDeletion(JdbcEvent event) {
        return event.change().isDeletion();
    }

    private static boolean isSimilar(JdbcEvent event, JdbcEvent other) {
        return event.change().hasTargetOf(other.change()) && (!isDeletion(other) || isDeletion(event));
    }
}
