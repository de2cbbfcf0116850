package io.effectivelyonce.mysql;

import io.effectivelyonce.database.FailureCause;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.TableName;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Queries MySQL or MariaDB for its settings, its tables and the user's privileges. */
public final class MySqlCatalog {
    private static final Logger LOG = LoggerFactory.getLogger(MySqlDatabase.class);

    /**
     * The WHERE clause that selects one table in {@code information_schema}. {@link #about} binds its two parameters.
     */
    public static final String OF_TABLE = " WHERE TABLE_SCHEMA = coalesce(?, database()) AND TABLE_NAME = ?";

    private static final String TRIGGERS = "SELECT trigger_name FROM information_schema.triggers"
            + " WHERE event_object_schema = coalesce(?, database()) AND event_object_table = ? ORDER BY trigger_name";

    /** No procedure has this many parameters. */
    private static final int TOO_MANY_ARGUMENTS = 5_000;

    private static final int WRONG_NUMBER_OF_ARGUMENTS = 1318;

    private MySqlCatalog() {}

    /** Returns why the server would reject every write, if it would. Also warns if commits aren't durable. */
    public static Optional<String> serverProblem(Connection connection) throws SQLException {
        if (!isDurable(connection)) {
            LOG.warn("The database may lose committed transactions in a crash."
                    + " Set innodb_flush_log_at_trx_commit and sync_binlog to 1.");
        }
        return MySqlSessions.value(connection, "@@log_bin AND @@binlog_format = 'STATEMENT'")
                        .equals("1")
                ? Optional.of("the server uses statement-based logging, and so rejects writes at READ COMMITTED; set"
                        + " binlog_format to ROW")
                : Optional.empty();
    }

    /**
     * Returns whether commits survive a crash. Crash recovery rolls back transactions that the binary log lacks, and
     * MariaDB doesn't sync that log by default.
     */
    static boolean isDurable(Connection connection) throws SQLException {
        String durable = "@@innodb_flush_log_at_trx_commit IN (1, 3) AND (NOT @@log_bin OR @@sync_binlog = 1)";
        return MySqlSessions.value(connection, durable).equals("1");
    }

    /** Returns whether the server rejects XA transactions. The test works only outside of a transaction. */
    public static boolean lacksXa(Connection connection) throws SQLException {
        String name = "'" + UUID.randomUUID() + "'";
        try {
            Sql.run(connection, "XA START " + name);
        } catch (SQLException e) {
            if (connection.isClosed()) {
                throw e;
            }
            return MySqlError.of(e).number() == MySqlErrorCodes.NOT_SUPPORTED;
        }
        Sql.run(connection, "XA END " + name);
        Sql.run(connection, "XA ROLLBACK " + name);
        return false;
    }

    /**
     * Returns a message if the table's storage engine isn't known to roll back writes. A view or a missing table has no
     * such problem.
     */
    public static Optional<String> engineProblem(Connection connection, TableName table) throws SQLException {
        return new MySqlTableDescription(connection, table)
                .entry()
                .map(MySqlTableDescription.Entry::engine)
                .filter(engine -> !engine.isEmpty() && !engine.equalsIgnoreCase("InnoDB"))
                .map(engine -> "table " + table + " uses the engine " + engine
                        + ", but only InnoDB is known to undo a failed transaction; run ALTER TABLE " + table.sql()
                        + " ENGINE=InnoDB");
    }

    /**
     * Returns the names of the table's triggers, as far as the user may see them; see
     * {@link MySqlGrants#showsTriggers}.
     */
    public static List<String> triggers(Connection connection, TableName table) throws SQLException {
        return about(connection, table, TRIGGERS);
    }

    /**
     * Returns the server's binary collation, under which strings that differ in case or in trailing spaces are
     * different.
     */
    public static String exactCollation(Connection connection) throws SQLException {
        return MySqlSessions.isMariaDb(connection) ? "utf8mb4_nopad_bin" : "utf8mb4_0900_bin";
    }

    /** Runs a catalog query about the table and returns the first column of each row. */
    public static List<String> about(Connection connection, TableName table, String sql) throws SQLException {
        return about(connection, table, sql, row -> row.getString(1));
    }

    /** Runs a catalog query whose two parameters are the table's database, which may be null, and the table's name. */
    public static <T> List<T> about(Connection connection, TableName table, String sql, Sql.RowReader<T> reader)
            throws SQLException {
        return Sql.query(connection, sql, reader, table.schema().orElse(null), table.simpleName());
    }

    /**
     * Returns whether the user has the privileges for a statement, by preparing the statement without running it. The
     * catalog can't be used for this, because its lists leave out privileges that come from roles.
     */
    public static boolean permits(Connection connection, String statement) throws SQLException {
        try {
            check(connection, statement);
            return true;
        } catch (SQLException e) {
            if (MySqlError.of(e).cause() == FailureCause.NO_PRIVILEGE) {
                return false;
            }
            throw e;
        }
    }

    /** Returns whether the user has SELECT or DELETE on a table, or INSERT or UPDATE on all of the given columns. */
    public static boolean isGranted(Connection connection, TableName table, String privilege, List<String> columns)
            throws SQLException {
        List<String> quoted = columns.stream().map(table.syntax()::quoted).toList();
        String statement = switch (privilege) {
            case "SELECT" -> "SELECT 1 FROM " + table.sql();
            case "INSERT" ->
                "INSERT INTO " + table.sql() + " (" + String.join(", ", quoted) + ") VALUES ("
                        + Sql.repeated(quoted.size(), "?") + ")";
            case "UPDATE" -> "UPDATE " + table.sql() + " SET " + String.join(" = ?, ", quoted) + " = ?";
            default -> "DELETE FROM " + table.sql();
        };
        return permits(connection, statement);
    }

    /**
     * Lets the server check a statement's syntax, tables, columns and privileges, which JDBC's {@code prepareStatement}
     * doesn't do.
     */
    public static void check(Connection connection, String statement) throws SQLException {
        Sql.execute(connection, "SET @effectively_once = ?", statement);
        Sql.run(connection, "PREPARE effectively_once FROM @effectively_once");
        Sql.run(connection, "DEALLOCATE PREPARE effectively_once");
    }

    /**
     * Lets the server check that a procedure exists and that the user may call it, which MariaDB doesn't do when it
     * prepares a CALL. The procedure doesn't run, because it gets too many arguments.
     */
    public static void checkProcedure(Connection connection, String name) throws SQLException {
        try {
            Sql.run(connection, "CALL " + name + "(" + Sql.repeated(TOO_MANY_ARGUMENTS, "0") + ")");
        } catch (SQLException e) {
            if (MySqlError.of(e).number() != WRONG_NUMBER_OF_ARGUMENTS) {
                throw e;
            }
        }
    }

    /**
     * Returns the reason why the user can't create the table, as the end of a sentence, or empty if the user can create
     * it.
     */
    public static Optional<String> reasonNotCreatable(Connection connection, TableName table) throws SQLException {
        String findDatabase = "SELECT 1 FROM information_schema.schemata WHERE schema_name = ?";
        if (table.schema().isPresent()
                && Sql.text(connection, findDatabase, table.schema().get()).isEmpty()) {
            return Optional.of("the user sees no such database either");
        }
        return permits(connection, "CREATE TABLE " + table.sql() + " (id int PRIMARY KEY)")
                ? Optional.empty()
                : Optional.of("the user may not create it there");
    }
}
