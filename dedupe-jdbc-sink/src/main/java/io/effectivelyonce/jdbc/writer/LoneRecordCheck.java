package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.jdbc.sql.MentionedNames;
import io.effectivelyonce.jdbc.statement.StatementRun;
import io.effectivelyonce.postgres.DatabaseException;
import io.effectivelyonce.postgres.DatabaseException.Kind;
import io.effectivelyonce.postgres.FailureCause;
import io.effectivelyonce.postgres.SqlStateClassifier;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Checks whether a record that failed alone really caused the server's data error. It didn't if the statement or the table has been
 * altered in the meantime, or if the record has no value for the column of the error.
 */
final class LoneRecordCheck {
    /** Returns the columns of a constraint, or the named column, each with its position in the table that a statement names. */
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

    /** The tables, columns and constraints that refused a row in table mode just after the table was altered. */
    private final Set<String> refusingSinceAltered = new HashSet<>();

    /** Returns the failure, or its actual cause. Rolls back the transaction. */
    DatabaseException judge(WriteSession session, JdbcEvent event, DatabaseException failure) throws DatabaseException {
        if (failure.kind() != Kind.RECORD || !session.rollback()) {
            return failure;
        }
        Optional<DatabaseException> altered = altered(session, event);
        if (altered.isPresent()) {
            refusingSinceAltered.add(refusing(failure));
            return altered.get();
        }
        try {
            return !lacksValueOfOthers(session, event, failure) && outOfReach(session, event, failure)
                    ? failure.notFromRecord()
                    : failure;
        } catch (SQLException e) {
            throw SqlStateClassifier.ofStatement("checking the table that refused the row", e);
        }
    }

    /**
     * Whether the row has no value for the column of the error, although other records have one. If none has, a migration has probably
     * added the column, and every record is refused.
     */
    private boolean lacksValueOfOthers(WriteSession session, JdbcEvent event, DatabaseException failure) {
        return event.row().isPresent()
                && failure.column().isPresent()
                && !refusingSinceAltered.contains(refusing(failure))
                && session.tables()
                        .orElseThrow()
                        .hasWritten(event.row().get(), failure.column().get());
    }

    private static String refusing(DatabaseException failure) {
        return failure.table() + " " + failure.column() + " " + failure.constraint();
    }

    /**
     * Checks whether a row could not be encoded because its table has been altered. Rolls back the transaction.
     *
     * @throws DatabaseException if it has been altered, so that the record is retried
     */
    void checkUnaltered(WriteSession session, JdbcEvent event) throws DatabaseException {
        if (event.row().isPresent() && session.rollback()) {
            Optional<DatabaseException> altered = altered(session, event);
            if (altered.isPresent()) {
                throw altered.get();
            }
        }
    }

    /** Returns an error if the event's statements or table have been altered. Must be called between transactions. */
    private static Optional<DatabaseException> altered(WriteSession session, JdbcEvent event) throws DatabaseException {
        try {
            if (event.row().isPresent()) {
                return session.tables()
                                .orElseThrow()
                                .hasChangedSinceRead(event.row().get())
                        ? Optional.of(DatabaseException.lastingConflict("the table was altered in the meantime"))
                        : Optional.empty();
            }
            return session.statements().altered(event.runs())
                    ? Optional.of(DatabaseException.outdated("a statement's parameters have other types than before"))
                    : Optional.empty();
        } finally {
            session.rollback();
        }
    }

    private static boolean outOfReach(WriteSession session, JdbcEvent event, DatabaseException failure)
            throws SQLException {
        boolean ofKey = failure.reason() == FailureCause.DUPLICATE_KEY;
        if (failure.table().isEmpty() || !(ofKey || failure.reason() == FailureCause.MISSING_VALUE)) {
            return false;
        }
        try (PreparedStatement statement = session.prepare(REFUSING)) {
            statement.setString(1, failure.table().get());
            statement.setString(2, ofKey ? null : failure.column().orElse(null));
            statement.setString(3, ofKey ? failure.constraint().orElse(null) : null);
            try (ResultSet columns = statement.executeQuery()) {
                while (columns.next()) {
                    if (hasValueFor(event, columns.getString(1), columns.getString(2), columns.getInt(3))) {
                        return false;
                    }
                }
            }
            // also if the column has been dropped, as by a reverted migration; the record is retried in that case
            return true;
        } finally {
            session.rollback();
        }
    }

    private static boolean hasValueFor(JdbcEvent event, String table, String column, int position) {
        return event.row()
                .map(row -> row.columnNames().contains(column))
                .orElseGet(() -> event.runs().stream()
                        .map(StatementRun::statement)
                        .distinct()
                        .noneMatch(statement -> new MentionedNames(statement.sql()).leaveOut(table, column, position)));
    }
}
