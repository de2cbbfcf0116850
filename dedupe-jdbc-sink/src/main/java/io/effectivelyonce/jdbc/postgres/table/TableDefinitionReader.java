package io.effectivelyonce.jdbc.postgres.table;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.postgres.encoding.PostgresType;
import io.effectivelyonce.jdbc.postgres.statement.CatalogVersion;
import io.effectivelyonce.jdbc.postgres.statement.PostgresReach;
import io.effectivelyonce.jdbc.postgres.statement.RowOrder;
import io.effectivelyonce.jdbc.sharing.SharedState;
import io.effectivelyonce.jdbc.table.TableCatalog;
import io.effectivelyonce.jdbc.table.TableDefinition;
import io.effectivelyonce.jdbc.table.TableDefinition.ColumnShape;
import io.effectivelyonce.postgres.Catalog;
import io.effectivelyonce.postgres.SqlIdentifier;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads the definition of a table from the server's catalog. */
final class TableDefinitionReader implements TableCatalog {
    private static final String TABLE = "SELECT quote_ident(nspname) || '.' || quote_ident(relname), "
            + RowOrder.IRRELEVANT + " AND " + RowOrder.ONE_KEY + " AND NOT " + RowOrder.OTHER_COLLATION
            + ", EXISTS (SELECT FROM pg_constraint WHERE contype = 'f' AND family && ARRAY[conrelid, confrelid]), relkind = 'v', relkind = 'p', "
            + RowOrder.DECODED
            + RowOrder.FROM_TABLE + " JOIN pg_namespace n ON n.oid = relnamespace WHERE c.oid = to_regclass(?)";

    /**
     * For a view, the catalog has only the types of columns. The rest is read from the underlying column of the same name. A cast to a domain
     * with a length would cut values, so they are cast to its base type; storing them then checks length and constraints.
     */
    private static final String COLUMNS = """
            SELECT a.attname, nspname, cast_to.typname, own.attidentity = 'a', own.attgenerated <> '',
                coalesce(collisdeterministic, true),
                (own.attnotnull OR t.typnotnull) AND NOT own.atthasdef AND own.attidentity = '' AND t.typdefault IS NULL,
                own.attidentity <> '' OR coalesce(pg_get_expr(adbin, adrelid), '')
                    ~ '[[:<:]](nextval|clock_timestamp|timeofday|uuidv7|uuid_generate_v1(mc)?)[(]',
                greatest(a.atttypmod, limited.typtypmod) AS modifier
            FROM pg_attribute a JOIN pg_type t ON t.oid = a.atttypid
                LEFT JOIN LATERAL (WITH RECURSIVE nested AS (SELECT t.typbasetype, t.typtypmod
                        UNION ALL SELECT under.typbasetype, under.typtypmod FROM nested JOIN pg_type under ON under.oid = nested.typbasetype)
                    SELECT * FROM nested WHERE typtypmod >= 0 LIMIT 1) limited ON true
                JOIN pg_type cast_to ON cast_to.oid = coalesce(limited.typbasetype, t.oid)
                JOIN pg_namespace n ON n.oid = cast_to.typnamespace
                LEFT JOIN pg_collation co ON co.oid = a.attcollation
                LEFT JOIN LATERAL (SELECT below.attrelid, below.attnum FROM pg_rewrite r
                        JOIN pg_depend d ON d.classid = 'pg_rewrite'::regclass AND d.objid = r.oid
                            AND d.refclassid = 'pg_class'::regclass
                        JOIN pg_attribute below ON below.attrelid = d.refobjid AND below.attnum = d.refobjsubid
                    WHERE r.ev_class = a.attrelid AND r.rulename = '_RETURN' AND below.attname = a.attname LIMIT 1) v ON true
                JOIN pg_attribute own ON own.attrelid = coalesce(v.attrelid, a.attrelid)
                    AND own.attnum = coalesce(v.attnum, a.attnum)
                LEFT JOIN pg_attrdef ON adrelid = own.attrelid AND adnum = own.attnum
            WHERE a.attrelid = to_regclass(?) AND a.attnum > 0 AND NOT a.attisdropped ORDER BY a.attnum""";

    private static final String KEYS = """
            SELECT ARRAY(SELECT attname::text FROM pg_attribute
                         WHERE attrelid = indrelid AND attnum = ANY ((indkey::int2[])[0:indnkeyatts - 1]))
            FROM pg_index
            WHERE indrelid = to_regclass(?) AND indisunique AND indimmediate AND indisvalid
                  AND indpred IS NULL AND indexprs IS NULL""";

    private static final String OWNS =
            "SELECT pg_has_role(relowner, 'USAGE') AND relkind <> 'v' FROM pg_class WHERE oid = to_regclass(?)";

    private final Connection connection;

    TableDefinitionReader(Connection connection) {
        this.connection = connection;
    }

    @Override
    public Optional<TableDefinition> read(TableName table) throws SQLException {
        try (PreparedStatement statement = prepare(TABLE, table);
                ResultSet row = statement.executeQuery()) {
            return row.next() ? Optional.of(read(table, row)) : Optional.empty();
        }
    }

