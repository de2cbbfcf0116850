package io.effectivelyonce.jdbc.postgres;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.FailureCause;
import io.effectivelyonce.database.IdentifierSyntax;
import io.effectivelyonce.database.PrintedSql;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.config.StatementConfig;
import io.effectivelyonce.jdbc.postgres.statement.ParameterTypeRule;
import io.effectivelyonce.jdbc.postgres.statement.StatementExecutor;
import io.effectivelyonce.jdbc.postgres.table.PostgresGrants;
import io.effectivelyonce.jdbc.sql.TableUse;
import io.effectivelyonce.postgres.PostgresErrorCodes;
import io.effectivelyonce.sql.Expression;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Types;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds all problems of one statement without running it. It must be used inside a transaction. */
final class PostgresStatementValidator {
    /** Maps the errors that appear only when a statement is planned, whatever its arguments are, to their fixes. */
    private static final Map<FailureCause, String> FIXES_FOR_PLANNING = Map.of(
            FailureCause.NO_PRIVILEGE,
            "grant it to the role; a statement also needs SELECT on the columns in its WHERE, RETURNING or ON CONFLICT",
            FailureCause.NO_CONFLICT_KEY,
            "create the unique index, or specify the columns of an existing one");

    private final Connection connection;
    private final StatementConfig statement;
    private final List<String> problems = new ArrayList<>();

    PostgresStatementValidator(Connection connection, StatementConfig statement) {
        this.connection = connection;
        this.statement = statement;
    }

    /** Returns one message with all problems. It ends with the missing grants. */
    Optional<String> problem() throws SQLException {
        Optional<SQLException> invalid = failureOf(() -> StatementExecutor.describe(connection, statement));
        if (invalid.isPresent() && classify(invalid.get()).kind() != DatabaseException.Kind.CONFIGURATION) {
            throw invalid.get();
        }
        if (invalid.filter(PostgresErrorCodes::isSyntaxError).isPresent()) {
            throw invalid.get();
        }
        boolean isRefused = invalid.isPresent();
        if (isRefused) {
            problems.add(ParameterTypeRule.explainFailure(
                    connection, statement, classify(invalid.get()).getMessage()));
        } else {
            ParameterTypeRule.problem(connection, statement).ifPresent(problems::add);
            Optional<String> ofPlanning = problemOfPlanning();
            ofPlanning.ifPresent(problems::add);
            isRefused = ofPlanning.isPresent();
        }
        Set<String> grants = missingGrants(isRefused);
        if (!grants.isEmpty()) {
            problems.add(
                    "The role lacks privileges for statement '" + statement + "'; run:" + PrintedSql.lines(grants));
        }
        return problems.isEmpty() ? Optional.empty() : Optional.of(String.join(". ", problems));
    }

    /**
     * Returns the problem that EXPLAIN finds. Describing a statement checks neither privileges, nor the index of a
     * conflict target, nor the replica identity, but EXPLAIN does. Other errors of EXPLAIN are ignored, because they
     * may be caused by the parameters, which are all NULL.
     */
    private Optional<String> problemOfPlanning() throws SQLException {
        if (statement.sql().verb().equals("CALL")) {
            return Optional.empty();
        }
        return failureOf(this::explain)
                .flatMap(error -> fixFor(error).map(fix -> classify(error).getMessage() + "; " + fix));
    }

    private static Optional<String> fixFor(SQLException error) {
        if (PostgresErrorCodes.isMissingReplicaIdentity(error)) {
            return Optional.of("add a primary key to the table, or set another REPLICA IDENTITY");
        }
        return Optional.ofNullable(FIXES_FOR_PLANNING.get(SqlStateClassifier.causeOf(DatabaseKind.POSTGRES, error)));
    }

    private void explain() throws SQLException {
        try (PreparedStatement explain =
                connection.prepareStatement("EXPLAIN " + statement.sql().driverText())) {
            for (int i = 1; i <= statement.sql().parameters().size(); i++) {
                explain.setNull(i, Types.OTHER);
            }
            explain.execute();
        }
    }

    /**
     * The server checks the privileges on sequences only when it runs a statement, and those on tables only up to the
     * first one that is missing.
     *
     * @param isRefused whether the server has rejected the statement. Otherwise it has confirmed the table privileges.
     */
    private Set<String> missingGrants(boolean isRefused) throws SQLException {
        List<TableUse> uses = TableUse.in(statement.sql(), IdentifierSyntax.POSTGRES);
        Set<String> grants = new LinkedHashSet<>();
        if (isRefused) {
            for (Map.Entry<TableName, Set<String>> table :
                    TableUse.privilegesOf(uses).entrySet()) {
                grants.addAll(PostgresGrants.onTable(connection, table.getKey(), table.getValue()));
            }
        }
        for (TableUse use : uses) {
            if (use.privileges().contains("INSERT")) {
                grants.addAll(PostgresGrants.onDefaults(connection, use.table(), use::usesDefault));
            }
        }
        Expression all = statement.sql().expression();
        for (int at = 0; at + 2 < all.size(); at++) {
            String argument = all.tokens().get(at + 2).source();
            if (all.has(at, "nextval") && argument.startsWith("'")) {
                String sequence = argument.substring(1, argument.length() - 1);
                grants.addAll(PostgresGrants.onSequence(connection, new TableName(TableName.partsOf(sequence, ""))));
            }
        }
        return grants;
    }

    /** Returns the error of a step, after which the transaction can continue. */
    private Optional<SQLException> failureOf(Sql.Work step) throws SQLException {
        Savepoint before = connection.setSavepoint();
        try {
            step.run();
            return Optional.empty();
        } catch (SQLException e) {
            if (connection.isClosed()) {
                throw e;
            }
            connection.rollback(before);
            return Optional.of(e);
        }
    }

    private DatabaseException classify(SQLException error) {
        return SqlStateClassifier.beforeAnyRecord(DatabaseKind.POSTGRES, "statement '" + statement + "'", error);
    }
}
