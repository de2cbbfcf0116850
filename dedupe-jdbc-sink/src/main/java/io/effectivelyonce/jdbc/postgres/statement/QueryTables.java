package io.effectivelyonce.jdbc.postgres.statement;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.jdbc.sql.AppendedTables;
import io.effectivelyonce.jdbc.sql.ParsedSql;
import io.effectivelyonce.sql.Expression;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Holds the tables and views that a statement of any form reads or writes. The server reveals them by the locks that it
 * takes to parse the statement. A plan would omit the parts that the server has pruned or folded into constants.
 *
 * @param names the names of the tables without their schemas
 * @param appended the names in SQL of the {@link AppendedTables}
 */
record QueryTables(List<ReachedTables> reached, Set<String> names, Set<String> appended) {
    /** This query must lock nothing itself, as the view pg_locks or a join with pg_class would. */
    private static final String LOCKS = """
            SELECT relation, bool_or(mode NOT IN ('AccessShareLock', 'RowShareLock')) FROM pg_lock_status()
            WHERE pid = pg_backend_pid() AND locktype = 'relation' GROUP BY relation ORDER BY relation""";

    /** Only a view, a rule or a policy leads to a schema that the role can't use, and each of those is an obstacle. */
    private static final String NAMES = """
            SELECT oid::regclass::text, relname FROM pg_class
            WHERE oid = ?::bigint::oid AND has_schema_privilege(relnamespace, 'USAGE')""";

    private record Lock(long table, boolean writes) {}

    /** Finds no table if the role may not see locks. It must be called outside of transactions. */
    static QueryTables of(CatalogCache catalog, ParsedSql sql) throws SQLException {
        Connection connection = catalog.connection();
        List<Lock> locks = new ArrayList<>();
        if (catalog.isTrue("SELECT has_function_privilege('pg_lock_status()', 'EXECUTE')")) {
            Sql.RowUser add = row -> locks.add(new Lock(row.getLong(1), row.getBoolean(2)));
            StatementExecutor.returnsRows(connection, sql.bareDriverText(), () -> Sql.forEach(connection, LOCKS, add));
        }
        QueryTables found = new QueryTables(new ArrayList<>(), new HashSet<>(), new HashSet<>());
        for (Lock lock : locks) {
            Sql.RowUser add = row -> {
                TableWrite write =
                        TableWrite.atMost(row.getString(1), lock.writes() ? sql.expression() : Expression.NONE);
                found.reached().add(catalog.reached(write));
                found.names().add(row.getString(2));
                if (lock.writes() && AppendedTables.in(sql.expression()).contains(row.getString(2))) {
                    found.appended().add(write.table());
                }
            };
            Sql.forEach(connection, NAMES, add, lock.table());
        }
        return found;
    }
}
