package io.effectivelyonce.mysql;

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

/** MySQL and MariaDB. Either kind of URL works with either server. */
public final class MySqlDatabase implements Database {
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
}
