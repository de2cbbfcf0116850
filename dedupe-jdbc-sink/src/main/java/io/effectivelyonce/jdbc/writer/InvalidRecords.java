package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.PendingRecord;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.WriteResult;
import io.effectivelyonce.sink.event.EventId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Holds the decision about those records of a transaction that failed conversion. Such a record is a duplicate if its
 * ID has a claim, as in a replay after a parameter was added to a statement. If the record could block its key,
 * {@link KeyHolds} decides instead.
 *
 * @param results the results of the leading invalid records
 * @param others the other records among them, which are written next
 * @param undecided the remaining records, for which the writer has to ask again
 */
record InvalidRecords(
        List<WriteResult<JdbcEvent>> results,
        List<PendingRecord<JdbcEvent>> others,
        List<PendingRecord<JdbcEvent>> undecided) {

    static boolean needsLookup(PendingRecord<JdbcEvent> record, WriterContext context) {
        return record.event()
                .error()
                .filter(error -> !context.holdsKeyAfter(record.record(), error))
                .isPresent();
    }

    /** @param claimed those IDs of the invalid records that have a claim */
    static InvalidRecords decide(List<PendingRecord<JdbcEvent>> part, Set<EventId> claimed, WriterContext context) {
        List<WriteResult<JdbcEvent>> results = new ArrayList<>();
        List<PendingRecord<JdbcEvent>> others = new ArrayList<>();
        Set<EventId> idsToWrite = new HashSet<>();
        for (int i = 0; i < part.size(); i++) {
            PendingRecord<JdbcEvent> record = part.get(i);
            if (!needsLookup(record, context)) {
                others.add(record);
                record.event().id().ifPresent(idsToWrite::add);
                continue;
            }
            EventId id = record.event().id().orElseThrow();
            RecordException error = record.event().error().orElseThrow();
            boolean stopsTask = context.tolerance().stopsAt(error);
            if (claimed.contains(id)) {
                results.add(new WriteResult.Done<>(record, Outcome.DUPLICATE));
            } else if (idsToWrite.contains(id) || (stopsTask && !others.isEmpty())) {
                // The earlier records come first, because they may claim the ID, and precede the task's failure.
                return new InvalidRecords(results, others, part.subList(i, part.size()));
            } else {
                results.add(new WriteResult.Rejected<>(record, error));
                if (stopsTask) {
                    return new InvalidRecords(results, others, part.subList(i + 1, part.size()));
                }
            }
        }
        return new InvalidRecords(results, others, List.of());
    }
}
