package io.effectivelyonce.postgres;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.postgresql.util.ServerErrorMessage;

/**
 * Converts errors of the server to {@link DatabaseException}; {@link FailureTable} decides what they mean. The message consists only of
 * parts that can't contain a value of a row. The server's own message may quote values.
 */
public final class SqlStateClassifier {
    private static final Map<String, String> NAMES = Map.ofEntries(
            Map.entry("08001", "no connection"),
            Map.entry("08004", "connection refused"),
            Map.entry("08006", "connection lost"),
            Map.entry("0A000", "feature not supported"),
            Map.entry("21000", "cardinality violation"),
            Map.entry("22001", "text too long"),
            Map.entry("22003", "number out of range"),
            Map.entry("22007", "invalid date or time"),
            Map.entry("22008", "date or time out of range"),
            Map.entry("22012", "division by zero"),
            Map.entry("22021", "character not in the encoding"),
            Map.entry("2200H", "sequence used up"),
            Map.entry("22P02", "invalid text for the type"),
            Map.entry("23502", "not-null violation"),
            Map.entry("23503", "foreign key violation"),
            Map.entry("23505", "unique violation"),
            Map.entry("23514", "check violation"),
            Map.entry("23P01", "exclusion violation"),
            Map.entry("25006", "server is read-only"),
            Map.entry("28P01", "password refused"),
            Map.entry("28000", "authorization refused"),
            Map.entry("3D000", "no such database"),
            Map.entry("3F000", "no such schema"),
            Map.entry("40001", "serialization failure"),
            Map.entry("40P01", "deadlock"),
            Map.entry("428C9", "generated always"),
            Map.entry("42501", "insufficient privilege"),
            Map.entry("42601", "syntax error"),
            Map.entry("42703", "no such column"),
            Map.entry("42804", "datatype mismatch"),
            Map.entry("42883", "no such function or operator"),
            Map.entry("42809", "wrong object type"),
            Map.entry("42P01", "no such table"),
            Map.entry("42P10", "no unique index matches ON CONFLICT"),
            Map.entry("42P18", "the type of a parameter is unknown; add a cast such as :name::int"),
            Map.entry("44000", "check option violation"),
            Map.entry("53100", "disk full"),
            Map.entry("53300", "too many connections"),
            Map.entry("54000", "program limit exceeded"),
            Map.entry("55000", "object not ready"),
            Map.entry("55P03", "lock not available"),
            Map.entry("57014", "statement cancelled or timed out"),
            Map.entry("57P01", "server shuts down"),
            Map.entry("57P03", "server starts up or recovers"),
            Map.entry("P0001", "raised by the database"));

    private SqlStateClassifier() {}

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
        ServerFailure failure = ServerFailure.of(thrown);
        return new DatabaseException(
                FailureTable.causeOf(failure),
                failure,
                doing + " failed with " + describe(failure.state()) + where(failure, values));
    }

    /** Classifies a failure to insert claims. */
    public static DatabaseException ofClaim(String doing, SQLException thrown) {
        ServerFailure failure = ServerFailure.of(thrown);
        FailureCause cause = FailureTable.causeOfClaim(failure);
        DatabaseException plain = ofStatement(doing, thrown);
        String remedy = cause == FailureCause.MISCONFIGURED && cause != plain.reason()
                ? "; look at the columns, the constraints and the triggers of the claims table"
                : "";
        return new DatabaseException(cause, failure, plain.getMessage() + remedy);
    }

    /**
     * Classifies a failure to connect or to describe a statement. No value of a record has been sent yet, so no record can be the cause,
     * and the server's message can be quoted.
     */
    public static DatabaseException beforeAnyRecord(String doing, SQLException thrown) {
        ServerFailure failure = ServerFailure.of(thrown);
        SQLException cause = ServerFailure.deepest(thrown);
        String message = ServerFailure.message(cause)
                .map(error -> error.getMessage() + position(error))
                .orElse(String.valueOf(cause.getMessage()));
        return new DatabaseException(
                FailureTable.causeWithoutRecord(failure),
                failure,
                doing + " failed with " + describe(failure.state()) + ": " + message.replaceFirst("\\.$", ""));
    }

    private static String describe(String state) {
        String name = NAMES.get(state);
        return "SQLSTATE " + (state.isEmpty() ? "unknown" : state) + (name == null ? "" : " (" + name + ")");
    }

    private static String position(ServerErrorMessage server) {
        return server.getPosition() > 0 ? ", at position " + server.getPosition() : "";
    }

    private static String where(ServerFailure failure, List<BoundValue> values) {
        List<String> details = new ArrayList<>();
        BoundValue.refused(values, failure).ifPresent(details::add);
        failure.type().ifPresent(name -> details.add("type " + name));
        failure.constraint().ifPresent(name -> details.add("constraint " + name));
        failure.table().ifPresent(name -> details.add("table " + name));
        failure.column().ifPresent(name -> details.add("column " + name));
        failure.denied().ifPresent(details::add);
        if (failure.routine().equals("ExecFindPartition")) {
            details.add("which has no partition for the row");
        }
        if (failure.state().equals("42501") && failure.routine().equals("ExecWithCheckOptions")) {
            details.add("by row level security");
        }
        return details.isEmpty() ? "" : ", " + String.join(", ", details);
    }
}
