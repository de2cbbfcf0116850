package io.effectivelyonce.source.table;

import io.effectivelyonce.core.connector.ServerCheck;
import io.effectivelyonce.database.Database;
import io.effectivelyonce.database.FailureCause;
import io.effectivelyonce.database.PrintedSql;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.source.config.OptionException;
import io.effectivelyonce.source.config.SourceConfig;
import io.effectivelyonce.source.config.SqlFragment;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds the privileges that the user lacks, by trying each one in a statement that matches no rows. MySQL's catalog
 * doesn't show the privileges granted through roles.
 */
public final class Grants {
    private final Connection connection;
    private final Database database;
    private final List<String> lacking = new ArrayList<>();
    private final List<String> statements = new ArrayList<>();

    Grants(Connection connection, Database database) {
        this.connection = connection;
        this.database = database;
    }

    /**
     * What the user lacks and the fix, if that may have caused the failure. It rolls back the failed transaction, and
     * leaves another open.
     */
    public static Optional<String> explain(
            SQLException failure, Connection connection, Dialect dialect, SourceConfig config) {
        if (SqlStateClassifier.causeOf(config.connection().kind(), failure) != FailureCause.NO_PRIVILEGE) {
            return Optional.empty();
        }
        try {
            connection.setAutoCommit(false);
            connection.rollback();
            config.connection().database().limitForValidation(connection, ServerCheck.STEP_TIMEOUT);
            Grants grants = new Grants(connection, config.connection().database());
            Optional<String> schema = dialect.closedSchema(connection, config.table());
            if (schema.isPresent()) {
                grants.add("USAGE", "SCHEMA " + schema.get());
            } else {
                grants.tryOutbox(config);
            }
            if (grants.problem().isPresent()) {
                return grants.problem();
            }
            Outbox outbox = dialect.describe(connection, config);
            Optional<String> hidden = outbox.visibilityProblem(connection);
            return hidden.isPresent() ? hidden : outbox.state().problem(connection);
        } catch (SQLException | OptionException e) {
            return Optional.empty(); // the caller reports the first failure
        }
    }

    private void tryOutbox(SourceConfig config) throws SQLException {
        String table = config.table().sql();
        tryOnNoRows("SELECT", table, "SELECT * FROM " + table);
        if (!config.deletesAtOnce()) {
            List<String> updatedColumns = new ArrayList<>(
                    config.assignments().map(SqlFragment::assignedColumns).orElse(List.of()));
            config.publishedColumn().map(database.identifiers()::quoted).ifPresent(updatedColumns::add);
            for (String column : updatedColumns) {
                tryOnNoRows("UPDATE (" + column + ")", table, "UPDATE " + table + " SET " + column + " = NULL");
            }
        }
        if (config.deletesAtOnce() || config.deletesLater()) {
            tryOnNoRows("DELETE", table, "DELETE FROM " + table);
        }
    }

    void tryStateTable(TableName name) throws SQLException {
        String table = name.sql();
        tryOnNoRows("SELECT", table, "SELECT * FROM " + table);
        tryOnNoRows("INSERT", table, "INSERT INTO " + table + " (outbox) SELECT '' FROM (SELECT 1) one");
        tryOnNoRows("DELETE", table, "DELETE FROM " + table);
    }

    /**
     * Runs the statement with {@code WHERE false}, and adds the privilege to the lacking ones if the server denies it.
     * Other errors, such as a column without a value, say nothing of the privilege.
     */
    private void tryOnNoRows(String privilege, String table, String statement) throws SQLException {
        Savepoint before = connection.setSavepoint();
        try {
            Sql.run(connection, statement + " WHERE false");
        } catch (SQLException e) {
            connection.rollback(before);
            if (SqlStateClassifier.causeOf(database.kind(), e) == FailureCause.NO_PRIVILEGE) {
                add(privilege, table);
            }
        }
    }

    private void add(String privilege, String object) throws SQLException {
        lacking.add(privilege + " on " + PrintedSql.of(object));
        statements.add(statement(privilege, object));
    }

    String statement(String privileges, String object) throws SQLException {
        return PrintedSql.of("GRANT " + privileges + " ON " + object + " TO " + database.grantee(connection));
    }

    Optional<String> problem() {
        return lacking.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "the user lacks " + String.join(", ", lacking) + "; run " + String.join("; ", statements));
    }
}
