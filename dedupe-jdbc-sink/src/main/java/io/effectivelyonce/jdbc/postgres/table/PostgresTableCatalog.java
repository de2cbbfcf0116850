package io.effectivelyonce.jdbc.postgres.table;

import static io.effectivelyonce.database.IdentifierSyntax.POSTGRES;

import io.effectivelyonce.database.Database;
import io.effectivelyonce.database.FailureCause;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.postgres.encoding.PostgresType;
import io.effectivelyonce.jdbc.postgres.statement.AppendingTriggers;
import io.effectivelyonce.jdbc.postgres.statement.CatalogDigest;
import io.effectivelyonce.jdbc.postgres.statement.DefinitionDigest;
import io.effectivelyonce.jdbc.postgres.statement.DoBlockCheck;
import io.effectivelyonce.jdbc.postgres.statement.ReachedTables;
import io.effectivelyonce.jdbc.postgres.statement.RowOrder;
import io.effectivelyonce.jdbc.postgres.statement.SharedTransactionProof;
import io.effectivelyonce.jdbc.postgres.statement.TableWrite;
import io.effectivelyonce.jdbc.sharing.BatchRestriction;
import io.effectivelyonce.jdbc.sharing.TransactionPerEvent;
import io.effectivelyonce.jdbc.table.TableCatalog;
import io.effectivelyonce.jdbc.table.TableDefinition;
import io.effectivelyonce.jdbc.table.TableDefinition.ColumnShape;
import io.effectivelyonce.jdbc.table.WrittenColumns;
import io.effectivelyonce.postgres.Catalog;
import io.effectivelyonce.postgres.PostgresDatabase;
import io.effectivelyonce.postgres.PostgresTableDescription;
import io.effectivelyonce.postgres.PostgresTableDescription.Column;
import io.effectivelyonce.postgres.PostgresTableDescription.Identity;
import io.effectivelyonce.postgres.PostgresTableDescription.UniqueIndex;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads the definitions of target tables from PostgreSQL's catalog. */
final class PostgresTableCatalog implements TableCatalog {
    /**
     * This condition is true if no row security, rule, trigger or collation can change the number of rows that a write
     * reports. In it and in the next query, {@link RowOrder#FROM_TABLE} provides the table as {@code c}, and as
     * {@code family} the OIDs of the table, its partitions and the tables that inherit from it.
     */
    private static final String COUNTS_ROWS = """
            NOT row_security_active(c.oid)
                AND NOT EXISTS (SELECT FROM pg_class m WHERE m.oid = ANY (family) AND (m.relkind NOT IN ('r', 'p') OR m.relhasrules))
                AND NOT EXISTS (SELECT FROM pg_trigger WHERE tgrelid = ANY (family) AND NOT tgisinternal AND tgenabled <> 'D')
                AND NOT\s""" + RowOrder.OTHER_COLLATION;

    private static final String TABLE = "SELECT quote_ident(nspname) || '.' || quote_ident(relname) AS name_in_sql, "
            + COUNTS_ROWS + " AS counts_rows,"
            + " EXISTS (SELECT FROM pg_constraint WHERE contype = 'f' AND family && ARRAY[conrelid, confrelid]) AS has_foreign_keys,"
            + " relkind = 'v' AS is_view, relkind = 'p' AS partitioned, "
            + RowOrder.CAPTURED + " AS captured"
            // Upserts aren't safe on a table with inheriting tables: ON CONFLICT doesn't see the rows that a trigger
            // sends there.
            + ", relkind <> 'r' OR NOT EXISTS (SELECT FROM pg_inherits WHERE inhparent = c.oid) AS upserts"
            + RowOrder.FROM_TABLE + " JOIN pg_namespace n ON n.oid = relnamespace WHERE c.oid = to_regclass(?)";

    /** These failures of the probe for a view's key say nothing about that key. */
    private static final Set<FailureCause> INCONCLUSIVE =
            Set.of(FailureCause.LOCK_TIMEOUT, FailureCause.STATEMENT_TIMEOUT, FailureCause.NO_PRIVILEGE);

    /** Matches the defaults whose values depend on the order in which rows are inserted. */
    private static final Pattern ORDERED_DEFAULT =
            Pattern.compile("\\b(nextval|clock_timestamp|timeofday|uuidv7|uuid_generate_v1(mc)?)\\(");

    private final Database database = new PostgresDatabase();
    private final Connection connection;
    private final boolean storesOffsets;
    private final boolean switchesOffTriggers;

    /** What {@link #batchRestriction} has found for each table, by the table's name in SQL. */
    private final Map<String, RowBatching> batching = new HashMap<>();

