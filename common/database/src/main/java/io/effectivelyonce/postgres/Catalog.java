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

/** Queries the server's catalog. */
public final class Catalog {

    /** The table and its partitions, each of which may have triggers and settings of its own. */
    private static final String TREE = """
            WITH named AS (SELECT to_regclass(?)::oid AS id),
                 tree AS (SELECT id FROM named UNION SELECT relid FROM named, pg_partition_tree(id))
            """;

    private Catalog() {}

    /** Whether the table exists, as far as the role can see it. */
    public static boolean exists(Connection connection, TableName table) throws SQLException {
        return isTrue(connection, "SELECT to_regclass(?) IS NOT NULL", table.sql());
    }

    /**
     * Runs a query that returns one boolean; false if it returns no row.
     *
     * @param arguments the value of each parameter
     */
    public static boolean isTrue(Connection connection, String query, Object... arguments) throws SQLException {
        return Sql.query(connection, query, row -> row.getBoolean(1), arguments).contains(true);
    }

    /** Runs a query that the planner takes for so expensive that it would compile it, which takes far longer than running it. */
    public static <T> List<T> uncompiled(
            Connection connection, String query, Sql.RowReader<T> reader, Object... arguments) throws SQLException {
        try (PreparedStatement message =
                connection.prepareStatement("SELECT set_config('jit', 'off', true); " + query)) {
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

    /** The role whose privileges count, as SQL. It isn't the login's name after {@code SET role} or behind some poolers. */
    public static String currentRole(Connection connection) throws SQLException {
        return Sql.text(connection, "SELECT quote_ident(current_user)").orElseThrow();
    }

    /** Whether the role may alter the table, which isn't a view. */
    public static boolean owns(Connection connection, TableName table) throws SQLException {
        String query =
                "SELECT pg_has_role(relowner, 'USAGE') AND relkind <> 'v' FROM pg_class WHERE oid = to_regclass(?)";
        return isTrue(connection, query, table.sql());
    }

    /** The names that a query about the table's {@link #TREE} finds, with commas between; empty if there are none. */
    public static Optional<String> inTree(Connection connection, TableName table, String query) throws SQLException {
        return Sql.texts(connection, TREE + query, table.sql()).stream().reduce((first, next) -> first + ", " + next);
    }

    /** Texts as one parameter. */
    public static Array array(Connection connection, Collection<String> texts) throws SQLException {
        return connection.createArrayOf("text", texts.toArray());
    }

    /** Returns the array of texts in a column of the current row. */
    public static List<String> texts(ResultSet row, int column) throws SQLException {
        return List.of((String[]) row.getArray(column).getArray());
    }

    /** Returns whether the server is a standby, or refuses writes in the current transaction for another reason. */
    public static boolean isReadOnly(Connection connection) throws SQLException {
        return isTrue(connection, "SELECT pg_is_in_recovery() OR current_setting('transaction_read_only')::boolean");
    }
}
