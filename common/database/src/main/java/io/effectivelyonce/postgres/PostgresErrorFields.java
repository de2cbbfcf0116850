package io.effectivelyonce.postgres;

import java.io.IOException;
import java.sql.SQLException;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.postgresql.util.PSQLException;
import org.postgresql.util.ServerErrorMessage;

/**
 * The parts of a server's error that can't contain row data.
 *
 * @param state the SQLSTATE; empty if there is none
 * @param routine the function in the server's code that raised the error; empty if unknown
 * @param schema the schema of the table
 * @param table the table that caused the error
 * @param column the column that caused the error
 * @param constraint the violated constraint
 * @param denied the object for which the role lacks a privilege, such as {@code sequence orders_id_seq}
 * @param hasInternalQuery whether the error quotes an internal query, which means that a function's own query is at
 *     fault, and not a value in it
 * @param insidePlPgSql whether the error arose while a PL/pgSQL function ran
 * @param parameter the number of the parameter whose value could not be read
 * @param type the type that the value doesn't fit
 * @param loginRefused whether the driver or a pooler rejected the credentials with a SQLSTATE that usually means a
 *     broken connection
 */
record PostgresErrorFields(
        String state,
        String routine,
        Optional<String> schema,
        Optional<String> table,
        Optional<String> column,
        Optional<String> constraint,
        Optional<String> denied,
        boolean hasInternalQuery,
        boolean insidePlPgSql,
        OptionalInt parameter,
        Optional<String> type,
        boolean loginRefused) {

    /** The function in the server's source code that executes RAISE in PL/pgSQL. */
    static final String RAISE_ROUTINE = "exec_stmt_raise";

    /**
     * Matches the error context for a parameter that can't be parsed, such as {@code unnamed portal parameter $3 =
     * '...'}.
     */
    private static final Pattern PARAMETER = Pattern.compile("(?m)^[^'\"=\\n]*\\$(\\d{1,5})(?: = '|$)");

    /**
     * Matches the server's English messages that name a type, such as {@code invalid input syntax for type uuid: ...},
     * {@code value "..." is out of range for type integer}, {@code bigint out of range} and {@code malformed array
     * literal}. In other languages the type is not recognised.
     */
    private static final Pattern TYPE = Pattern.compile(
            "^[^:\"]* (?:type|enum) ([^:\"]{1,99})(?::.*)?$|^[^:\"]*\"[^\"]*\" [a-z ]+ type ([a-z ]+)$"
                    + "|^((?:small|big)?int(?:eger)?) out.*$|^malformed ([a-z]+) literal.*$",
            Pattern.DOTALL);

    /**
     * Matches English messages such as {@code permission denied for sequence orders_id_seq}, which never quote a value.
     */
    private static final Pattern DENIED = Pattern.compile("[a-z ]+ (?:denied for|owner of) ([a-z ]+ .+)");

    /** Matches the detail of the error for a number that is too large for its column. */
    private static final Pattern NUMERIC = Pattern.compile("precision (\\d+), scale (-?\\d+)");

    /**
     * Matches PgBouncer's messages for an authentication failure, whose SQLSTATE 08P01 it also uses while the server is
     * unreachable.
     */
    private static final Pattern LOGIN = Pattern.compile(
            "authentication|such user|login rejected|such database|^database .* not exist|startup parameter",
            Pattern.CASE_INSENSITIVE);

    static PostgresErrorFields of(SQLException thrown) {
        SQLException cause = deepest(thrown);
        Optional<ServerErrorMessage> error = message(cause);
        return new PostgresErrorFields(
                state(cause),
                error.map(ServerErrorMessage::getRoutine).orElse(""),
                error.map(ServerErrorMessage::getSchema),
                error.map(ServerErrorMessage::getTable),
                error.map(ServerErrorMessage::getColumn),
                error.map(ServerErrorMessage::getConstraint),
                error.flatMap(PostgresErrorFields::denied),
                error.map(ServerErrorMessage::getInternalQuery).isPresent(),
                error.map(ServerErrorMessage::getWhere).orElse("").contains("PL/pgSQL"),
                parameter(error.map(ServerErrorMessage::getWhere).orElse("")),
                error.flatMap(PostgresErrorFields::type),
                loginRefused(state(cause), error));
    }

    private static Optional<String> denied(ServerErrorMessage error) {
        // A function may raise any message, and may build the name of a table from a value.
        if (!"42501".equals(error.getSQLState())
                || RAISE_ROUTINE.equals(error.getRoutine())
                || String.valueOf(error.getWhere()).contains("EXECUTE")) {
            return Optional.empty();
        }
        Matcher denied = DENIED.matcher(String.valueOf(error.getMessage()));
        return denied.matches() ? Optional.of(denied.group(1)) : Optional.empty();
    }

    /**
     * Without a message from the server, SQLSTATE 08004 comes from the driver: the server requires a password that is
     * missing, or an authentication method that the driver doesn't support.
     */
    private static boolean loginRefused(String state, Optional<ServerErrorMessage> error) {
        return error.map(message -> state.equals("08P01")
                        && LOGIN.matcher(String.valueOf(message.getMessage())).find())
                .orElse(state.equals("08004"));
    }

    private static OptionalInt parameter(String context) {
        // The last match is taken, because the text before it may quote a value that looks like a parameter.
        return PARAMETER
                .matcher(context)
                .results()
                .reduce((first, second) -> second)
                .map(found -> OptionalInt.of(Integer.parseInt(found.group(1))))
                .orElse(OptionalInt.empty());
    }

    private static Optional<String> type(ServerErrorMessage error) {
        if (!String.valueOf(error.getSQLState()).startsWith("22") || RAISE_ROUTINE.equals(error.getRoutine())) {
            // Other errors may have any message, such as that of an exception which a function raises.
            return Optional.empty();
        }
        Matcher type = TYPE.matcher(String.valueOf(error.getMessage()));
        if (type.matches()) {
            return Optional.of(firstGroup(type.toMatchResult()));
        }
        Matcher numeric = NUMERIC.matcher(String.valueOf(error.getDetail()));
        return "apply_typmod".equals(error.getRoutine()) && numeric.find()
                ? Optional.of("numeric(" + numeric.group(1) + "," + numeric.group(2) + ")")
                : Optional.empty();
    }

    private static String firstGroup(MatchResult found) {
        int group = 1;
        while (found.group(group) == null) {
            group++;
        }
        return found.group(group);
    }

    /**
     * Returns the exception that the server sent. The driver wraps that exception if the statement was part of a batch.
     */
    static SQLException deepest(SQLException thrown) {
        SQLException here = thrown;
        while (here.getNextException() != null && !(here instanceof PSQLException)) {
            here = here.getNextException();
        }
        return here.getCause() instanceof SQLException inner && !(here instanceof PSQLException) ? inner : here;
    }

    static Optional<ServerErrorMessage> message(SQLException cause) {
        return cause instanceof PSQLException postgres
                ? Optional.ofNullable(postgres.getServerErrorMessage())
                : Optional.empty();
    }

    private static String state(SQLException cause) {
        if (cause.getSQLState() != null) {
            return cause.getSQLState();
        }
        return cause.getCause() instanceof IOException ? "08006" : "";
    }
}