    /**
     * @param storesOffsets whether the sink has an offsets table
     * @param switchesOffTriggers whether the writes of this session switch triggers and foreign keys off
     */
    PostgresTableCatalog(Connection connection, boolean storesOffsets, boolean switchesOffTriggers) {
        this.switchesOffTriggers = switchesOffTriggers;
        this.storesOffsets = storesOffsets;
        this.connection = connection;
    }

    @Override
    public Optional<TableDefinition> read(TableName table) throws SQLException {
        return Sql.query(connection, TABLE, row -> read(table, row), table.sql()).stream()
                .findFirst();
    }

    @Override
    public void reusePlans() throws SQLException {
        Sql.text(
                connection,
                "SELECT set_config('plan_cache_mode', 'force_generic_plan', true), set_config('jit', 'off', true)");
    }

    /** Returns a hash of each table's catalog rows, which changes with a migration and with maintenance. */
    @Override
    public Map<TableName, String> digests(Set<TableName> tables) throws SQLException {
        CatalogDigest found = CatalogDigest.read(
                connection,
                tables.stream().map(TableName::sql).collect(Collectors.toSet()),
                /* functions= */ List.of());
        return tables.stream()
                .collect(Collectors.toMap(
                        table -> table, table -> found.digests().get(table.sql())));
    }

    /** Returns a hash of each table's definition alone, which survives new partitions and rebuilt indexes. */
    @Override
    public Map<TableName, String> definitionDigests(Set<TableName> tables) throws SQLException {
        DefinitionDigest found = DefinitionDigest.read(
                connection,
                tables.stream().map(TableName::sql).collect(Collectors.toSet()),
                /* functions= */ List.of());
        return tables.stream()
                .collect(Collectors.toMap(
                        table -> table, table -> found.digests().get(table.sql())));
    }

    /**
     * Returns the problem that the table's triggers or cascades cause in a CDC replica, unless this session switches
     * them off.
     */
    @Override
    public Optional<String> replicaProblem(TableConfig config, Set<TableName> written) throws SQLException {
        return switchesOffTriggers
                ? Optional.empty()
                : PostgresTriggersAndCascades.readWithoutSwitchingOff(connection, config, written)
                        .problem();
    }

    @Override
    public Optional<String> roleUnderRowSecurity(TableDefinition table) throws SQLException {
        return Sql.text(
                connection, "SELECT quote_ident(current_user) WHERE row_security_active(to_regclass(?))", table.sql());
    }

    @Override
    public boolean hasSchema(String name) throws SQLException {
        return Sql.text(connection, "SELECT 1 FROM pg_namespace WHERE nspname = ?", name)
                .isPresent();
    }

    @Override
    public boolean mayAlter(TableName table) throws SQLException {
        return Catalog.owns(connection, table);
    }

    @Override
    public boolean mayUseSchema(TableName table) throws SQLException {
        return PostgresGrants.onSchema(connection, table).isEmpty();
    }

    @Override
    public List<String> missingGrants(TableName table, List<String> privileges) throws SQLException {
        return PostgresGrants.onTable(connection, table, privileges);
    }

    @Override
    public List<String> missingSequenceGrants(TableName table, Predicate<String> columns) throws SQLException {
        return PostgresGrants.onDefaults(connection, table, (column, position) -> columns.test(column));
    }

    /**
     * Returns the strongest restriction on writing the table's events together, or none. It also stores what
     * {@link #batching(TableDefinition)} returns for the table. Each event needs its own commit if the write runs
     * something that could notice a shared transaction. Otherwise the rows must keep the order of their events if
     * triggers append rows to other tables, or the table may need a statement for each row.
     *
     * <p>{@code transaction.per.event} overrides the choice of separate commits: with ALWAYS nothing is left to
     * restrict, and with NEVER the events share a transaction whatever the write runs.
     */
    @Override
    public List<BatchRestriction> batchRestriction(TableName table, TableConfig config, WrittenColumns columns)
            throws SQLException {
        if (config.transactionPerEvent() == TransactionPerEvent.ALWAYS) {
            return List.of();
        }
        if (switchesOffTriggers) {
            PostgresTriggersAndCascades.trySwitchingOff(connection);
        }
        TableWrite write = possibleWrites(table, config, columns);
        boolean sharesTransaction = config.transactionPerEvent() == TransactionPerEvent.NEVER;
        // These are the table, and those that the write reaches through partitions, inheritance and cascades.
        ReachedTables reached = new ReachedTables(connection, write, sharesTransaction);
        RowBatching rows = RowBatching.read(connection, write, reached);
        // The first column of TABLE is the name with its schema, which TableDefinition.sql() has too.
        Optional<String> nameInSql = Sql.text(connection, TABLE, table.sql());
        nameInSql.ifPresent(name -> batching.put(name, rows));
        Optional<BatchRestriction> obstacle = SharedTransactionProof.obstacle(reached);
        if (obstacle.isPresent() && config.transactionPerEvent() == TransactionPerEvent.AUTO) {
            return List.of(DoBlockCheck.separateCommits(connection, obstacle.get(), storesOffsets, table.sql()));
        }
        Optional<BatchRestriction> sharedTimestamp = reached.sharedTimestamp(Set.of());
        if (sharedTimestamp.isPresent() && !sharesTransaction && config.mayAppendRowsOfKey()) {
            return List.of(sharedTimestamp.get());
        }
        if (rows.appending().exist()) {
            return List.of(new BatchRestriction(BatchRestriction.Need.EVENT_ORDER, AppendingTriggers.REASON));
        }
        return rows.rowByRow().stream()
                .map(reason -> new BatchRestriction(BatchRestriction.Need.SEPARATE_STATEMENTS, reason))
                .toList();
    }

