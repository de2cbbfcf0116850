package io.effectivelyonce.postgres;

import io.effectivelyonce.database.ConnectionConfig;
import io.effectivelyonce.database.Database;
import io.effectivelyonce.database.DatabaseCheck;
import io.effectivelyonce.database.DatabaseCheck.Check;
import io.effectivelyonce.database.DatabaseError;
import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.DatabaseOptions;
import io.effectivelyonce.database.DriverPlugins;
import io.effectivelyonce.database.IdentifierSyntax;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.postgres.PostgresTableDescription.Column;
import io.effectivelyonce.postgres.PostgresTableDescription.Entry;
import io.effectivelyonce.postgres.PostgresTableDescription.UniqueIndex;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import org.postgresql.PGProperty;

/** The implementation for PostgreSQL. */
public final class PostgresDatabase implements Database {
    /**
     * A statement that waits for a table lock doesn't notice that its connection was closed. Without timeouts, its
     * backend would keep waiting and block all later sessions long after the validation has ended.
     */
    private static final String BOUNDS = "SET LOCAL lock_timeout = '1s'; SET LOCAL statement_timeout = ";

    private static final String MAY_CREATE = """
            SELECT has_schema_privilege(oid, 'CREATE') FROM pg_namespace
            WHERE nspname = coalesce(?::text, current_schema())""";

    /**
     * This query and the next two use {@code tree}, in which {@link Catalog#inTree} puts the {@code id} of the table
     * and of each of its partitions.
     */
    private static final String UNLOGGED =
            "SELECT relname FROM pg_class JOIN tree ON pg_class.oid = id WHERE relpersistence <> 'p'";

    /**
     * In {@code tgtype}, the bit 2 means BEFORE, 4 INSERT and 16 UPDATE. AFTER triggers, such as pg_repack's, can't
     * change the row.
     */
    private static final String TRIGGERS = """
            SELECT DISTINCT tgname FROM pg_trigger JOIN tree ON tgrelid = id
            WHERE NOT tgisinternal AND tgenabled <> 'D' AND tgtype & 2 <> 0 AND tgtype & %s <> 0""";

    private static final String RULES =
            "SELECT DISTINCT rulename FROM pg_rewrite JOIN tree ON ev_class = id WHERE ev_enabled <> 'D'";

    @Override
    public DatabaseKind kind() {
        return DatabaseKind.POSTGRES;
    }

    @Override
    public List<String> urlPrefixes() {
        return List.of("jdbc:postgresql:");
    }

    @Override
    public Map<String, String> propertiesIn(String url) {
        Properties parsed = PostgresDriver.parse(url, new Properties());
        if (parsed == null) {
            throw new IllegalArgumentException(
                    "can't be read; it should look like jdbc:postgresql://host:5432/database");
        }
        return parsed.stringPropertyNames().stream().collect(Collectors.toMap(name -> name, parsed::getProperty));
    }

    @Override
    public Optional<String> whyInvalid(String url, String property, String value, Set<String> all) {
        return PostgresDriver.whyInvalid(property, value, DriverPlugins.mayRead(property, url, all));
    }

    @Override
    public Optional<String> databaseName(String url, String user) {
        return Optional.ofNullable(PostgresDriver.parse(url, new Properties()))
                .map(parsed -> parsed.getProperty(PGProperty.PG_DBNAME.getName(), user));
    }

    @Override
    public Connection connect(ConnectionConfig config) throws SQLException {
        return PostgresDriver.connect(config);
    }

    @Override
    public void adaptToPooler(Connection connection, ConnectionConfig config) throws SQLException {
        new PoolerDetector(config).adapt(connection);
    }

    @Override
    public void limitForValidation(Connection connection, Duration stepTimeout) throws SQLException {
        Sql.run(connection, BOUNDS + stepTimeout.toMillis());
    }

    @Override
    public void checkServer(Connection connection, ConnectionConfig config, DatabaseCheck check) throws SQLException {
        check.run(connection, DatabaseCheck.OF_SERVER, "looking at the server", () -> readOnlyProblem(connection));
        PoolerDetector pooler = new PoolerDetector(config);
        check.run(
                connection,
                pooler.chosenBy(DatabaseOptions.NAMES),
                "looking for a pooler",
                () -> pooler.problem(connection));
    }

