package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.DatabaseException.Kind;
import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.FailureCause;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.jdbc.change.Change;
import io.effectivelyonce.jdbc.dialect.WriteSession;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Checks whether a record that failed alone in a transaction really caused the server's data error. The record is not
 * at fault if a migration has altered the table or the statement's parameter types in the meantime, or if the error
 * concerns a column to which the record gives no value.
 */
final class SingleRecordFailureCheck {

    private final DatabaseKind kind;
    /** Holds the tables, columns and constraints that rejected a row in table mode just after the table was altered. */
    private final Set<String> refusingSinceAltered = new HashSet<>();

    SingleRecordFailureCheck(DatabaseKind kind) {
        this.kind = kind;
    }

    /** Returns the failure, or its actual cause. Rolls back the transaction. */
    DatabaseException actualCause(WriteSession session, Change change, DatabaseException failure) {
        if (failure.kind() != Kind.RECORD || !session.rollback()) {
            return failure;
        }
        Optional<DatabaseException> altered = altered(session, change);
        if (altered.isPresent()) {
            if (altered.get().reason() == FailureCause.LASTING_CONFLICT) {
                refusingSinceAltered.add(refusing(failure));
            }
            return altered.get();
        }
        try {
            return !omitsColumnThatOthersFilled(session, change, failure) && session.givesNoValue(change, failure)
                    ? failure.notFromRecord()
                    : failure;
        } catch (SQLException e) {
            return SqlStateClassifier.ofPluginSql(kind, "checking the table that rejected the row", e);
        }
    }

    /**
     * Returns whether the row lacks a value for the column of the error, although other records had one. If no record
     * had one, a migration has probably added the column, and the table rejects every record.
     */
    private boolean omitsColumnThatOthersFilled(WriteSession session, Change change, DatabaseException failure) {
        return failure.column().isPresent()
                && !refusingSinceAltered.contains(refusing(failure))
                && session.changes().hasWritten(change, failure.column().get());
    }

    private static String refusing(DatabaseException failure) {
        return failure.table() + " " + failure.column() + " " + failure.constraint();
    }

    /**
     * Returns an error if the event's statements or table have been altered, or if the check itself fails. It must be
     * called between transactions.
     */
    static Optional<DatabaseException> altered(WriteSession session, Change change) {
        try {
            return session.changes().altered(change);
        } catch (DatabaseException e) {
            return Optional.of(e);
        } finally {
            session.rollback();
        }
    }
}
