package io.effectivelyonce.postgres;

import io.effectivelyonce.postgres.DatabaseException.Kind;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Decides what a failure means, with two tables. The first finds the cause from the server's error. The second decides what happens,
 * depending on what has worked before and on the records that follow. In both the first matching row applies. The manual shows the tables.
 */
public final class FailureTable {
    /** The SQLSTATE classes that PostgreSQL documents, and 72, which releases before 17 use. Any other comes from a user's own function. */
    private static final Set<String> SERVER_CLASSES = Set.of(
            "00", "01", "02", "03", "08", "09", "0A", "0B", "0F", "0L", "0P", "0Z", "10", "20", "21", "22", "23", "24",
            "25", "26", "27", "28", "2B", "2D", "2F", "34", "38", "39", "3B", "3D", "3F", "40", "42", "44", "53", "54",
            "55", "57", "58", "72", "F0", "HV", "P0", "XX");

    /**
     * A condition on the server's error in addition to the SQLSTATE.
     *
     * @param text the condition in the manual
     */
    record Clue(String text, Predicate<ServerFailure> fits) {
        static final Clue ANYTHING = new Clue("", failure -> true);
        static final Clue NO_STATE = new Clue(
                "no SQLSTATE: the connection broke", failure -> failure.state().length() != 5);
        static final Clue TRANSACTION_IDS = new Clue(
                "the server has run out of transaction ids",
                failure -> Set.of("GetNewTransactionId", "GetNewMultiXactId").contains(failure.routine()));
        static final Clue OUT_OF_REACH =
                new Clue("the column, or the unique key, gets no value from the record", ServerFailure::outOfReach);
        static final Clue LOGIN_REFUSED =
                new Clue("the driver or a pooler refuses the login", ServerFailure::loginRefused);
        static final Clue CONSTRAINT = new Clue(
                "with the name of a constraint", failure -> failure.constraint().isPresent());
        static final Clue RAISED =
                new Clue("raised by a function", failure -> failure.routine().equals(ServerFailure.FUNCTION));
        static final Clue ROW_SECURITY = new Clue(
                "by row level security, or raised by a function",
                failure ->
                        Set.of("ExecWithCheckOptions", ServerFailure.FUNCTION).contains(failure.routine()));
        static final Clue OF_A_VALUE =
                new Clue("caused by a value, such as a text search query", failure -> !failure.inFunction());
        static final Clue OWN_CLASS = new Clue(
                "a class that PostgreSQL itself doesn't use",
                failure -> !SERVER_CLASSES.contains(failure.state().substring(0, 2)));
    }

    /**
     * The cause of a failure.
     *
     * @param states SQLSTATEs or their classes; empty for all
     * @param clue the condition that must hold too
     * @param description a short description
     */
    record Row(List<String> states, Clue clue, Kind kind, String description) {
        boolean fits(ServerFailure failure) {
            return (states.isEmpty() || states.stream().anyMatch(failure.state()::startsWith))
                    && clue.fits().test(failure);
        }
    }

    static final List<Row> ROWS = List.of(
            row("", Clue.NO_STATE, Kind.ENVIRONMENT, "connection lost"),
            row(
                    "08004 08P01",
                    Clue.LOGIN_REFUSED,
                    Kind.CONFIGURATION,
                    "a wrong password, database or startup parameter"),
            row("54000", Clue.TRANSACTION_IDS, Kind.ENVIRONMENT, "the server needs a vacuum"),
            row("2200H", Clue.ANYTHING, Kind.ENVIRONMENT, "a sequence is used up"),
            row("23502 23505", Clue.OUT_OF_REACH, Kind.UNDECIDED, "a new column, or a sequence that is behind"),
            row("23514", Clue.CONSTRAINT, Kind.RECORD, "check violation"),
            row("23514", Clue.RAISED, Kind.RECORD, "check violation"),
            row("23514", Clue.ANYTHING, Kind.UNDECIDED, "there is no partition for the row"),
            row("42501", Clue.ROW_SECURITY, Kind.UNDECIDED, "the row is not allowed"),
            row("XX000", Clue.ANYTHING, Kind.UNDECIDED, "an error inside the server or an extension"),
            row(
                    "22 21000 23001 23502 23503 23505 23P01 27000 44000 54000 54001 P0001 P0002 P0003 P0004",
                    Clue.ANYTHING,
                    Kind.RECORD,
                    "the data breaks a rule"),
            row("42601 42704", Clue.OF_A_VALUE, Kind.RECORD, "the value isn't valid for its type"),
            row("", Clue.OWN_CLASS, Kind.RECORD, "a function of your own refuses the data"),
            row(
                    "08 40 53 57 58 HV 25001 25006 25P01 25P02 25P03 25P04 55006 55P03",
                    Clue.ANYTHING,
                    Kind.ENVIRONMENT,
                    "connection, conflict, resources, shutdown, disk, read-only, lock"),
            row(
                    "",
                    Clue.ANYTHING,
                    Kind.CONFIGURATION,
                    "a wrong statement, a missing table or privilege, a wrong login"));