    private static Optional<String> readOnlyProblem(Connection connection) throws SQLException {
        return Catalog.isReadOnly(connection)
                ? Optional.of("the server accepts no writes: it is a standby, or its transactions are read-only;"
                        + " specify the primary, or several hosts with targetServerType=primary")
                : Optional.empty();
    }

    @Override
    public DatabaseError errorOf(SQLException thrown) {
        return PostgresError.of(thrown);
    }

    @Override
    public IdentifierSyntax identifiers() {
        return IdentifierSyntax.POSTGRES;
    }

    @Override
    public String grantee(Connection connection) throws SQLException {
        return Catalog.currentRole(connection);
    }

    @Override
    public boolean exists(Connection connection, TableName table) throws SQLException {
        return Catalog.exists(connection, table);
    }

    /**
     * Tasks wait for each other, because with {@code IF NOT EXISTS} alone one could fail with a conflict in the
     * server's catalog.
     */
    @Override
    public void create(Connection connection, TableName table, String definition) throws SQLException {
        new AdvisoryLock(table).run(connection, () -> Sql.run(connection, definition));
    }

    @Override
    public Optional<String> reasonNotCreatable(Connection connection, TableName table) throws SQLException {
        String schema = table.schema().orElse(null);
        List<Boolean> allowed = Sql.query(connection, MAY_CREATE, row -> row.getBoolean(1), schema);
        if (allowed.isEmpty()) {
            return Optional.of(
                    schema == null ? "no schema of the search path exists" : "its schema doesn't exist either");
        }
        return allowed.get(0) ? Optional.empty() : Optional.of("the role may not create it there");
    }

    @Override
    public boolean isGranted(Connection connection, TableName table, String privilege) throws SQLException {
        String function = privilege.equals("DELETE") ? "has_table_privilege" : "has_any_column_privilege";
        return Catalog.isTrue(connection, "SELECT " + function + "(to_regclass(?), ?)", table.sql(), privilege);
    }

    @Override
    public Map<String, String> columns(Connection connection, TableName table) throws SQLException {
        return new PostgresTableDescription(connection, table.sql())
                .columns().stream()
                        .collect(Collectors.toMap(
                                Column::name, column -> column.type().plain()));
    }

    @Override
    public List<Set<String>> uniqueKeys(Connection connection, TableName table) throws SQLException {
        return new PostgresTableDescription(connection, table.sql())
                .uniqueIndexes().stream()
                        .filter(UniqueIndex::conflictTarget)
                        .<Set<String>>map(index -> new LinkedHashSet<>(index.columns()))
                        .toList();
    }

    @Override
    public Optional<String> durabilityProblem(Connection connection, TableName table) throws SQLException {
        return Catalog.inTree(connection, table, UNLOGGED)
                .map(names -> "is unlogged or temporary (" + names
                        + "): a crash or a failover of the server would lose its rows;"
                        + " make it permanent with ALTER TABLE ... SET LOGGED");
    }

    @Override
    public Optional<String> triggerProblem(Connection connection, TableName table, List<String> writes)
            throws SQLException {
        String triggers =
                TRIGGERS.formatted((writes.contains("INSERT") ? 4 : 0) | (writes.contains("UPDATE") ? 16 : 0));
        return Check.first(
                        () -> Catalog.inTree(connection, table, triggers)
                                .map(names ->
                                        "has triggers BEFORE " + String.join(" or ", writes) + " (" + names + ")"),
                        () -> Catalog.inTree(connection, table, RULES).map(names -> "has rules (" + names + ")"))
                .map(found -> found + ", which may change or drop its rows; drop them");
    }

    @Override
    public boolean isPartitioned(Connection connection, TableName table) throws SQLException {
        return new PostgresTableDescription(connection, table.sql())
                .entry()
                .filter(Entry::partitioned)
                .isPresent();
    }
}
