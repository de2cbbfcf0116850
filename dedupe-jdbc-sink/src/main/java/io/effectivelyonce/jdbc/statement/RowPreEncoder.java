package io.effectivelyonce.jdbc.statement;

import io.effectivelyonce.jdbc.config.StatementConfig;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.selector.SelectedValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Encodes rows on the task's thread, while their values are still in the CPU cache. The writer's thread would have to load them from main memory
 * while the server is waiting.
 *
 * <p>A connection must have reported how the rows of a statement are encoded. The work is wasted for duplicates, and for a row with a value
 * that has to be sent as text, which may be the largest one. So it pauses while most events are duplicates, and after such a value until
 * the next results arrive.
 */
public final class RowPreEncoder {
    private volatile Map<String, RowEncoding> encodings = Map.of();

    /** Used only by the task's thread. */
    private boolean worthwhile = true;

    /** Everything that determines the bytes of a statement's rows, apart from their values. */
    public interface RowEncoding {
        /** Empty if one of the values has to be sent as text. */
        Optional<BinaryRow> row(List<SelectedValue> arguments);
    }

    /** A row and its encoding. Another connection may need a different encoding, because the table may have been altered. */
    public record PreEncodedRow(RowEncoding encoding, BinaryRow row) {}

    /** Sets the encodings that a new connection needs, by the names of their statements. */
    public void useEncodings(Map<String, RowEncoding> newEncodings) {
        encodings = newEncodings;
    }

    /** Decides from the number of applied events whether encoding in advance is worthwhile. */
    public void onResults(int applied, int total) {
        if (total > 0) {
            worthwhile = 2 * applied > total;
        }
    }

    /** The row that an execution of the statement inserts, if it can be encoded in advance. */
    public Optional<PreEncodedRow> row(StatementConfig statement, List<SelectedValue> arguments) {
        RowEncoding encoding = worthwhile ? encodings.get(statement.name()) : null;
        if (encoding == null) {
            return Optional.empty();
        }
        Optional<BinaryRow> row = row(encoding, arguments);
        worthwhile = row.isPresent();
        return row.map(encoded -> new PreEncodedRow(encoding, encoded));
    }

    private static Optional<BinaryRow> row(RowEncoding encoding, List<SelectedValue> arguments) {
        try {
            return encoding.row(arguments);
        } catch (RecordException error) {
            // a duplicate needs no row, and for a new event the writer's thread finds the error again
            return Optional.empty();
        }
    }
}
