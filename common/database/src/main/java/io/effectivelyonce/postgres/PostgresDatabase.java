package io.effectivelyonce.postgres;

import io.effectivelyonce.database.ConnectionConfig;
import io.effectivelyonce.database.Database;
import io.effectivelyonce.database.DatabaseCheck;
import io.effectivelyonce.database.DatabaseError;
import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.DatabaseOptions;
import io.effectivelyonce.database.DriverPlugins;
import io.effectivelyonce.database.IdentifierSyntax;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.TableName;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import org.postgresql.PGProperty;

/** PostgreSQL. */
public final class PostgresDatabase implements Database {
    /**
     * A statement that waits for a table lock doesn't notice that its connection was closed. Without timeouts, its backend would keep waiting
     * and block all later sessions long after the validation has ended.
     */
    private static final String BOUNDS = "SET LOCAL lock_timeout = '1s'; SET LOCAL statement_timeout = '3s'";

    private static final String READ_ONLY =
            "SELECT pg_is_in_recovery() OR current_setting('transaction_read_only')::boolean";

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
    public Optional<String> refusal(String url, String property, String value, Set<String> all) {
        return PostgresDriver.refusal(property, value, DriverPlugins.mayRead(property, url, all));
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
    public void limitForValidation(Connection connection) throws SQLException {
        Sql.run(connection, BOUNDS);
    }

    @Override
    public void checkServer(Connection connection, ConnectionConfig config, DatabaseCheck check) throws SQLException {
        check.run(connection, DatabaseOptions.URL, "looking at the server", () -> readOnlyProblem(connection));
        PoolerDetector pooler = new PoolerDetector(config);
        check.run(
                connection,
                pooler.chosenBy(DatabaseOptions.NAMES),
                "looking for a pooler",
                () -> pooler.problem(connection));
    }

    private static Optional<String> readOnlyProblem(Connection connection) throws SQLException {
        return Catalog.isTrue(connection, READ_ONLY)
                ? Optional.of("the server accepts no writes: it is a standby, or its transactions are read-only;"
                        + " name the primary, or several hosts with targetServerType=primary")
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

    @Override
    public void create(Connection connection, TableName table, String definition) throws SQLException {
        Catalog.create(connection, table, definition);
    }

    @Override
    public Optional<String> reasonNotCreatable(Connection connection, TableName table) throws SQLException {
        return Catalog.reasonNotCreatable(connection, table);
    }
}
