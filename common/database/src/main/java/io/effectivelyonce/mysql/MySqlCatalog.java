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

/** Queries the catalog of MySQL and MariaDB. */
public final class MySqlCatalog {
    private static final Logger LOG = LoggerFactory.getLogger(MySqlDatabase.class);

    /** The condition for one table of {@code information_schema}, whose parameters {@link #about} sets. */
    public static final String OF_TABLE = " WHERE TABLE_SCHEMA = coalesce(?, database()) AND TABLE_NAME = ?";

    private static final String TRIGGERS = "SELECT trigger_name FROM information_schema.triggers"
            + " WHERE event_object_schema = coalesce(?, database()) AND event_object_table = ? ORDER BY trigger_name";

    private static final int TOO_MANY_ARGUMENTS = 5_000;
    private static final int WRONG_NUMBER_OF_ARGUMENTS = 1318;

    private MySqlCatalog() {}

    /** Why the server would refuse every write; empty if it would not. Warns of settings that hide a loss. */
    public static Optional<String> serverProblem(Connection connection) throws SQLException {
        if (!isDurable(connection)) {
            LOG.warn("The database may lose committed transactions in a crash."
                    + " Set innodb_flush_log_at_trx_commit and sync_binlog to 1.");
        }
        // MySQL lets only administrators change this for their session
        if (MySqlSessions.value(connection, "@@max_error_count").equals("0")) {
            LOG.warn("The database keeps no warnings, so an incomplete rollback or a changed value would go unnoticed."
                    + " Set max_error_count to its default.");
        }
        return MySqlSessions.value(connection, "@@log_bin AND @@binlog_format = 'STATEMENT'")
                        .equals("1")
                ? Optional.of(
                        "the server logs statements, and so refuses writes at READ COMMITTED; set binlog_format to ROW")
                : Optional.empty();
    }

    /** Recovery rolls back what the binary log lacks, and MariaDB doesn't sync that log by default. */
    static boolean isDurable(Connection connection) throws SQLException {
        String durable = "@@innodb_flush_log_at_trx_commit IN (1, 3) AND (NOT @@log_bin OR @@sync_binlog = 1)";
        return MySqlSessions.value(connection, durable).equals("1");
    }

    /** Whether the server refuses XA transactions. Inside a transaction it can't be told. */
    public static boolean lacksXa(Connection connection) throws SQLException {
        String name = "'" + UUID.randomUUID() + "'";
        try {
            Sql.run(connection, "XA START " + name);
        } catch (SQLException e) {
            if (connection.isClosed()) {
                throw e;
            }
            return MySqlError.of(e).number() == MySqlCodes.NOT_SUPPORTED;
        }
        Sql.run(connection, "XA END " + name);
        Sql.run(connection, "XA ROLLBACK " + name);
        return false;
    }

    /** Why a rollback would not undo writes to the table; empty if it would, and for a view or a missing table. */
    public static Optional<String> engineProblem(Connection connection, TableName table) throws SQLException {
        return new MySqlTableDescription(connection, table)
                .entry()
                .map(MySqlTableDescription.Entry::engine)
                .filter(engine -> !engine.isEmpty() && !engine.equalsIgnoreCase("InnoDB"))
                .map(engine -> "table " + table + " uses the engine " + engine
                        + ", but only InnoDB is known to undo a failed transaction; run ALTER TABLE " + table.sql()
                        + " ENGINE=InnoDB");
    }

    /** The names of the table's triggers, as far as the user may see them; see {@link MySqlGrants#showsTriggers}. */
    public static List<String> triggers(Connection connection, TableName table) throws SQLException {
        return about(connection, table, TRIGGERS);
    }

    /** The collation that tells all texts apart, also by their trailing spaces. */
    public static String exactCollation(Connection connection) throws SQLException {
        return MySqlSessions.isMariaDb(connection) ? "utf8mb4_nopad_bin" : "utf8mb4_0900_bin";
    }

    /** The first column of a query about the table. */
    public static List<String> about(Connection connection, TableName table, String sql) throws SQLException {
        return about(connection, table, sql, row -> row.getString(1));
    }

    /** Runs a query whose parameters are the database, which may be null, and the name of the table. */
    public static <T> List<T> about(Connection connection, TableName table, String sql, Sql.RowReader<T> reader)
            throws SQLException {
        return Sql.query(connection, sql, reader, table.schema().orElse(null), table.simpleName());
    }

    /**
     * Whether the user has the privileges for a statement, which is prepared and not run. The catalog's lists of privileges leave out
     * those of roles.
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

    /** Lets the server check the syntax, tables, columns and privileges of a statement, which a driver's prepareStatement doesn't. */
    public static void check(Connection connection, String statement) throws SQLException {
        Sql.execute(connection, "SET @effectively_once = ?", statement);
        Sql.run(connection, "PREPARE effectively_once FROM @effectively_once");
        Sql.run(connection, "DEALLOCATE PREPARE effectively_once");
    }

    /**
     * Lets the server check that a procedure exists and that the user may call it, which MariaDB doesn't do when it prepares a CALL. The
     * procedure doesn't run, because it gets too many arguments.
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

    /** Why the user can't create the table, as the end of a sentence; empty if it can. */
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
