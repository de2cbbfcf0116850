package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.sink.inspect.Finding;
import io.effectivelyonce.sink.inspect.RowVersion;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The reason why no version protects a record's row, even though the sink compares versions. This happens if the sink
 * has replaced another sink, or if the versions were cleared.
 */
enum UnversionedRow {
    /** The row has no version, so the record overwrites whatever later records have written. */
    OVERWRITTEN,
    /** The row is absent and no delete is remembered, so the record brings it back if a later record has deleted it. */
    INSERTED;

    /** With these findings, a table's sink writes a record, at least if the operator forces it. */
    private static final Set<Finding> MAY_BE_WRITTEN =
            Set.of(Finding.REPEATABLE, Finding.NOT_APPLIED, Finding.UNPROTECTED, Finding.TOO_OLD, Finding.STOPS_TASK);

    /**
     * Returns what the version of its row shows about each record that the sink would write again. Only plans ask for
     * that, because it costs a query of the target.
     */
    static Function<Assessment, RowVersion> lookUp(List<Assessment> records, EvidenceSource source) {
        List<RecordEvidence> written = records.stream()
                .map(Assessment::evidence)
                .filter(record -> MAY_BE_WRITTEN.contains(record.target().finding()) && !record.isUnread())
                .toList();
        Iterator<RowVersion> rows = source.rowVersions(
                        written.stream().map(RecordEvidence::recordToWrite).toList())
                .iterator();
        Map<RecordPosition, RowVersion> found = new HashMap<>();
        written.forEach(record -> found.put(record.position(), rows.next()));
        return record -> found.getOrDefault(record.position(), new RowVersion.NotHigher());
    }

    static Optional<UnversionedRow> of(RowVersion row) {
        if (row instanceof RowVersion.Cleared) {
            return Optional.of(OVERWRITTEN);
        }
        return row instanceof RowVersion.MayBeDeleted ? Optional.of(INSERTED) : Optional.empty();
    }

    /** Returns whether the record would undo this later record of its row. An unread one will win by its version. */
    boolean undoes(LaterRecordRule.Standing later) {
        return !later.isUncommitted() && (this == OVERWRITTEN || later.deletes());
    }
}
