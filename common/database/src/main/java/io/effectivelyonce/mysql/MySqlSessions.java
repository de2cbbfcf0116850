package io.effectivelyonce.mysql;

import io.effectivelyonce.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The settings that every session has, whatever the server's defaults are. */
public final class MySqlSessions {
    private static final Duration LOCK_WAIT = Duration.ofSeconds(10);
    private static final Duration IDLE = Duration.ofSeconds(60);

    /** The highest value that both servers accept for all the limits. */
    private static final Duration LONGEST = Duration.ofDays(24);

    /** Without these, the server stores another value or uses another engine than it was given, and only warns. */
    private static final List<String> STRICT_MODES = List.of(
            "STRICT_ALL_TABLES",
            "STRICT_TRANS_TABLES",
            "NO_ZERO_DATE",
            "NO_ZERO_IN_DATE",
            "ERROR_FOR_DIVISION_BY_ZERO",
            "NO_AUTO_VALUE_ON_ZERO",
            "NO_ENGINE_SUBSTITUTION");

    /** These change values, or where a string ends. The server's other modes stay, because the user's statements are written for them. */
    private static final Set<String> REMOVED_MODES =
            Set.of("NO_BACKSLASH_ESCAPES", "EMPTY_STRING_IS_NULL", "ALLOW_INVALID_DATES", "PAD_CHAR_TO_FULL_LENGTH");

    private MySqlSessions() {}

    /** The assignments for a new session on the same server. {@link MySqlError} reads names from English messages. */
    static String variables(Connection connection) throws SQLException {
        String modes = Stream.concat(Stream.of(value(connection, "@@sql_mode").split(",")), STRICT_MODES.stream())
                .filter(mode -> !mode.isEmpty() && !REMOVED_MODES.contains(mode))
                .distinct()
                .collect(Collectors.joining(","));
        return "sql_mode='" + modes + "',unique_checks=1,completion_type=0,lc_messages='en_US'";
    }

    /** The default, REPEATABLE READ, would hide what others have committed, and lock gaps. Names of zones need the server's zone tables. */
    static void begin(Connection connection) throws SQLException {
        connection.setAutoCommit(true);
        Sql.run(connection, "SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED");
        Sql.run(connection, "SET time_zone = '+00:00'");
        limit(connection, LOCK_WAIT, IDLE);
    }

    /**
     * Sets the session's limits, rounded up to seconds. Zero means no limit.
     *
     * @param lock how long a statement waits for a row or a table
     * @param idle when the server ends a silent session and frees its locks; MySQL, unlike MariaDB, does so outside of transactions too
     */
    public static void limit(Connection connection, Duration lock, Duration idle) throws SQLException {
        Sql.run(
                connection,
                "SET innodb_lock_wait_timeout = " + seconds(lock) + ", lock_wait_timeout = " + seconds(lock) + ", "
                        + (isMariaDb(connection) ? "idle_transaction_timeout" : "wait_timeout") + " = "
                        + seconds(idle));
    }

    private static long seconds(Duration limit) {
        return (limit.isZero() || limit.compareTo(LONGEST) > 0 ? LONGEST : limit.plusMillis(999)).toSeconds();
    }

    /** Asks the server for the size that a statement with its values must stay below. */
    public static int maxPacketBytes(Connection connection) throws SQLException {
        return Integer.parseInt(value(connection, "@@max_allowed_packet"));
    }

    /** Asks the server, because a proxy greets with a version of its own, and a server can be given any. Only MariaDB runs the comment. */
    public static boolean isMariaDb(Connection connection) throws SQLException {
        return value(connection, "0 /*M! + 1 */").equals("1");
    }

    /** An administrator could write to a replica in spite of this setting, so the server's own refusal is not enough. */
    public static boolean isReadOnly(Connection connection) throws SQLException {
        return !value(connection, "concat(@@read_only, @@innodb_read_only)").matches("(0|OFF)+");
    }

    static String value(Connection connection, String expression) throws SQLException {
        return Sql.text(connection, "SELECT " + expression).orElse("");
    }
}