    @Override
    public boolean exists(TableName table) throws SQLException {
        return Catalog.exists(connection, table);
    }

    @Override
    public Map<TableName, String> digests(Set<TableName> tables) throws SQLException {
        CatalogVersion version = CatalogVersion.read(
                connection, tables.stream().map(TableName::sql).collect(Collectors.toSet()), List.of());
        return tables.stream()
                .collect(Collectors.toMap(
                        table -> table, table -> version.digests().get(table.sql())));
    }

    @Override
    public Optional<String> reasonNotCreatable(TableName table) throws SQLException {
        return Catalog.reasonNotCreatable(connection, table);
    }

    @Override
    public boolean mayAlter(TableName table) throws SQLException {
        return Catalog.isTrue(connection, OWNS, table.sql());
    }

    @Override
    public boolean isGranted(String privilege, TableName table) throws SQLException {
        String function = privilege.equals("DELETE") ? "has_table_privilege" : "has_any_column_privilege";
        return Catalog.isTrue(connection, "SELECT " + function + "(to_regclass(?), ?)", table.sql(), privilege);
    }

    @Override
    public List<SharedState> sharedState(TableName table, String writes, TableConfig config) throws SQLException {
        if (config.replica()) {
            CopyRules.trySwitchingOff(connection);
        }
        return PostgresReach.read(connection, List.of(PostgresReach.statement("table " + table, writes)))
                .sharedState();
    }

    @Override
    public Optional<String> makingExact(TableDefinition table, String column) {
        ColumnShape shape = table.column(column);
        return shape.textual() && !shape.type().name().equals("citext")
                ? Optional.empty()
                : Optional.of("ALTER TABLE " + table.sql() + " ALTER COLUMN " + SqlIdentifier.quoted(column)
                        + " TYPE text COLLATE \"default\"");
    }

    @Override
    public String role() throws SQLException {
        return Catalog.currentRole(connection);
    }

    private TableDefinition read(TableName table, ResultSet row) throws SQLException {
        Map<String, ColumnShape> columns = new LinkedHashMap<>();
        List<String> required = new ArrayList<>();
        List<String> numbered = new ArrayList<>();
        try (PreparedStatement statement = prepare(COLUMNS, table);
                ResultSet column = statement.executeQuery()) {
            while (column.next()) {
                String name = column.getString(1);
                columns.put(
                        name,
                        new ColumnShape(
                                SqlIdentifier.quoted(column.getString(2)) + "."
                                        + SqlIdentifier.quoted(column.getString(3)),
                                new PostgresType(column.getString(3)),
                                column.getBoolean(4),
                                column.getBoolean(5),
                                column.getBoolean(6),
                                column.getInt("modifier")));
                if (column.getBoolean(7)) {
                    required.add(name);
                }
                if (column.getBoolean(8)) {
                    numbered.add(name);
                }
            }
        }
        resolveDomains(columns);
        return new TableDefinition(
                row.getString(1),
                columns,
                required,
                keys(table),
                row.getBoolean(2),
                row.getBoolean(3),
                numbered,
                row.getBoolean(4),
                row.getBoolean(5),
                row.getBoolean(6),
                true,
                Optional.empty());
    }

    /** Values are encoded for the base type of a domain, also if domains are nested or are the element type of an array. */
    private void resolveDomains(Map<String, ColumnShape> columns) throws SQLException {
        Iterator<PostgresType> types = PostgresType.named(
                        connection,
                        columns.values().stream().map(ColumnShape::sqlType).toList())
                .iterator();
        columns.replaceAll((name, column) -> column.of(types.next()));
    }

    /**
     * Adds the key to the unique keys of a view if it is one. Only the planner can tell, because it looks for the index of the underlying
     * table.
     */
    @Override
    public TableDefinition withKey(TableDefinition definition, Set<String> key) throws SQLException {
        if (!definition.view()
                || key.isEmpty()
                || definition.unique(key)
                || !key.stream().allMatch(definition::has)) {
            return definition;
        }
        String names = key.stream().map(SqlIdentifier::quoted).collect(Collectors.joining(", "));
        String values = key.stream()
                .map(name -> "NULL::" + definition.column(name).sqlType())
                .collect(Collectors.joining(", "));
        Savepoint before = connection.setSavepoint();
        try {
            Sql.run(
                    connection,
                    "EXPLAIN INSERT INTO " + definition.sql() + " (" + names + ") VALUES (" + values + ") ON CONFLICT ("
                            + names + ") DO NOTHING");
            return definition.with(key);
        } catch (SQLException e) {
            if (connection.isClosed()) {
                throw e;
            }
            return definition;
        } finally {
            if (!connection.isClosed()) {
                connection.rollback(before);
            }
        }
    }

    private List<Set<String>> keys(TableName table) throws SQLException {
        return Sql.query(
                connection, KEYS, key -> Set.of((String[]) key.getArray(1).getArray()), table.sql());
    }

    private PreparedStatement prepare(String sql, TableName table) throws SQLException {
        PreparedStatement statement = connection.prepareStatement(sql);
        statement.setString(1, table.sql());
        return statement;
    }
}
