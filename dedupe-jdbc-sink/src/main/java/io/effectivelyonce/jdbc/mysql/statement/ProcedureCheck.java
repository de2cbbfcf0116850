package io.effectivelyonce.jdbc.mysql.statement;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.jdbc.statement.StatementRun;
import io.effectivelyonce.mysql.MySqlSessions;
import io.effectivelyonce.sink.RecordException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * Keeps a procedure's handlers from hiding two errors that the sink itself causes. Either would leave an event claimed
 * but only partly applied.
 *
 * <ul>
 *   <li>The sink's XA transaction rejects commands that would end it. The session's status counts those commands even
 *       if they are rejected, so this class compares the counts before and after the calls.
 *   <li>The sink's session has a lock timeout. This class times the calls, and {@link CallLockTimeout} rejects those
 *       that may have reached it.
 * </ul>
 */
final class ProcedureCheck {
    /**
     * Matches the status variables that count the commands that begin or end a transaction, also by an implicit commit.
     */
    private static final Pattern ENDS_TRANSACTION = Pattern.compile("Com_(begin|commit|rollback|xa_(?!recover).*"
            + "|(alter|create|drop|rename)_(?!temporary).*|truncate|lock_tables"
            + "|analyze|check|optimize|repair|flush|grant.*|revoke.*)");

    private final Connection connection;
    private final CallLockTimeout lockTimeout = new CallLockTimeout();

    /** Holds the status variables that also increase for commands which the server accepts. */
    private final Set<String> ambiguous;

    /** Sends a part of the transaction's statements. */
    interface Calls {
        void send(List<StatementRun> part) throws DatabaseException;
    }

    ProcedureCheck(Connection connection) throws SQLException {
        this.connection = connection;
        // MySQL counts temporary tables together with permanent ones, and rejects both only with this setting.
        boolean countsOnlyRefusedTables = MySqlSessions.isMariaDb(connection)
                || Sql.query(connection, "SHOW VARIABLES LIKE 'xa_detach_on_prepare'", row -> row.getString(2))
                        .contains("ON");
        this.ambiguous = countsOnlyRefusedTables ? Set.of() : Set.of("Com_create_table", "Com_drop_table");
    }

    /**
     * Sends the calls in the current transaction.
     *
     * @param names the calling statements, for error messages
     * @throws ConnectException if a procedure has tried to begin or end a transaction; the caller must roll back
     */
    void run(String names, List<StatementRun> runs, boolean alone, Calls calls) throws DatabaseException {
        try {
            MySqlSessions.limitLockWaits(connection, lockTimeout.begin(alone));
            Map<String, Long> before = readCommandCounts();
            try {
                // A batch is timed in parts that fill a round trip, so that many fast calls don't add up to a timeout.
                int size = alone ? runs.size() : MultiStatementSender.MAX_STATEMENTS;
                for (int first = 0; first < runs.size(); first += size) {
                    sendInTime(names, runs.subList(first, Math.min(first + size, runs.size())), calls);
                }
            } catch (DatabaseException | RecordException e) {
                finishFailed(names, before);
                throw e;
            }
            finish(names, before);
        } catch (SQLException e) {
            throw SqlStateClassifier.ofStatement(DatabaseKind.MYSQL, names, e);
        }
    }

    private void sendInTime(String names, List<StatementRun> part, Calls calls) throws DatabaseException {
        long begin = System.nanoTime();
        try {
            calls.send(part);
        } catch (DatabaseException | RecordException e) {
            // A handler may have replaced the lock timeout with an error that would reject a valid record.
            if (!(e instanceof DatabaseException failure && failure.kind() == DatabaseException.Kind.ENVIRONMENT)) {
                lockTimeout.requireInTime(names, Duration.ofNanos(System.nanoTime() - begin));
            }
            throw e;
        }
        lockTimeout.requireInTime(names, Duration.ofNanos(System.nanoTime() - begin));
    }

    /** A handler may have answered the rejected command with another error, which must not reject a valid record. */
    private void finishFailed(String names, Map<String, Long> before) {
        try {
            finish(names, before);
        } catch (SQLException e) {
            // The calls' own error says why the session doesn't respond, and nothing is committed after it.
        }
    }

    /** Restores the session's lock timeout, and throws if a command was counted since the counts {@code before}. */
    private void finish(String names, Map<String, Long> before) throws SQLException {
        MySqlSessions.limitLockWaits(connection, MySqlSessions.LOCK_WAIT);
        List<String> refused = readCommandCounts().entrySet().stream()
                .filter(variable -> variable.getValue() > before.get(variable.getKey()))
                .map(variable -> commandOf(variable.getKey()))
                .toList();
        if (!refused.isEmpty()) {
            throw new ConnectException("The procedure of " + names + " tried to run " + String.join(", ", refused)
                    + ", which the server rejects in the sink's transaction (error 1399, or 4091 for a temporary"
                    + " table). Nothing of the batch was committed. Use permanent tables, and "
                    + MySqlSessions.PROCEDURE_ADVICE + ". Then restart the task");
        }
    }

    private Map<String, Long> readCommandCounts() throws SQLException {
        Map<String, Long> counts = new TreeMap<>();
        Sql.forEach(connection, "SHOW SESSION STATUS LIKE 'Com%'", row -> {
            String name = row.getString(1);
            if (ENDS_TRANSACTION.matcher(name).matches() && !ambiguous.contains(name)) {
                counts.put(name, row.getLong(2));
            }
        });
        return counts;
    }

    private static String commandOf(String variable) {
        return variable.equals("Com_begin")
                ? "START TRANSACTION"
                : variable.substring("Com_".length()).replace('_', ' ').toUpperCase(Locale.ROOT);
    }
}
