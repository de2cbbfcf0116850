package io.effectivelyonce.database;

import io.effectivelyonce.core.connector.ServerCheck;
import io.effectivelyonce.database.DatabaseError.LoginProblem;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Validates a connector's configuration against its database. It checks the credentials, that the server accepts writes
 * and that a connection pooler is compatible, and then runs the connector's own checks.
 */
public final class DatabaseCheck {
    /**
     * The option for problems of the server as a whole. That isn't the URL, because Connect hides the errors of an
     * option that contains a config provider reference. For the same reason, these messages contain no part of the URL.
     */
    public static final String OF_SERVER = ServerCheck.ENABLED;

    /** The checks that are specific to one connector. */
    public interface Steps {
        void run(Connection connection) throws SQLException;
    }

    private final ConnectionConfig config;
    private final Duration stepTimeout;
    private final Map<String, String> problems = new LinkedHashMap<>();

    /**
     * @param stepTimeout how long a statement may take. The whole validation may take longer, so that the message can
     *     name the slow step.
     */
    public DatabaseCheck(ConnectionConfig config, Duration stepTimeout) {
        this.config = config;
        this.stepTimeout = stepTimeout;
    }

    /**
     * Runs all checks within the time limit of {@link ServerCheck}, and returns each problem under the name of the
     * option that causes it.
     */
    public Map<String, String> problems(Steps steps) {
        return ServerCheck.run(DatabaseOptions.URL, stepTimeout, () -> check(steps));
    }

    /** Adds problems that a check has found, each under the name of its option. */
    public void add(Map<String, String> found) {
        found.forEach(this::add);
    }

    private void add(String key, String problem) {
        // A message with several lines ends with text to paste.
        problems.merge(
                key,
                problem,
                (earlier, later) ->
                        earlier.contains(later) ? earlier : earlier + (earlier.contains("\n") ? "\n" : ". ") + later);
    }

    private Map<String, String> check(Steps steps) {
        // The driver waits a second longer than the server, so that the server's own error arrives.
        ConnectionConfig limited = config.within(Math.toIntExact(stepTimeout.toSeconds() + 1));
        try (Connection connection = ConnectionFactory.connectThroughPooler(limited)) {
            connection.setAutoCommit(false);
            config.database().checkServer(connection, limited, this);
            steps.run(connection);
        } catch (SQLException e) {
            addConnectionProblem(SqlStateClassifier.beforeAnyRecord(config.kind(), "connecting to the database", e));
        }
        return problems;
    }

    /** A check on the server, which returns the problem, if any. */
    public interface Check {
        Optional<String> problem() throws SQLException;

        /** Runs checks until one finds a problem. */
        static Optional<String> first(Check... checks) throws SQLException {
            for (Check check : checks) {
                Optional<String> problem = check.problem();
                if (problem.isPresent()) {
                    return problem;
                }
            }
            return Optional.empty();
        }
    }

    /**
     * Runs a check in a separate transaction, which is rolled back.
     *
     * @param key the option under which a problem is reported
     * @param doing what the check does, as the subject of a message
     */
    public void run(Connection connection, String key, String doing, Check check) throws SQLException {
        try {
            config.database().limitForValidation(connection, stepTimeout);
            check.problem().ifPresent(problem -> add(key, problem));
        } catch (SQLException e) {
            DatabaseException error = SqlStateClassifier.beforeAnyRecord(config.kind(), doing, e);
            boolean slow =
                    error.reason() == FailureCause.LOCK_TIMEOUT || error.reason() == FailureCause.STATEMENT_TIMEOUT;
            add(key, error.getMessage() + (slow ? ServerCheck.FIX : ""));
        } finally {
            if (!connection.isClosed()) {
                connection.rollback();
            }
        }
    }

    private void addConnectionProblem(DatabaseException error) {
        if (error.is(LoginProblem.WRONG_CREDENTIALS)) {
            problems.put(DatabaseOptions.USER, error.getMessage());
            problems.put(
                    DatabaseOptions.PASSWORD,
                    "the database rejected the credentials; check " + DatabaseOptions.PASSWORD + " and "
                            + DatabaseOptions.USER);
        } else if (error.is(LoginProblem.MISSING_CREDENTIALS) && !config.hasPassword()) {
            problems.put(
                    DatabaseOptions.PASSWORD,
                    DatabaseOptions.PASSWORD + " is missing, and the server asks for one: " + error.getMessage());
        } else if (error.reason() == FailureCause.NO_PRIVILEGE) {
            // The server's text would repeat parts of the URL.
            problems.put(
                    OF_SERVER,
                    "the role may not use the database in " + DatabaseOptions.URL + "; correct the database's name, or"
                            + " grant the role " + (config.kind() == DatabaseKind.MYSQL ? "its privileges" : "CONNECT")
                            + " on that database");
        } else {
            boolean isSetting = error.is(LoginProblem.SETTING) || error.kind() == DatabaseException.Kind.CONFIGURATION;
            String hint = isSetting
                    ? error.hint(DatabaseOptions.NAMES).map("; "::concat).orElse("")
                    : "";
            problems.put(DatabaseOptions.URL, error.getMessage() + hint + ServerCheck.FIX);
        }
    }
}
