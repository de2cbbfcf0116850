package io.effectivelyonce.mysql;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;

import io.effectivelyonce.core.connector.ServerCheck;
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
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** MySQL and MariaDB. Either kind of URL works with either server. */
public final class MySqlDatabase implements Database {
    /** MariaDB shows integers with a width. */
    private static final String COLUMNS =
            "SELECT lower(column_name), concat(if(data_type LIKE '%int', data_type, column_type),"
                    + " if(lower(column_default) LIKE 'current_timestamp%', ' DEFAULT CURRENT_TIMESTAMP(6)', '')) FROM information_schema.columns"
                    + MySqlCatalog.OF_TABLE;

    private static final String KEYS =
            "SELECT index_name, if(sub_part IS NULL, lower(coalesce(column_name, '')), '') FROM information_schema.statistics"
                    + MySqlCatalog.OF_TABLE + " AND non_unique = 0";

    private static final String TRIGGERS =
            "SELECT trigger_name FROM information_schema.triggers WHERE event_object_schema = coalesce(?, database())"
                    + " AND event_object_table = ? AND action_timing = 'BEFORE'";

    @Override
    public DatabaseKind kind() {
        return DatabaseKind.MYSQL;
    }

    @Override
    public List<String> urlPrefixes() {
        return List.of("jdbc:mysql:", "jdbc:mariadb:");
    }

    @Override
    public Map<String, String> propertiesIn(String url) {
        return MySqlUrl.parse(url).options();
    }

    @Override
    public Optional<String> refusal(String url, String property, String value, Set<String> all) {
        return DriverOptions.refusal(MySqlDriver.of(url), property, value, DriverPlugins.mayRead(property, url, all));
    }

    @Override
    public Optional<String> databaseName(String url, String user) {
        try {
            return Optional.of(MySqlUrl.parse(url).database());
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    @Override
    public Connection connect(ConnectionConfig config) throws SQLException {
        return new MySqlConnectionFactory(config).open();
    }

    @Override
    public void limitForValidation(Connection connection) throws SQLException {
        MySqlSessions.limit(connection, Duration.ofSeconds(1), Duration.ofSeconds(ServerCheck.LIMIT_SECONDS));
    }

    @Override
    public void checkServer(Connection connection, ConnectionConfig config, DatabaseCheck check) throws SQLException {
        check.run(
                connection, DatabaseOptions.URL, "looking at the server", () -> MySqlCatalog.serverProblem(connection));
    }

    @Override
    public DatabaseError errorOf(SQLException thrown) {
        return MySqlError.of(thrown);
    }

    @Override
    public IdentifierSyntax identifiers() {
        return IdentifierSyntax.MYSQL;
    }

    @Override
    public String grantee(Connection connection) throws SQLException {
        String account = MySqlSessions.value(connection, "current_user()");
        int at = account.lastIndexOf('@');
        return identifiers().quoted(account.substring(0, at)) + "@"
                + identifiers().quoted(account.substring(at + 1));
    }

    @Override
    public boolean exists(Connection connection, TableName table) throws SQLException {
        return MySqlCatalog.exists(connection, table);
    }

    /** The server makes tasks wait for each other, and commits what the connection has open. */
    @Override
    public void create(Connection connection, TableName table, String definition) throws SQLException {
        Sql.run(connection, definition);
    }

    @Override
    public Optional<String> reasonNotCreatable(Connection connection, TableName table) throws SQLException {
        return MySqlCatalog.reasonNotCreatable(connection, table);
    }

    /** The catalog hides the columns from a user who may neither read nor write them. */
    @Override
    public boolean isGranted(Connection connection, TableName table, String privilege) throws SQLException {
        for (String name : columns(connection, table).keySet()) {
            String column = identifiers().quoted(name);
            String statement = switch (privilege) {
                case "SELECT" -> "SELECT 1 FROM " + table.sql();
                case "INSERT" -> "INSERT INTO " + table.sql() + " (" + column + ") SELECT ''";
                case "UPDATE" -> "UPDATE " + table.sql() + " SET " + column + " = ''";
                default -> "DELETE FROM " + table.sql();
            };
            if (MySqlCatalog.permits(connection, statement)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public Map<String, String> columns(Connection connection, TableName table) throws SQLException {
        return pairs(connection, table, COLUMNS).collect(toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    @Override
    public List<Set<String>> uniqueKeys(Connection connection, TableName table) throws SQLException {
        return List.copyOf(pairs(connection, table, KEYS)
                .collect(groupingBy(Map.Entry::getKey, mapping(Map.Entry::getValue, toSet())))
                .values());
    }

    private static Stream<Map.Entry<String, String>> pairs(Connection connection, TableName table, String query)
            throws SQLException {
        return MySqlCatalog.about(connection, table, query, row -> Map.entry(row.getString(1), row.getString(2)))
                .stream();
    }

    @Override
    public Optional<String> durabilityProblem(Connection connection, TableName table) throws SQLException {
        return MySqlCatalog.engineProblem(connection, table)
                .map(any -> "is not an InnoDB table, so a rollback would leave its rows");
    }

    @Override
    public Optional<String> triggerProblem(Connection connection, TableName table, List<String> writes)
            throws SQLException {
        return MySqlCatalog.about(connection, table, TRIGGERS).stream()
                .findFirst()
                .map(trigger -> "has the trigger " + trigger + ", which may change its rows");
    }
}
