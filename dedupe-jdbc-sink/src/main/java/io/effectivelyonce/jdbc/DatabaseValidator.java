package io.effectivelyonce.jdbc;

import io.effectivelyonce.core.connector.ServerCheck;
import io.effectivelyonce.jdbc.claims.ClaimsTable;
import io.effectivelyonce.jdbc.config.ClaimsConfig;
import io.effectivelyonce.jdbc.config.ConnectionOptions;
import io.effectivelyonce.jdbc.config.DatabaseHints;
import io.effectivelyonce.jdbc.config.DedupeOptions;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.config.OffsetOptions;
import io.effectivelyonce.jdbc.config.OffsetsConfig;
import io.effectivelyonce.jdbc.config.StatementConfig;
import io.effectivelyonce.jdbc.config.StatementOptions;
import io.effectivelyonce.jdbc.config.TableModeOptions;
import io.effectivelyonce.jdbc.offsets.OffsetsTable;
import io.effectivelyonce.jdbc.sql.IntegerArithmetic;
import io.effectivelyonce.jdbc.statement.StatementExecutor;
import io.effectivelyonce.jdbc.table.CopyRules;
import io.effectivelyonce.jdbc.table.TableValidator;
import io.effectivelyonce.postgres.Catalog;
import io.effectivelyonce.postgres.ConnectionFactory;
import io.effectivelyonce.postgres.DatabaseException;
import io.effectivelyonce.postgres.FailureCause;
import io.effectivelyonce.postgres.PoolerDetector;
import io.effectivelyonce.postgres.SqlStateClassifier;
import io.effectivelyonce.postgres.TableName;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks a configuration against the database, and reports each problem for the option that causes it. */
final class DatabaseValidator {
    private static final Logger LOG = LoggerFactory.getLogger(DatabaseValidator.class);

    /** Short enough to report which step took too long. */
    private static final int STEP_SECONDS = 4;

    /**
     * A statement that waits for a table lock doesn't notice that its connection was closed. Without timeouts, its backend would keep waiting
     * and block all later sessions long after the validation has ended.
     */
    private static final String BOUNDS = "SET LOCAL lock_timeout = '1s'; SET LOCAL statement_timeout = '3s'";

    /** The driver's SQLSTATE if the server requires something that the driver doesn't have, such as a password. */
    private static final String REJECTED = "08004";

    /** Errors that only planning a statement shows, whatever its parameters are, and their remedies. */
    private static final Map<String, String> PLANNED = Map.of(
            "42501", "grant it to the role",
            "42P10", "create the unique index, or name the columns of an existing one");

    private static final String READ_ONLY =
            "SELECT pg_is_in_recovery() OR current_setting('transaction_read_only')::boolean";

    private final JdbcSinkConfig config;
    private final Map<String, String> problems = new LinkedHashMap<>();

    private DatabaseValidator(JdbcSinkConfig config) {
        this.config = config;
    }

    /** The problems, by key, within 10 seconds. */
    static Map<String, String> problems(JdbcSinkConfig config) {
        return ServerCheck.run(ConnectionOptions.URL, new DatabaseValidator(config)::check);
    }

    private Map<String, String> check() {
        try (Connection connection =
                ConnectionFactory.connect(config.connection().within(STEP_SECONDS))) {
            connection.setAutoCommit(false);
            checkWritable(connection);
            PoolerDetector pooler = new PoolerDetector(config.connection().within(STEP_SECONDS));
            run(
                    connection,
                    pooler.chosenBy(ConnectionOptions.NAMES),
                    "looking for a pooler",
                    () -> pooler.problem(connection));
            if (config.claims().isPresent()) {
                checkTable(connection, config.claims().get());
            }
            if (config.table().isPresent()) {
                checkRows(connection, new TableValidator(config.table().get(), connection));
            }
            if (config.offsets().isPresent()) {
                checkTable(connection, config.offsets().get());
            }
            for (StatementConfig statement : config.statements()) {
                checkStatement(connection, statement);
            }
        } catch (SQLException e) {
            unreachable(SqlStateClassifier.beforeAnyRecord("connecting to the database", e));
        }
        return problems;
    }

