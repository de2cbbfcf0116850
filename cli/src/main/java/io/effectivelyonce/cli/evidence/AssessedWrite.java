package io.effectivelyonce.cli.evidence;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A record that is about to be written, together with the records that would make the write out of order.
 *
 * @param overtaking the explanation, if an earlier record of the key is still open
 * @param lostColumns the columns that would never arrive, because the record is stale; see {@link LostColumns}
 */
public record AssessedWrite(
        Assessment record, LaterRecords later, Optional<String> overtaking, List<String> lostColumns) {
    AssessedWrite(Assessment record, LaterRecords later, Optional<String> overtaking) {
        this(record, later, overtaking, List.of());
    }

    /** Returns the write of a record that has been waiting since it arrived, so that no later record has passed it. */
    public static AssessedWrite inTurn(Assessment record) {
        return new AssessedWrite(record, LaterRecords.none(Optional.empty()), Optional.empty());
    }

    /** Restores the record values in the results of a search, which doesn't keep them. */
    static List<AssessedWrite> withValues(List<AssessedWrite> found, List<Assessment> added) {
        return IntStream.range(0, found.size())
                .mapToObj(index -> found.get(index).withValueOf(added.get(index)))
                .toList();
    }

    private AssessedWrite withValueOf(Assessment added) {
        return new AssessedWrite(added.with(record.judgement()), later, overtaking, lostColumns);
    }
}
