package io.effectivelyonce.postgres;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.TableName;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** Queries the server's catalog and creates a plugin's own tables. */
public final class Catalog {
    private static final String MAY_CREATE = """
            SELECT has_schema_privilege(oid, 'CREATE') FROM pg_namespace
            WHERE nspname = coalesce(?::text, current_schema())""";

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

    /** The role whose privileges count, as SQL. It isn't the login's name after {@code SET role} or behind some poolers. */
    public static String currentRole(Connection connection) throws SQLException {
        return Sql.text(connection, "SELECT quote_ident(current_user)").orElseThrow();
    }

    /**
     * Creates a table in a transaction of its own. Tasks that start at the same time wait for each other, because with
     * {@code IF NOT EXISTS} alone one of them could fail with a conflict in the server's catalog.
     */
    public static void create(Connection connection, TableName table, String definition) throws SQLException {
        new AdvisoryLock(table).run(connection, () -> Sql.run(connection, definition));
    }

    /** Why the role can't create a table of this name, as the end of a sentence; empty if it can. */
    public static Optional<String> reasonNotCreatable(Connection connection, TableName table) throws SQLException {
        String schema = table.parts().size() == 2 ? table.parts().get(0) : null;
        List<Boolean> allowed = Sql.query(connection, MAY_CREATE, row -> row.getBoolean(1), schema);
        if (allowed.isEmpty()) {
            return Optional.of(
                    schema == null ? "no schema of the search path exists" : "its schema doesn't exist either");
        }
        return allowed.get(0) ? Optional.empty() : Optional.of("the role may not create it there");
    }
}