    private void checkWritable(Connection connection) throws SQLException {
        run(connection, ConnectionOptions.URL, "looking at the server", () -> {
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

    private void checkTable(Connection connection, ClaimsConfig claims) throws SQLException {
        ClaimsTable table = new ClaimsTable(claims);
        run(connection, DedupeOptions.TABLE, "looking at claims table " + claims.table(), () -> {
            Optional<String> loss = table.lossProblem(connection, config.offsets());
            Optional<String> problem = loss.isPresent() ? loss : table.problem(connection);
            return problem.isPresent() || table.exists(connection) ? problem : table.creationProblem(connection);
        });
    }

    private void checkRows(Connection connection, TableValidator check) throws SQLException {
        run(connection, TableModeOptions.GUARD_TABLE, "looking at the guard table", () -> {
            problems.putAll(check.guardProblems(OffsetsTable.consumerHasWritten(connection, config.offsets())));
            return Optional.empty();
        });
        run(connection, TableModeOptions.REPLICATION_ROLE, "looking at foreign keys and triggers", () -> {
            CopyRules rules = CopyRules.read(connection, config.table().orElseThrow());
            rules.warning().ifPresent(LOG::warn);
            return rules.problem();
        });
        for (TableName table : check.tables()) {
            run(connection, TableModeOptions.TABLE_NAME_FORMAT, "looking at table " + table, () -> {
                problems.putAll(check.problems(table));
                return Optional.empty();
            });
        }
    }

    private void checkTable(Connection connection, OffsetsConfig offsets) throws SQLException {
        OffsetsTable table = new OffsetsTable(offsets);
        run(connection, OffsetOptions.TABLE, "looking at offsets table " + offsets.table(), () -> {
            Optional<String> problem = table.problem(connection);
            return problem.isPresent() || table.exists(connection)
                    ? problem
                    : Catalog.creationProblem(connection, offsets.table(), "offsets table", table.definition());
        });
    }

    private void checkStatement(Connection connection, StatementConfig statement) throws SQLException {
        run(connection, StatementOptions.sqlOf(statement.name()), "statement '" + statement + "'", () -> {
            StatementExecutor.describe(connection, statement);
            warnOfIntegerParameters(connection, statement);
            return planned(connection, statement);
        });
    }

    /** Such a parameter may be intended, so it is only a warning. Without it, the cause would be hard to find when values are refused. */
    private static void warnOfIntegerParameters(Connection connection, StatementConfig statement) throws SQLException {
        Set<Integer> suspects = IntegerArithmetic.in(statement.sql());
        if (suspects.isEmpty()) {
            return;
        }
        try (PreparedStatement described =
                connection.prepareStatement(statement.sql().driverText())) {
            for (int index : suspects) {
                String type = described.getParameterMetaData().getParameterTypeName(index + 1);
                if (type.startsWith("int")) {
                    LOG.warn(
                            "Statement '{}': PostgreSQL gives parameter :{} the type {}, because it is used in arithmetic with an"
                                    + " integer, and refuses fractions and larger numbers. If these can occur, add a cast such as"
                                    + " ::numeric or ::bigint.",
                            statement,
                            statement.sql().parameters().get(index),
                            type);
                }
            }
        }
    }

    /**
     * Describing a statement checks neither privileges nor the index of a conflict target, but EXPLAIN does. Its other errors are ignored,
     * because they may be caused by the parameters, which are all NULL.
     */
    private static Optional<String> planned(Connection connection, StatementConfig statement) throws SQLException {
        if (statement.sql().verb().equals("CALL")) {
            return Optional.empty();
        }
        try (PreparedStatement explain =
                connection.prepareStatement("EXPLAIN " + statement.sql().driverText())) {
            for (int i = 1; i <= statement.sql().parameters().size(); i++) {
                explain.setNull(i, Types.OTHER);
            }
            explain.execute();
            return Optional.empty();
        } catch (SQLException e) {
            return Optional.ofNullable(e.getSQLState())
                    .map(PLANNED::get)
                    .map(remedy -> SqlStateClassifier.beforeAnyRecord("statement '" + statement + "'", e)
                                    .getMessage()
                            + "; " + remedy);
        }
    }

    /** A check on the server, which returns the problem, if any. */
    private interface Check {
        Optional<String> problem() throws SQLException;
    }

    /** Runs a check in its own transaction, which is rolled back. */
    private void run(Connection connection, String key, String doing, Check check) throws SQLException {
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
            problems.put(ConnectionOptions.USER, error.getMessage());
            problems.put(
                    ConnectionOptions.PASSWORD,
                    ConnectionOptions.PASSWORD + " is refused by the database; correct it, or "
                            + ConnectionOptions.USER);
        } else if (error.sqlState().equals(REJECTED) && !config.connection().hasPassword()) {
            problems.put(
                    ConnectionOptions.PASSWORD,
                    ConnectionOptions.PASSWORD + " is missing, and the server asks for one: " + error.getMessage());
        } else {
            boolean ofPooler = error.sqlState().equals("08P01");
            String hint = ofPooler ? "; " + DatabaseHints.BY_SQLSTATE.of(error) : "";
            problems.put(ConnectionOptions.URL, error.getMessage() + hint + ServerCheck.REMEDY);
        }
    }
}
