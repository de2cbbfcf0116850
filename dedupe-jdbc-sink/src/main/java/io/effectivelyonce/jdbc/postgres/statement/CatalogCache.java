package io.effectivelyonce.jdbc.postgres.statement;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.jdbc.postgres.encoding.PostgresType;
import io.effectivelyonce.jdbc.sql.NotCombinableException;
import io.effectivelyonce.jdbc.sql.TableStatement;
import io.effectivelyonce.postgres.Catalog;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Runs each catalog query once while a connection plans its statements, because many statements use the same tables and
 * types. {@link StatementMigrationChecks} detects a migration in the meantime, as it reads its digests first.
 */
final class CatalogCache {
    private final Connection connection;
    private final Map<Query, Boolean> booleans = new HashMap<>();
    private final Map<Query, Optional<String>> texts = new HashMap<>();
    private final Map<List<String>, List<PostgresType>> types = new HashMap<>();
    private final Map<String, Set<String>> columnsByTable = new HashMap<>();
    private final Map<TableWrite, TargetTable> targets = new HashMap<>();
    private final Map<TableWrite, ReachedTables> reached = new HashMap<>();

    private record Query(String sql, List<Object> arguments) {}

    private interface Reader<T> {
        T read() throws SQLException;
    }

    CatalogCache(Connection connection) {
        this.connection = connection;
    }

    Connection connection() {
        return connection;
    }

    /** Runs a query that selects one boolean. A collection among the arguments is bound as a text array. */
    boolean isTrue(String query, Object... arguments) throws SQLException {
        return cached(
                booleans,
                new Query(query, List.of(arguments)),
                () -> Catalog.isTrue(connection, query, bound(arguments)));
    }

    /** Does the same for a query that selects at most one text. */
    Optional<String> text(String query, Object... arguments) throws SQLException {
        return cached(texts, new Query(query, List.of(arguments)), () -> Sql.text(connection, query, bound(arguments)));
    }

    List<PostgresType> types(List<String> driversNames) throws SQLException {
        return cached(types, driversNames, () -> PostgresType.named(connection, driversNames));
    }

    /** Returns what a statement of any form can run in one of its tables. */
    ReachedTables reached(TableWrite write) throws SQLException {
        return cached(reached, write, () -> new ReachedTables(connection, write, /* sharesTransaction= */ false));
    }

    /** @param sharesTransaction must be the same in all calls */
    TargetTable target(TableStatement statement, boolean sharesTransaction)
            throws SQLException, NotCombinableException {
        Set<String> columns = columnsByTable.get(statement.table());
        TargetTable target = columns == null ? null : targets.get(writeOf(statement, columns));
        if (target == null) {
            target = new TargetTableReader(connection, statement, sharesTransaction).read();
            columnsByTable.put(statement.table(), target.columns().keySet());
            targets.put(writeOf(statement, target.columns().keySet()), target);
        }
        return target;
    }

    private static TableWrite writeOf(TableStatement statement, Set<String> columns) {
        return TableWrite.of(statement, statement.inserted(columns).keySet());
    }

    private Object[] bound(Object... arguments) throws SQLException {
        List<Object> values = new ArrayList<>();
        for (Object argument : arguments) {
            values.add(
                    argument instanceof Collection<?> list
                            ? connection.createArrayOf("text", list.toArray())
                            : argument);
        }
        return values.toArray();
    }

    private static <K, V> V cached(Map<K, V> results, K key, Reader<V> reader) throws SQLException {
        if (!results.containsKey(key)) {
            results.put(key, reader.read());
        }
        return results.get(key);
    }
}
