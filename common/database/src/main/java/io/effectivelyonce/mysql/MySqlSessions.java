package io.effectivelyonce.mysql;

import io.effectivelyonce.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sets the same modes, isolation level and timeouts on every MySQL session, regardless of the server's defaults. */
public final class MySqlSessions {
    /** How long a statement of a new session waits for a lock. */
    public static final Duration LOCK_WAIT = Duration.ofSeconds(10);

    /** The fix for a procedure that tries to control the session's transaction. */
    public static final String PROCEDURE_ADVICE = "remove START TRANSACTION, COMMIT, SET TRANSACTION, SET autocommit"
            + " and DDL from the procedure and from those that it calls. End each handler for SQLEXCEPTION with"
            + " RESIGNAL, and remove the ROLLBACK to which it led. Replace any other ROLLBACK with SIGNAL SQLSTATE"
            + " '45000'. Otherwise a failed event can be partially applied";

    private static final Duration IDLE = Duration.ofSeconds(60);

    /** The longest timeout that MySQL and MariaDB accept for all the settings that this class changes. */
    private static final Duration MAX_TIMEOUT = Duration.ofDays(24);

    /**
     * Without these SQL modes, the server stores an adjusted value or uses another storage engine, and only issues a
     * warning.
     */
    private static final List<String> STRICT_MODES = List.of(
            "STRICT_ALL_TABLES",
            "STRICT_TRANS_TABLES",
            "NO_ZERO_DATE",
            "NO_ZERO_IN_DATE",
            "ERROR_FOR_DIVISION_BY_ZERO",
            "NO_AUTO_VALUE_ON_ZERO",
            "NO_ENGINE_SUBSTITUTION");

    /**
     * These SQL modes are removed because they change values or the end of a string literal. The server's other modes
     * stay, because the user's statements are written for them.
     */
    private static final Set<String> REMOVED_MODES =
            Set.of("NO_BACKSLASH_ESCAPES", "EMPTY_STRING_IS_NULL", "ALLOW_INVALID_DATES", "PAD_CHAR_TO_FULL_LENGTH");

    private MySqlSessions() {}

    /**
     * Returns the variables for a new session. Error messages are set to English, because {@link MySqlError} parses
     * them.
     */
    static String variables(Connection connection) throws SQLException {
        String modes = Stream.concat(Stream.of(value(connection, "@@sql_mode").split(",")), STRICT_MODES.stream())
                .filter(mode -> !mode.isEmpty() && !REMOVED_MODES.contains(mode))
                .distinct()
                .collect(Collectors.joining(","));
        return "sql_mode='" + modes + "',unique_checks=1,completion_type=0,lc_messages='en_US'";
    }

    /**
     * Sets READ COMMITTED, because the default REPEATABLE READ hides other sessions' commits and locks gaps. The time
     * zone is set as an offset, because a zone's name needs the server's time zone tables.
     */
    static void begin(Connection connection) throws SQLException {
        connection.setAutoCommit(true);
        Sql.run(connection, "SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED");
        Sql.run(connection, "SET time_zone = '+00:00'");
        limit(connection, LOCK_WAIT, IDLE);
        // A Galera node may not have applied yet what was committed on another node, so an UPDATE could miss its row.
        // The bits 1, 2 and 4 make a transaction wait for those commits, whether it begins with a read or a write.
        if (Sql.text(connection, "SHOW VARIABLES WHERE variable_name = 'wsrep_on' AND value = 'ON'")
                .isPresent()) {
            Sql.run(connection, "SET wsrep_sync_wait = @@wsrep_sync_wait | 7");
        }
    }

    /**
     * Sets the session's timeouts, rounded up to seconds. Zero means no limit.
     *
     * @param lock how long a statement waits for the lock on a row or a table
     * @param idle after how long the server ends an idle session and frees its locks; MySQL, unlike MariaDB, does so
     *     outside of transactions too
     */
    public static void limit(Connection connection, Duration lock, Duration idle) throws SQLException {
        Sql.run(
                connection,
                setLockWaits(lock) + ", "
                        + (isMariaDb(connection) ? "idle_transaction_timeout" : "wait_timeout") + " = "
                        + seconds(idle));
    }

    /** Sets only the timeouts for locks; see {@link #limit}. */
    public static void limitLockWaits(Connection connection, Duration lock) throws SQLException {
        Sql.run(connection, setLockWaits(lock));
    }

    private static String setLockWaits(Duration lock) {
        return "SET innodb_lock_wait_timeout = " + seconds(lock) + ", lock_wait_timeout = " + seconds(lock);
    }

    private static long seconds(Duration limit) {
        return (limit.isZero() || limit.compareTo(MAX_TIMEOUT) > 0 ? MAX_TIMEOUT : limit.plusMillis(999)).toSeconds();
    }

    /** Asks the server for the size that a statement with its values must stay below. */
    public static int maxPacketBytes(Connection connection) throws SQLException {
        return Integer.parseInt(value(connection, "@@max_allowed_packet"));
    }

    /**
     * Runs a comment that only MariaDB executes. The version string isn't reliable, because a proxy reports its own.
     */
    public static boolean isMariaDb(Connection connection) throws SQLException {
        return value(connection, "0 /*M! + 1 */").equals("1");
    }

    /**
     * Reads the server's read-only setting, because an administrator's writes would succeed even on a read-only
     * replica.
     */
    public static boolean isReadOnly(Connection connection) throws SQLException {
        return !value(connection, "concat(@@read_only, @@innodb_read_only)").matches("(0|OFF)+");
    }

    static String value(Connection connection, String expression) throws SQLException {
        return Sql.text(connection, "SELECT " + expression).orElse("");
    }
}
