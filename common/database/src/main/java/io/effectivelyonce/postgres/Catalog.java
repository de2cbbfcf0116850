package io.effectivelyonce.postgres;

import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.TableName;
import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.postgresql.PGStatement;

/** Helpers for queries on PostgreSQL's system catalog. */
public final class Catalog {

    /** Defines {@code tree} as the table and its partitions, each of which may have other triggers and settings. */
    private static final String TREE = """
            WITH named AS (SELECT to_regclass(?)::oid AS id),
                 tree AS (SELECT id FROM named UNION SELECT relid FROM named, pg_partition_tree(id))
            """;

    private Catalog() {}

    /** Returns whether the table exists and the role can see it. */
    public static boolean exists(Connection connection, TableName table) throws SQLException {
        return isTrue(connection, "SELECT to_regclass(?) IS NOT NULL", table.sql());
    }

    /** Runs a query that selects one boolean, and returns false if the query finds no row. */
    public static boolean isTrue(Connection connection, String query, Object... arguments) throws SQLException {
        return Sql.query(connection, query, row -> row.getBoolean(1), arguments).contains(true);
    }

    /** Runs a query without JIT compilation, which for some catalog queries takes far longer than the query itself. */
    public static <T> List<T> uncompiled(
            Connection connection, String query, Sql.RowReader<T> reader, Object... arguments) throws SQLException {
        try (PreparedStatement message =
                connection.prepareStatement("SELECT set_config('jit', 'off', true); " + query)) {
            if (connection.getAutoCommit()) {
                // Once the driver has prepared the two statements, it may send them in separate transactions.
                message.unwrap(PGStatement.class).setPrepareThreshold(0);
            }
            message.setFetchSize(ConnectionFactory.ALL_ROWS);
            Sql.bind(message, arguments);
            message.execute();
            message.getMoreResults();
            List<T> found = new ArrayList<>();
            try (ResultSet rows = message.getResultSet()) {
                while (rows.next()) {
                    found.add(reader.read(rows));
                }
            }
            return found;
        }
    }

    /**
     * Returns the quoted name of the role whose privileges apply, which may differ from the session user after
     * {@code SET role}.
     */
    public static String currentRole(Connection connection) throws SQLException {
        return Sql.text(connection, "SELECT quote_ident(current_user)").orElseThrow();
    }

    /** Returns whether the role owns the table and so may alter it. The result is false for a view. */
    public static boolean owns(Connection connection, TableName table) throws SQLException {
        String query =
                "SELECT pg_has_role(relowner, 'USAGE') AND relkind <> 'v' FROM pg_class WHERE oid = to_regclass(?)";
        return isTrue(connection, query, table.sql());
    }

    /**
     * Runs a query over the table and its partitions (see {@link #TREE}), and returns the names that it finds,
     * separated by commas.
     */
    public static Optional<String> inTree(Connection connection, TableName table, String query) throws SQLException {
        return Sql.texts(connection, TREE + query, table.sql()).stream().reduce((first, next) -> first + ", " + next);
    }

    /** Converts strings to an SQL array, so that they can be bound as one parameter. */
    public static Array array(Connection connection, Collection<String> texts) throws SQLException {
        return connection.createArrayOf("text", texts.toArray());
    }

    /** Returns the array of strings in a column of the current row. */
    public static List<String> texts(ResultSet row, int column) throws SQLException {
        return List.of((String[]) row.getArray(column).getArray());
    }

    /** Returns whether the server is a standby, or rejects writes in the current transaction for another reason. */
    public static boolean isReadOnly(Connection connection) throws SQLException {
        return isTrue(connection, "SELECT pg_is_in_recovery() OR current_setting('transaction_read_only')::boolean");
    }
}
