package io.effectivelyonce.jdbc.postgres;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.FailureCause;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.jdbc.change.Change;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * Finds the columns of a violated NOT NULL or unique constraint, and checks whether the event supplies a value for any
 * of them. If it supplies none, the table's defaults have caused the error, and the record is not at fault.
 */
record ViolatedColumns(Change change) {
    /**
     * Returns the columns of a unique constraint, or the column with the given name, each with its table and its
     * position in that table.
     */
    private static final String REFUSING = """
            SELECT coalesce((SELECT relname FROM pg_class WHERE oid = pg_partition_root(attrelid)), relname), attname,
                   (SELECT count(*) FROM pg_attribute AS before WHERE before.attrelid = refusing.attrelid
                        AND before.attnum BETWEEN 1 AND refusing.attnum AND NOT before.attisdropped)
            FROM pg_attribute AS refusing JOIN pg_class ON pg_class.oid = attrelid
            WHERE attrelid = to_regclass(?) AND (attname = ? OR attnum = ANY (
                SELECT unnest(indkey::int2[] || ARRAY(SELECT refobjsubid::int2 FROM pg_depend WHERE indexprs IS NOT NULL
                    AND classid = 'pg_class'::regclass AND objid = indexrelid AND refobjid = indrelid))
                FROM pg_index JOIN pg_class AS i ON i.oid = indexrelid
                WHERE indrelid = attrelid AND i.relname = ?))""";

    boolean areOmittedByEvent(Connection connection, DatabaseException failure) throws SQLException {
        boolean ofKey = failure.reason() == FailureCause.DUPLICATE_KEY;
        if (failure.table().isEmpty() || !(ofKey || failure.reason() == FailureCause.MISSING_VALUE)) {
            return false;
        }
        // The result is also true if the column has been dropped since, as by a reverted migration. The record is then
        // retried.
        return !Sql.query(
                        connection,
                        REFUSING,
                        column -> !change.omits(column.getString(1), column.getString(2), column.getInt(3)),
                        failure.table().get(),
                        ofKey ? null : failure.column().orElse(null),
                        ofKey ? failure.constraint().orElse(null) : null)
                .contains(true);
    }
}
