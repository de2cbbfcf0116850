package io.effectivelyonce.database;

import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Converts errors of the server to {@link DatabaseException}; {@link FailureTable} decides what they mean. The message consists only of
 * parts that can't contain a value of a row. The server's own message may quote values.
 */
public final class SqlStateClassifier {
    private SqlStateClassifier() {}

    /** The cause of a failed statement. */
    public static FailureCause causeOf(SQLException thrown) {
        return Databases.errorOf(thrown).cause();
    }

    /** Classifies a failure of a statement, or of {@code COMMIT}, inside a transaction. */
    public static DatabaseException ofStatement(String doing, SQLException thrown) {
        return ofStatement(doing, List.of(), thrown);
    }

    /**
     * Classifies a failure of a statement inside a transaction.
     *
     * @param values the values of the statement in the order of its parameters; empty if it was run several times
     */
    public static DatabaseException ofStatement(String doing, List<BoundValue> values, SQLException thrown) {
        DatabaseError error = Databases.errorOf(thrown);
        return new DatabaseException(
                error.cause(),
                error,
                doing + " failed with " + error.title()
                        + error.details(values).stream()
                                .map(detail -> ", " + detail)
                                .collect(Collectors.joining()));
    }

    /** Classifies a failure to insert claims. */
    public static DatabaseException ofClaim(String doing, SQLException thrown) {
        DatabaseError error = Databases.errorOf(thrown);
        FailureCause cause = error.causeOfClaim().orElse(FailureTable.withoutRecord(error.cause()));
        DatabaseException plain = ofStatement(doing, thrown);
        String remedy = cause == FailureCause.MISCONFIGURED && cause != plain.reason()
                ? "; look at the columns, the constraints and the triggers of the claims table"
                : "";
        return new DatabaseException(cause, error, plain.getMessage() + remedy);
    }

    /**
     * Classifies a failure to connect or to describe a statement. No value of a record has been sent yet, so no record can be the cause,
     * and the server's message can be quoted.
     */
    public static DatabaseException beforeAnyRecord(String doing, SQLException thrown) {
        DatabaseError error = Databases.errorOf(thrown);
        return new DatabaseException(
                FailureTable.withoutRecord(error.cause()),
                error,
                doing + " failed with " + error.title() + ": "
                        + error.textOf(thrown).replaceFirst("\\.$", ""));
    }
}
