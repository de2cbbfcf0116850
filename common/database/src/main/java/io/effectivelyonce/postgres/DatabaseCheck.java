package io.effectivelyonce.postgres;

import io.effectivelyonce.core.connector.ServerCheck;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Validation against a database: checks the login, that the server accepts writes and a pooler, and then what the connector needs. */
public final class DatabaseCheck {
    /** Short enough to report which step took too long. */
    private static final int STEP_SECONDS = 4;

    /**
     * A statement that waits for a table lock doesn't notice that its connection was closed. Without timeouts, its backend would keep waiting
     * and block all later sessions long after the validation has ended.
     */
    private static final String BOUNDS = "SET LOCAL lock_timeout = '1s'; SET LOCAL statement_timeout = '3s'";

    /** The driver's SQLSTATE if the server requires something that the driver doesn't have, such as a password. */
    private static final String REJECTED = "08004";

    private static final String READ_ONLY =
            "SELECT pg_is_in_recovery() OR current_setting('transaction_read_only')::boolean";

    /** The connector's own checks. */
    public interface Steps {
        void run(Connection connection) throws SQLException;
    }

    private final ConnectionConfig config;
    private final Map<String, String> problems = new LinkedHashMap<>();

    public DatabaseCheck(ConnectionConfig config) {
        this.config = config;
    }

    /** The problems, by key, within 10 seconds. */
    public Map<String, String> problems(Steps steps) {
        return ServerCheck.run(DatabaseOptions.URL, () -> check(steps));
    }

    /** Adds problems that a step has found, by key. */
    public void add(Map<String, String> found) {
        problems.putAll(found);
    }

    private Map<String, String> check(Steps steps) {
        try (Connection connection = ConnectionFactory.connect(config.within(STEP_SECONDS))) {
            connection.setAutoCommit(false);
            checkWritable(connection);
            PoolerDetector pooler = new PoolerDetector(config.within(STEP_SECONDS));
            run(
                    connection,
                    pooler.chosenBy(DatabaseOptions.NAMES),
                    "looking for a pooler",
                    () -> pooler.problem(connection));
            steps.run(connection);
        } catch (SQLException e) {
            unreachable(SqlStateClassifier.beforeAnyRecord("connecting to the database", e));
        }
        return problems;
    }

    private void checkWritable(Connection connection) throws SQLException {
        run(connection, DatabaseOptions.URL, "looking at the server", () -> {
            try (Statement statement = connection.createStatement();
                    ResultSet rows = statement.executeQuery(READ_ONLY)) {
                return rows.next() && rows.getBoolean(1)
                        ? Optional.of(
                                "the server accepts no writes: it is a standby, or its transactions are read-only;"
                                        + " name the primary, or several hosts with targetServerType=primary")
                        : Optional.empty();
            }
        });
    }

    /** A check on the server, which returns the problem, if any. */
    public interface Check {
        Optional<String> problem() throws SQLException;
    }

    /** Runs a check in its own transaction, which is rolled back. */
    public void run(Connection connection, String key, String doing, Check check) throws SQLException {
        try (Statement bounds = connection.createStatement()) {
            bounds.execute(BOUNDS);
            check.problem().ifPresent(problem -> problems.put(key, problem));
        } catch (SQLException e) {
            DatabaseException error = SqlStateClassifier.beforeAnyRecord(doing, e);
            problems.put(key, error.getMessage() + (error.reason() == FailureCause.TIMEOUT ? ServerCheck.REMEDY : ""));
        } finally {
            if (!connection.isClosed()) {
                connection.rollback();
            }
        }
    }

    private void unreachable(DatabaseException error) {
        if (error.sqlState().startsWith("28")) {
            problems.put(DatabaseOptions.USER, error.getMessage());
            problems.put(
                    DatabaseOptions.PASSWORD,
                    DatabaseOptions.PASSWORD + " is refused by the database; correct it, or " + DatabaseOptions.USER);
        } else if (error.sqlState().equals(REJECTED) && !config.hasPassword()) {
            problems.put(
                    DatabaseOptions.PASSWORD,
                    DatabaseOptions.PASSWORD + " is missing, and the server asks for one: " + error.getMessage());
        } else {
            boolean ofPooler = error.sqlState().equals("08P01");
            String hint = ofPooler ? "; " + new SqlStateHints(DatabaseOptions.NAMES, Map.of()).of(error) : "";
            problems.put(DatabaseOptions.URL, error.getMessage() + hint + ServerCheck.REMEDY);
        }
    }
}
