package io.effectivelyonce.mysql;

import static java.util.stream.Collectors.toMap;

import io.effectivelyonce.database.ConnectionConfig;
import io.effectivelyonce.database.Database;
import io.effectivelyonce.database.DatabaseCheck;
import io.effectivelyonce.database.DatabaseError;
import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.DriverPlugins;
import io.effectivelyonce.database.IdentifierSyntax;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.mysql.MySqlTableDescription.Column;
import io.effectivelyonce.mysql.MySqlTableDescription.Index;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The implementation for MySQL and MariaDB. Both {@code jdbc:mysql:} and {@code jdbc:mariadb:} URLs work with either
 * server.
 */
public final class MySqlDatabase implements Database {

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
    public Optional<String> whyInvalid(String url, String property, String value, Set<String> all) {
        return MySqlDriverOptions.whyInvalid(
                MySqlDriver.of(url), property, value, DriverPlugins.mayRead(property, url, all));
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
    public void limitForValidation(Connection connection, Duration stepTimeout) throws SQLException {
        MySqlSessions.limit(connection, Duration.ofSeconds(1), stepTimeout.multipliedBy(3));
    }

    @Override
    public void checkServer(Connection connection, ConnectionConfig config, DatabaseCheck check) throws SQLException {
        check.run(
                connection,
                DatabaseCheck.OF_SERVER,
                "looking at the server",
                () -> MySqlCatalog.serverProblem(connection));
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
        return new MySqlTableDescription(connection, table).entry().isPresent();
    }

    /**
     * No lock is needed, because the server serializes concurrent CREATE TABLE statements. The statement commits the
     * open transaction.
     */
    @Override
    public void create(Connection connection, TableName table, String definition) throws SQLException {
        Sql.run(connection, definition);
    }

    @Override
    public Optional<String> reasonNotCreatable(Connection connection, TableName table) throws SQLException {
        return MySqlCatalog.reasonNotCreatable(connection, table);
    }

    /** A user who may neither read nor write the table sees no columns in the catalog, and so gets false. */
    @Override
    public boolean isGranted(Connection connection, TableName table, String privilege) throws SQLException {
        for (String column : columns(connection, table).keySet()) {
            if (MySqlCatalog.isGranted(connection, table, privilege, List.of(column))) {
                return true;
            }
        }
        return false;
    }

    @Override
    public Map<String, String> columns(Connection connection, TableName table) throws SQLException {
        return new MySqlTableDescription(connection, table)
                .columns().stream().collect(toMap(column -> lowerCase(column.name()), MySqlDatabase::comparableType));
    }

    /**
     * Returns the type in a form that both servers share. MariaDB shows integers with a width, and the clock in lower
     * case.
     */
    private static String comparableType(Column column) {
        boolean fromClock = lowerCase(column.defaultValue().orElse("")).startsWith("current_timestamp");
        return column.declared().replaceFirst("^(\\w*int)\\b.*", "$1")
                + (fromClock ? " DEFAULT CURRENT_TIMESTAMP(6)" : "");
    }

    @Override
    public List<Set<String>> uniqueKeys(Connection connection, TableName table) throws SQLException {
        return new MySqlTableDescription(connection, table)
                .indexes().stream()
                        .filter(Index::unique)
                        .<Set<String>>map(index -> new LinkedHashSet<>(index.parts().stream()
                                .map(part -> part.prefix() ? "" : lowerCase(part.column()))
                                .toList()))
                        .toList();
    }

    private static String lowerCase(String text) {
        return text.toLowerCase(Locale.ROOT);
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
