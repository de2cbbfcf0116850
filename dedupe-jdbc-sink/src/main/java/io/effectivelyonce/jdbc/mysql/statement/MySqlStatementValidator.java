package io.effectivelyonce.jdbc.mysql.statement;

import io.effectivelyonce.database.Database;
import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.FailureCause;
import io.effectivelyonce.database.IdentifierSyntax;
import io.effectivelyonce.database.PrintedSql;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.config.StatementConfig;
import io.effectivelyonce.jdbc.config.StatementOptions;
import io.effectivelyonce.jdbc.sql.ParsedSql;
import io.effectivelyonce.jdbc.sql.TableUse;
import io.effectivelyonce.jdbc.statement.StatementParameter;
import io.effectivelyonce.mysql.MySqlCatalog;
import io.effectivelyonce.sql.Expression;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Checks that a configured statement can run on MySQL or MariaDB without breaking the sink's guarantees. */
public final class MySqlStatementValidator {
    private static final String[] BEFORE_TABLE = {"LOW_PRIORITY", "HIGH_PRIORITY", "DELAYED", "QUICK", "INTO", "FROM"};

    private MySqlStatementValidator() {}

    /**
     * Returns an error message with its fix if the statement is unsafe. Throws an SQLException if the server rejects
     * the statement.
     */
    public static Optional<String> problem(Connection connection, StatementConfig statement) throws SQLException {
        List<String> problems = problemsOfText(statement);
        return problems.isEmpty() ? problemOnServer(connection, statement) : joined(problems);
    }

    /** Returns one message with all problems of a statement, for validation. It ends with the missing grants. */
    public static Optional<String> allProblems(Connection connection, StatementConfig statement) throws SQLException {
        List<String> problems = problemsOfText(statement);
        try {
            problemOnServer(connection, statement).ifPresent(problems::add);
        } catch (SQLException e) {
            DatabaseException failure =
                    SqlStateClassifier.beforeAnyRecord(DatabaseKind.MYSQL, "statement '" + statement + "'", e);
            if (failure.kind() != DatabaseException.Kind.CONFIGURATION) {
                throw e;
            }
            List<String> grants =
                    failure.reason() == FailureCause.NO_PRIVILEGE ? missingGrants(connection, statement) : List.of();
            problems.add(failure.getMessage() + (grants.isEmpty() ? "" : "; run:" + PrintedSql.lines(grants)));
        }
        return joined(problems);
    }

    /** The server reports only the first missing privilege. */
    private static List<String> missingGrants(Connection connection, StatementConfig statement) throws SQLException {
        Database database = DatabaseKind.MYSQL.database();
        List<String> grants = new ArrayList<>();
        for (Map.Entry<TableName, Set<String>> use : TableUse.privilegesOf(
                        TableUse.in(statement.sql(), IdentifierSyntax.MYSQL))
                .entrySet()) {
            TableName table = use.getKey();
            List<String> lacking = new ArrayList<>();
            for (String privilege : use.getValue()) {
                if (!database.isGranted(connection, table, privilege)) {
                    lacking.add(privilege);
                }
            }
            if (!lacking.isEmpty()) {
                grants.add("GRANT " + String.join(", ", lacking) + " ON " + table.sql() + " TO "
                        + database.grantee(connection));
            }
        }
        return grants;
    }

    private static Optional<String> joined(List<String> problems) {
        return problems.isEmpty() ? Optional.empty() : Optional.of(String.join(". ", problems));
    }

    private static List<String> problemsOfText(StatementConfig statement) {
        List<String> problems = new ArrayList<>();
        Expression all = statement.sql().expression();
        if (all.has(afterVerb(all), "IGNORE")) {
            problems.add("statement '" + statement
                    + "' has IGNORE, with which the server truncates or replaces invalid values and skips rows;"
                    + " remove it. To leave an existing row alone, write ON DUPLICATE KEY UPDATE id = id");
        }
        boolean upserts = all.has(0, "REPLACE") || all.has(all.find("DUPLICATE") + 1, "KEY");
        if (upserts && statement.rows() != StatementConfig.ExpectedRows.ANY) {
            problems.add(
                    StatementOptions.rowsOf(statement.name())
                            + " can't be checked: for REPLACE and ON DUPLICATE KEY UPDATE the server counts"
                            + " a changed row twice, and an unchanged one like a new one. Set the option to any, or use INSERT or UPDATE");
        }
        for (StatementParameter parameter : StatementParameter.in(statement)) {
            if (parameter.place().standsForRows()) {
                problems.add(parameter + ": " + adviceForRows(parameter.place().written()));
            }
        }
        return problems;
    }

    private static Optional<String> problemOnServer(Connection connection, StatementConfig statement)
            throws SQLException {
        Expression all = statement.sql().expression();
        List<String> problems = new ArrayList<>();
        MySqlCatalog.check(connection, new SqlTemplate(all).withAll("?"));
        if (all.has(0, "CALL")) {
            MySqlCatalog.checkProcedure(connection, new SqlTemplate(all.part(1, all.find("(", ";"))).with(List.of()));
        }
        if (all.has(0, "CALL") && MySqlCatalog.lacksXa(connection)) {
            problems.add("statement '" + statement + "' calls a procedure. Only an XA transaction prevents a procedure"
                    + " from committing, and this server has none, as in a Galera cluster; make it a stored"
                    + " function and write SELECT name(...), or configure its statements one by one");
        }
        if (ZeroIds.read(connection, statement).hasLiteral()) {
            problems.add("statement '" + statement + "' " + ZeroIds.OF_LITERAL);
        }
        for (TableReference table : TableReference.in(all)) {
            MySqlCatalog.engineProblem(connection, table.name()).ifPresent(problems::add);
        }
        return joined(problems);
    }

    /** The server rejects such a statement too, but doesn't say what to write. */
    private static String adviceForRows(String name) {
        return "a list is not expanded into rows as in Spring; write (select a, b from json_table(" + name
                + ", '$[*]' columns (a TYPE path '$[0]', b TYPE path '$[1]')) elements) in place of (" + name
                + "), with each column's type and collation as TYPE. For objects, write path '$.field'. After not in, add and "
                + name + " is not null";
    }

    /** Returns the first table that a statement changes, or nothing for a SELECT or a CALL. */
    public static Optional<TableName> target(ParsedSql sql) {
        Expression all = sql.expression();
        int at = afterVerb(all);
        if (all.has(0, "SELECT", "CALL")
                || at >= all.size()
                || !all.tokens().get(at).isName()) {
            return Optional.empty();
        }
        return Optional.of(TableReference.at(all, at).name());
    }

    /** Returns the index of the token after the name of the INSERT's table. */
    static int afterTarget(Expression all) {
        int at = afterVerb(all);
        return at + (all.has(at + 1, ".") ? 3 : 1);
    }

    static int afterVerb(Expression all) {
        int at = all.find("INSERT", "REPLACE", "UPDATE", "DELETE") + 1;
        while (all.has(at, BEFORE_TABLE)) {
            at++;
        }
        return at;
    }
}
