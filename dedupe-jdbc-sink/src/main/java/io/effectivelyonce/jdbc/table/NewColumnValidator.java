package io.effectivelyonce.jdbc.table;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.jdbc.config.TableModeOptions;
import io.effectivelyonce.jdbc.row.ColumnValue;
import io.effectivelyonce.jdbc.row.RowChange;
import io.effectivelyonce.sink.RecordException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Checks the fields of a record before the sink creates columns for them. */
final class NewColumnValidator {

    private static final Set<String> ENVELOPE = Set.of("op", "source");

    private NewColumnValidator() {}

    /**
     * Checks the columns that a table lacks for a change.
     *
     * @throws DatabaseException if the record is a whole Debezium envelope instead of a row
     * @throws RecordException if the database allows no column with a field's name
     */
    static void validate(ColumnTypeRules rules, RowChange change, List<ColumnValue> columns) throws DatabaseException {
        rejectEnvelope(change);
        columns.forEach(column -> checkName(rules, column.name()));
    }

    /**
     * Rejects to create columns for Debezium's envelope, which contains rows but isn't a row. A table that is meant to
     * store envelopes already has their columns.
     */
    private static void rejectEnvelope(RowChange change) throws DatabaseException {
        List<String> fields = change.others().stream().map(ColumnValue::name).toList();
        if (fields.containsAll(ENVELOPE) && (fields.contains("before") || fields.contains("after"))) {
            throw DatabaseException.configuration(
                    "the records are Debezium change events, whose rows are in before and after; add the transform"
                            + " io.debezium.transforms.ExtractNewRecordState, which extracts them");
        }
    }

    private static void checkName(ColumnTypeRules rules, String column) {
        Optional<String> problem = rules.nameProblem(column);
        if (problem.isPresent()) {
            throw new RecordException(problem.get() + ". Rename the field with the transform ReplaceField and its"
                    + " replace.null.with.default=false, after any unwrap, or list the fields to write with "
                    + TableModeOptions.FIELDS_WHITELIST);
        }
    }
}
