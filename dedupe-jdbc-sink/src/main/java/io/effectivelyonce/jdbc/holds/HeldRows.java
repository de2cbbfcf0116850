package io.effectivelyonce.jdbc.holds;

import io.effectivelyonce.sink.inspect.HeldKey;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/**
 * Reads and writes one consumer's rows of the table of held records, in the current transaction. Changing a row that no
 * longer exists has no effect.
 */
public interface HeldRows {
    /**
     * Asks for three kinds of rows of a key: its first rows that aren't closed, its last row, and its rows in a range
     * of offsets. The answer thus doesn't grow with the number of the key's rows.
     *
     * @param first how many of the first rows are wanted
     */
    record Lookup(HeldKey key, int first, long fromOffset, long toOffset) {}

    /** Returns all rows that aren't closed, with those of each key in their order. */
    List<HeldRow> notClosed() throws SQLException;

    /** Returns the rows that the lookups ask for, in any order, and perhaps more than once. */
    List<HeldRow> find(List<Lookup> lookups) throws SQLException;

    /** Returns those of the event IDs that have a claim. */
    Set<String> claimed(Collection<String> eventIds) throws SQLException;

    /** Fails with a duplicate key if another task has added a row at one of these positions. */
    void insert(List<HeldRow> rows) throws SQLException;

    void delete(List<HeldRow> rows) throws SQLException;

    void markReported(List<HeldRow> rows) throws SQLException;

    /** Changes the state, unless the row is closed. */
    void setState(HeldRow row, HeldRow.State state) throws SQLException;

    void setEventId(HeldRow row, String eventId) throws SQLException;

    /** Returns the rows whose event ID has a claim, and which therefore hold nothing. */
    default List<HeldRow> released(Collection<HeldRow> rows) throws SQLException {
        Set<String> claimed =
                claimed(rows.stream().flatMap(row -> row.eventId().stream()).toList());
        return rows.stream()
                .filter(row -> row.eventId().filter(claimed::contains).isPresent())
                .toList();
    }
}