    private static Row row(String states, Clue clue, Kind kind, String description) {
        return new Row(states.isEmpty() ? List.of() : Arrays.asList(states.split(" ")), clue, kind, description);
    }

    /** The cause of a failure, from the server's error. */
    static Kind kindOf(ServerFailure failure) {
        return ROWS.stream()
                .filter(row -> row.fits(failure))
                .findFirst()
                .orElseThrow()
                .kind();
    }

    /** Whether records could be written that follow the failed one and use the same table or statements. */
    public enum Followers {
        /** Most of the next ones could be written. */
        WRITTEN("can be written"),
        /** They could not be written either. */
        REFUSED("can't be written either"),
        /** There are none yet. */
        NONE("don't exist yet");

        private final String text;

        Followers(String text) {
            this.text = text;
        }

        String text() {
            return text;
        }
    }

    /** What happens after a record has failed on its own. */
    public enum Verdict {
        INVALID_RECORD("the record is rejected"),
        OUTAGE("the sink retries until it works"),
        CONFIGURATION_ERROR("the task fails and names the remedy");

        private final String text;

        Verdict(String text) {
            this.text = text;
        }

        String text() {
            return text;
        }
    }

    /**
     * A row of the second table.
     *
     * @param worked the values of "has worked before" to which the row applies
     * @param followers the results of the following records to which the row applies
     */
    record Ruling(Kind kind, Set<Boolean> worked, Set<Followers> followers, Verdict verdict) {}

    private static final Set<Boolean> EITHER = Set.of(true, false);
    private static final Set<Followers> ANY = Set.of(Followers.values());

    static final List<Ruling> RULINGS = List.of(
            new Ruling(Kind.RECORD, EITHER, ANY, Verdict.INVALID_RECORD),
            new Ruling(Kind.ENVIRONMENT, EITHER, ANY, Verdict.OUTAGE),
            new Ruling(Kind.CONFLICT, EITHER, ANY, Verdict.OUTAGE),
            new Ruling(Kind.UNDECIDED, EITHER, Set.of(Followers.WRITTEN), Verdict.INVALID_RECORD),
            new Ruling(Kind.UNDECIDED, Set.of(false), Set.of(Followers.REFUSED), Verdict.CONFIGURATION_ERROR),
            new Ruling(Kind.UNDECIDED, EITHER, ANY, Verdict.OUTAGE),
            new Ruling(Kind.CONFIGURATION, Set.of(false), ANY, Verdict.CONFIGURATION_ERROR),
            new Ruling(Kind.CONFIGURATION, Set.of(true), ANY, Verdict.OUTAGE));

    private FailureTable() {}

    /**
     * What happens after a failure.
     *
     * @param worked whether the same operation has worked before, so that the configuration can't have been wrong
     */
    public static Verdict verdict(Kind kind, boolean worked, Followers followers) {
        return RULINGS.stream()
                .filter(ruling -> ruling.kind() == kind
                        && ruling.worked().contains(worked)
                        && ruling.followers().contains(followers))
                .findFirst()
                .orElseThrow()
                .verdict();
    }
}