    /**
     * Describes what the sink may do to the table. A soft delete sets a flag column: whatever the mode is, it updates
     * its row, and inserts a missing row if it has a version to store.
     */
    private static TableWrite possibleWrites(TableName table, TableConfig config, WrittenColumns columns) {
        boolean softDeletes =
                config.deletes().flatMap(TableConfig.Deletes::flag).isPresent();
        boolean inserts = config.mode() != TableConfig.InsertMode.UPDATE
                || (softDeletes && config.versioning().isPresent());
        boolean updates = config.mode() != TableConfig.InsertMode.INSERT || softDeletes;
        boolean deletes = config.deletes().isPresent() && !softDeletes;
        return new TableWrite(
                table.sql(),
                inserts,
                updates,
                deletes,
                columns.changed(),
                inserts ? columns.supplied() : Optional.empty());
    }

    /** Returns how the table's rows may be written, according to the last call of {@link #batchRestriction}. */
    RowBatching batching(TableDefinition table) {
        return batching.getOrDefault(table.sql(), RowBatching.UNKNOWN);
    }

    private TableDefinition read(TableName table, ResultSet row) throws SQLException {
        PostgresTableDescription description = new PostgresTableDescription(connection, table.sql());
        List<Column> columns = description.columns();
        return new TableDefinition(
                row.getString("name_in_sql"),
                shapes(columns),
                names(columns, Column::isRequired),
                database.uniqueKeys(connection, table),
                description.uniqueIndexes().stream()
                        .filter(UniqueIndex::primary)
                        .flatMap(index -> index.columns().stream())
                        .toList(),
                row.getBoolean("counts_rows"),
                row.getBoolean("has_foreign_keys"),
                names(columns, PostgresTableCatalog::hasOrderedDefault),
                row.getBoolean("is_view"),
                row.getBoolean("partitioned"),
                row.getBoolean("captured"),
                row.getBoolean("upserts"),
                /* problem= */ Optional.empty());
    }

    private static boolean hasOrderedDefault(Column column) {
        return ORDERED_DEFAULT.matcher(column.effectiveDefault()).find();
    }

    private static List<String> names(List<Column> columns, Predicate<Column> wanted) {
        return columns.stream().filter(wanted).map(Column::name).toList();
    }

    /**
     * Values are encoded for the base type of a domain, also if domains are nested or are the element type of an array.
     */
    private Map<String, ColumnShape> shapes(List<Column> columns) throws SQLException {
        List<String> casts =
                columns.stream().map(column -> column.type().forCast()).toList();
        Iterator<PostgresType> baseTypes = PostgresType.named(connection, casts).iterator();
        Map<String, ColumnShape> shapes = new LinkedHashMap<>();
        for (Column column : columns) {
            shapes.put(
                    column.name(),
                    new ColumnShape(
                            column.type().forCast(),
                            baseTypes.next(),
                            column.identity() == Identity.ALWAYS,
                            column.generated(),
                            column.deterministic(),
                            column.type().modifier()));
        }
        return shapes;
    }

    /**
     * Adds the key to a view's definition if it is unique there. The catalog lists no unique keys for a view. So the
     * planner is asked to explain an upsert, for which it looks for the index of the underlying table.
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
                    "EXPLAIN INSERT INTO " + definition.sql() + " (" + names + ") OVERRIDING SYSTEM VALUE VALUES ("
                            + values + ") ON CONFLICT (" + names + ") DO NOTHING");
            return definition.with(key);
        } catch (SQLException e) {
            if (connection.isClosed() || INCONCLUSIVE.contains(SqlStateClassifier.causeOf(database.kind(), e))) {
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
