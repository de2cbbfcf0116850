package io.effectivelyonce.postgres;

import io.effectivelyonce.database.DatabaseError.LoginProblem;
import io.effectivelyonce.database.FailureCause;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Maps PostgreSQL's errors to causes. */
public final class PostgresErrorCodes {
    /**
     * The SQLSTATE classes that PostgreSQL itself uses (72 only before release 17). Any other class comes from a user's
     * function.
     */
    private static final Set<String> SERVER_CLASSES = Set.of(
            "00", "01", "02", "03", "08", "09", "0A", "0B", "0F", "0L", "0P", "0Z", "10", "20", "21", "22", "23", "24",
            "25", "26", "27", "28", "2B", "2D", "2F", "34", "38", "39", "3B", "3D", "3F", "40", "42", "44", "53", "54",
            "55", "57", "58", "72", "F0", "HV", "P0", "XX");

    /**
     * A condition that an error must meet in addition to its SQLSTATE. Many conditions test the error's routine, which
     * is the function in the server's source code that has raised the error.
     */
    record Clue(Predicate<PostgresErrorFields> fits) {
        static final Clue ANYTHING = new Clue(failure -> true);
        // no SQLSTATE: the connection broke
        static final Clue NO_STATE = new Clue(failure -> failure.state().length() != 5);
        // the server has run out of transaction IDs
        static final Clue TRANSACTION_IDS = new Clue(
                failure -> Set.of("GetNewTransactionId", "GetNewMultiXactId").contains(failure.routine()));
        // the queue of NOTIFY is full
        static final Clue NOTIFY_QUEUE = new Clue(failure -> failure.routine().equals("PreCommit_Notify"));
        // the driver or a pooler rejects the credentials
        static final Clue LOGIN_REFUSED = new Clue(PostgresErrorFields::loginRefused);
        // with the name of a constraint
        static final Clue CONSTRAINT = new Clue(failure -> failure.constraint().isPresent());
        // raised by a function
        static final Clue RAISED = new Clue(failure -> failure.routine().equals(PostgresErrorFields.RAISE_ROUTINE));
        // by row level security, or raised by a function
        static final Clue ROW_SECURITY =
                new Clue(failure -> Set.of("ExecWithCheckOptions", PostgresErrorFields.RAISE_ROUTINE)
                        .contains(failure.routine()));
        // a setting is unknown
        static final Clue SETTING = new Clue(
                failure -> Set.of("find_option", "GetConfigOptionByName").contains(failure.routine()));
        // inside a function that didn't raise it
        static final Clue INSIDE_FUNCTION = new Clue(failure -> failure.insidePlPgSql()
                && !failure.hasInternalQuery()
                && !failure.routine().equals(PostgresErrorFields.RAISE_ROUTINE));
        // caused by a value, such as a text search query
        static final Clue OF_A_VALUE = new Clue(failure -> !failure.hasInternalQuery());
        // the database accepts no connections
        static final Clue CLOSED = new Clue(failure -> failure.routine().equals("CheckMyDatabase"));
        // while a parameter is read
        static final Clue OF_A_PARAMETER =
                new Clue(failure -> failure.parameter().isPresent());
        // from the driver
        static final Clue OF_THE_DRIVER = new Clue(failure -> failure.routine().isEmpty());
        // a class that PostgreSQL itself doesn't use
        static final Clue USER_DEFINED_CLASS =
                new Clue(failure -> !SERVER_CLASSES.contains(failure.state().substring(0, 2)));
    }

    /**
     * Defines the cause of the errors that have one of these SQLSTATEs and meet a further condition.
     *
     * @param states SQLSTATEs or their classes; an empty list matches every SQLSTATE
     */
    record Row(List<String> states, Clue clue, FailureCause cause) {
        boolean fits(PostgresErrorFields failure) {
            return (states.isEmpty() || states.stream().anyMatch(failure.state()::startsWith))
                    && clue.fits().test(failure);
        }
    }

