package io.effectivelyonce.jdbc.postgres.table;

import static io.effectivelyonce.database.IdentifierSyntax.POSTGRES;

import io.effectivelyonce.database.Database;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.postgres.encoding.PostgresType;
import io.effectivelyonce.jdbc.postgres.statement.CatalogVersion;
import io.effectivelyonce.jdbc.postgres.statement.LoopCheck;
import io.effectivelyonce.jdbc.postgres.statement.RowOrder;
import io.effectivelyonce.jdbc.postgres.statement.SharingProof;
import io.effectivelyonce.jdbc.sharing.SharedState;
import io.effectivelyonce.jdbc.sharing.TransactionPerEvent;
import io.effectivelyonce.jdbc.table.TableCatalog;
import io.effectivelyonce.jdbc.table.TableDefinition;
import io.effectivelyonce.jdbc.table.TableDefinition.ColumnShape;
import io.effectivelyonce.postgres.Catalog;
import io.effectivelyonce.postgres.PostgresDatabase;
import java.sql.Connection;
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
            // ON CONFLICT doesn't see the rows of inheriting tables, to which a trigger may send them
            + ", relkind <> 'r' OR NOT EXISTS (SELECT FROM pg_inherits WHERE inhparent = c.oid)"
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

    private final Database database = new PostgresDatabase();
    private final Connection connection;
    private final boolean storesOffsets;

    TableDefinitionReader(Connection connection, boolean storesOffsets) {
        this.storesOffsets = storesOffsets;
        this.connection = connection;
    }

    @Override
    public Optional<TableDefinition> read(TableName table) throws SQLException {
        return Sql.query(connection, TABLE, row -> read(table, row), table.sql()).stream()
                .findFirst();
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
    public boolean mayAlter(TableName table) throws SQLException {
        return Catalog.owns(connection, table);
    }

    @Override
    public boolean isGranted(String privilege, TableName table) throws SQLException {
        return database.isGranted(connection, table, privilege);
    }

    @Override
    public List<SharedState> sharedState(TableName table, String writes, TableConfig config) throws SQLException {
        if (config.transactionPerEvent() != TransactionPerEvent.AUTO) {
            return List.of();
        }
        if (config.replica()) {
            CopyRules.trySwitchingOff(connection);
        }
        Optional<String> obstacle = SharingProof.obstacle(connection, table, config);
        return obstacle.isEmpty()
                ? List.of()
                : List.of(LoopCheck.separately(connection, obstacle.get(), storesOffsets));
    }

    @Override
    public Optional<String> makingExact(TableDefinition table, String column) {
        ColumnShape shape = table.column(column);
        return shape.textual() && !shape.type().name().equals("citext")
                ? Optional.empty()
                : Optional.of("ALTER TABLE " + table.sql() + " ALTER COLUMN " + POSTGRES.quoted(column)
                        + " TYPE text COLLATE \"default\"");
    }

    private TableDefinition read(TableName table, ResultSet row) throws SQLException {
        Map<String, ColumnShape> columns = new LinkedHashMap<>();
        List<String> required = new ArrayList<>();
        List<String> numbered = new ArrayList<>();
        Sql.RowUser add = column -> {
            String name = column.getString(1);
            columns.put(
                    name,
                    new ColumnShape(
                            POSTGRES.quoted(column.getString(2)) + "." + POSTGRES.quoted(column.getString(3)),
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
        };
        Sql.forEach(connection, COLUMNS, add, table.sql());
        resolveDomains(columns);
        return new TableDefinition(
                row.getString(1),
                columns,
                required,
                database.uniqueKeys(connection, table),
                row.getBoolean(2),
                row.getBoolean(3),
                numbered,
                row.getBoolean(4),
                row.getBoolean(5),
                row.getBoolean(6),
                row.getBoolean(7),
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
        String names = key.stream().map(POSTGRES::quoted).collect(Collectors.joining(", "));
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
}
