package io.effectivelyonce.jdbc.change;

import io.effectivelyonce.jdbc.row.RowChange;
import io.effectivelyonce.jdbc.sql.OmittedColumns;
import io.effectivelyonce.jdbc.statement.StatementRun;
import io.effectivelyonce.sink.RecordException;
import java.util.List;
import java.util.Optional;

/** What one event writes to the database. All valid changes of a connector have the same type. */
public sealed interface Change {
    /** Estimates the bytes that the change's own objects take. The values in those objects belong to the record. */
    long memory();

    /** Returns whether the change is known to delete a row, and to do nothing else. */
    boolean isDeletion();

    /** Returns whether both changes write to the same table, or run the same statement. */
    boolean hasTargetOf(Change other);

    /** Returns whether the change is known to supply no value for a column, which has this position in its table. */
    boolean omits(String table, String column, int position);

    /**
     * Returns the row whose version the sink compares, if there is one. Only such a row can be stale or be overtaken,
     * which means that later records are written before it.
     */
    Optional<RowChange> versionedRow();

    /**
     * Returns whether later records of the same row may be written while this one waits. They then make this change
     * stale.
     */
    default boolean mayBeOvertaken() {
        return versionedRow().filter(RowChange::mayBeOvertaken).isPresent();
    }

    /** Returns whether this record alone determines the whole row, so that no earlier change of the row matters. */
    default boolean replacesEarlierChanges() {
        return versionedRow().filter(RowChange::replacesEarlierChanges).isPresent();
    }

    /**
     * Returns an error if the change stands for a tombstone that deletes nothing. Such a change is never claimed or
     * written, and its record is invalid if the row exists.
     */
    default Optional<RecordException> errorIfRowExists() {
        return Optional.empty();
    }

    /** Returns the statements that may replace this change if it violates a constraint. */
    default Optional<Fallbacks> fallbacks() {
        return Optional.empty();
    }

    /** Returns whether a violation of this constraint is left to the change's fallbacks. */
    default boolean hasFallbackFor(String constraint) {
        try {
            return fallbacks()
                    .filter(all -> !all.respondingTo(constraint).isEmpty())
                    .isPresent();
        } catch (RecordException e) {
            // A fallback lists the constraint and can't read the record's type. Choosing it rejects the record.
            return true;
        }
    }

    /** The executions of the statements that match an event, in order. An empty {@code for.each} has none. */
    record Executions(List<StatementRun> runs, Optional<Fallbacks> fallbacks) implements Change {
        private static final int RUN_BYTES = 160;
        private static final long ARGUMENT_BYTES = 48;
        private static final long FALLBACKS_BYTES = 128;

        public Executions(List<StatementRun> runs) {
            this(runs, Optional.empty());
        }

        /** Returns the executions of a change, which must be from a connector with statements. */
        public static List<StatementRun> in(Change change) {
            return ((Executions) change).runs;
        }

        @Override
        public long memory() {
            long bytes = fallbacks.isPresent() ? FALLBACKS_BYTES : 0;
            for (StatementRun run : runs) {
                bytes += RUN_BYTES
                        + ARGUMENT_BYTES
                                * (run.arguments().size()
                                        + run.sortKey().parts().size());
            }
            return bytes;
        }

        @Override
        public boolean isDeletion() {
            return false;
        }

        @Override
        public boolean hasTargetOf(Change other) {
            return in(other).stream()
                    .map(StatementRun::statement)
                    .anyMatch(statement ->
                            runs.stream().anyMatch(run -> run.statement().position() == statement.position()));
        }

        @Override
        public boolean omits(String table, String column, int position) {
            return runs.stream()
                    .map(StatementRun::statement)
                    .distinct()
                    .anyMatch(statement -> OmittedColumns.omits(statement.sql(), table, column, position));
        }

        @Override
        public Optional<RowChange> versionedRow() {
            return Optional.empty();
        }
    }

    /**
     * Stands for a record that couldn't be converted. It is never written, and only waits for its turn to be rejected.
     */
    record Invalid(RecordException error) implements Change {
        @Override
        public long memory() {
            return 0;
        }

        @Override
        public boolean isDeletion() {
            return false;
        }

        @Override
        public boolean hasTargetOf(Change other) {
            return false;
        }

        @Override
        public boolean omits(String table, String column, int position) {
            return false;
        }

        @Override
        public Optional<RowChange> versionedRow() {
            return Optional.empty();
        }
    }

    /** The change of one row in table mode. */
    record Row(RowChange row, Optional<RecordException> errorIfRowExists) implements Change {
        private static final int ROW_BYTES = 160;
        private static final long COLUMN_BYTES = 96;

        public Row(RowChange row) {
            this(row, Optional.empty());
        }

        /** Returns the row of a change, which must be from a connector in table mode. */
        public static RowChange in(Change change) {
            return ((Row) change).row;
        }

        @Override
        public long memory() {
            return ROW_BYTES + COLUMN_BYTES * (row.key().size() + row.others().size());
        }

        @Override
        public boolean isDeletion() {
            return row.deletion();
        }

        @Override
        public boolean hasTargetOf(Change other) {
            return row.sameTable(in(other));
        }

        @Override
        public boolean omits(String table, String column, int position) {
            return !row.columnNames().contains(column);
        }

        @Override
        public Optional<RowChange> versionedRow() {
            return row.version().isPresent() && errorIfRowExists.isEmpty() ? Optional.of(row) : Optional.empty();
        }
    }
}