    /** The first entry that matches an error decides its cause. */
    static final List<Row> ROWS = List.of(
            // connection lost
            row("", Clue.NO_STATE, FailureCause.UNAVAILABLE),
            // a wrong password or startup parameter
            row("08004 08P01", Clue.LOGIN_REFUSED, FailureCause.LOGIN_REFUSED),
            // a wrong user or password
            row("28", Clue.ANYTHING, FailureCause.LOGIN_REFUSED),
            // the server needs a vacuum
            row("54000", Clue.TRANSACTION_IDS, FailureCause.UNAVAILABLE),
            // a listener keeps a transaction open
            row("54000", Clue.NOTIFY_QUEUE, FailureCause.UNAVAILABLE),
            // maintenance
            row("55000", Clue.CLOSED, FailureCause.UNAVAILABLE),
            // a sequence is used up
            row("2200H", Clue.ANYTHING, FailureCause.UNAVAILABLE),
            // foreign key violation
            row("23503 23001", Clue.CONSTRAINT, FailureCause.MISSING_REFERENCE),
            // another row has the value
            row("23505 23P01", Clue.CONSTRAINT, FailureCause.DUPLICATE_KEY),
            // not-null violation
            row("23502", Clue.ANYTHING, FailureCause.MISSING_VALUE),
            // check violation
            row("23514", Clue.CONSTRAINT, FailureCause.INVALID_DATA),
            // check violation
            row("23514", Clue.RAISED, FailureCause.INVALID_DATA),
            // there is no partition for the row
            row("23514", Clue.ANYTHING, FailureCause.RECORD_OR_TABLE),
            // the row is not allowed
            row("42501", Clue.ROW_SECURITY, FailureCause.RECORD_OR_TABLE),
            // more than one row, or the same row twice
            row("21000", Clue.ANYTHING, FailureCause.TOO_MANY_ROWS),
            // an error inside the server, an extension or a proxy
            row("XX000", Clue.ANYTHING, FailureCause.UNKNOWN),
            // an authentication plugin has failed
            row("99999", Clue.OF_THE_DRIVER, FailureCause.UNKNOWN),
            // the data breaks a rule
            row("20 22 23 27 44 54000 54001 P0", Clue.ANYTHING, FailureCause.INVALID_DATA),
            // a trigger, default or policy reads it
            row("42704", Clue.SETTING, FailureCause.UNKNOWN_SETTING),
            // a trigger uses something that doesn't exist
            row("42704", Clue.INSIDE_FUNCTION, FailureCause.RECORD_OR_TABLE),
            // the value isn't valid for its type
            row("42601 42704", Clue.OF_A_VALUE, FailureCause.INVALID_DATA),
            // a function of your own rejects the data
            row("", Clue.USER_DEFINED_CLASS, FailureCause.INVALID_DATA),
            // deadlock
            row("40P01", Clue.ANYTHING, FailureCause.DEADLOCK),
            // another session changed the same rows
            row("40001", Clue.ANYTHING, FailureCause.LASTING_CONFLICT),
            // a lock took too long
            row("55P03", Clue.ANYTHING, FailureCause.LOCK_TIMEOUT),
            // a statement took too long
            row("57014", Clue.ANYTHING, FailureCause.STATEMENT_TIMEOUT),
            // connection, resources, shutdown, disk, read-only
            row("08 40 53 57 58 HV 25001 25006 25P01 25P02 25P03 25P04 55006", Clue.ANYTHING, FailureCause.UNAVAILABLE),
            // a missing privilege
            row("42501", Clue.ANYTHING, FailureCause.NO_PRIVILEGE),
            // no unique index matches ON CONFLICT
            row("42P10", Clue.ANYTHING, FailureCause.NO_CONFLICT_KEY),
            // the value names something that doesn't exist
            row("3F 42", Clue.OF_A_PARAMETER, FailureCause.RECORD_OR_TABLE),
            // a wrong statement or a missing table
            row("26 2D 3D 3F 42 55 F0 XX", Clue.ANYTHING, FailureCause.MISCONFIGURED),
            // a value or a statement that a function doesn't support
            row("", Clue.ANYTHING, FailureCause.RECORD_OR_TABLE));

    private PostgresErrorCodes() {}

    /** Creates a row for SQLSTATEs or classes that are separated by spaces. An empty text stands for all. */
    private static Row row(String states, Clue clue, FailureCause cause) {
        return new Row(states.isEmpty() ? List.of() : Arrays.asList(states.split(" ")), clue, cause);
    }

    static FailureCause causeOf(PostgresErrorFields failure) {
        return ROWS.stream()
                .filter(row -> row.fits(failure))
                .findFirst()
                .orElseThrow()
                .cause();
    }

    public static boolean isSyntaxError(SQLException error) {
        return "42601".equals(error.getSQLState());
    }

    /** Whether the server could not infer a parameter's type, or inferred two different types. */
    public static boolean isUntypedParameter(SQLException error) {
        return "42P18".equals(error.getSQLState()) || "42P08".equals(error.getSQLState());
    }

    /** Whether the statement changes a published table that has no replica identity. */
    public static boolean isMissingReplicaIdentity(SQLException error) {
        return "55000".equals(error.getSQLState()) && error.getMessage().contains("replica identity");
    }

    static Optional<LoginProblem> loginProblem(String state) {
        return switch (state) {
            case "08004" -> Optional.of(LoginProblem.MISSING_CREDENTIALS);
            case "08P01" -> Optional.of(LoginProblem.SETTING);
            default -> state.startsWith("28") ? Optional.of(LoginProblem.WRONG_CREDENTIALS) : Optional.empty();
        };
    }

    /**
     * Returns the cause of a failure to insert a claim. A record supplies only that ID, so it is at fault only if the
     * database's encoding can't store the ID (22021, 22P05). Returns empty for any other error, except for a missing
     * partition.
     */
    static Optional<FailureCause> causeOfClaim(PostgresErrorFields failure) {
        if (failure.state().equals("23514") && causeOf(failure) == FailureCause.RECORD_OR_TABLE) {
            // The claims table's partition for a day was dropped after this session had found it. A new session looks
            // for the partitions again.
            return Optional.of(FailureCause.UNAVAILABLE);
        }
        return Set.of("22021", "22P05").contains(failure.state()) ? Optional.of(causeOf(failure)) : Optional.empty();
    }
}
