package io.effectivelyonce.database;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The operations that differ between PostgreSQL and MySQL. The JDBC URL selects the implementation. */
public interface Database {
    /**
     * Returns the database that a URL names. An unsupported URL, which validation rejects, gets the first
     * implementation, so that the other options can still be parsed.
     */
    static Database of(String url) {
        return Databases.named(DriverSettingsValidator.URL_SPELLINGS.normalize(url))
                .orElse(Databases.FIRST);
    }

    DatabaseKind kind();

    /** Returns the prefixes with which JDBC URLs of this database begin. */
    List<String> urlPrefixes();

    /**
     * Returns the driver properties that a URL sets.
     *
     * @throws IllegalArgumentException if the URL can't be parsed; the message continues a sentence whose subject is
     *     the URL
     */
    Map<String, String> propertiesIn(String url);

    /**
     * Returns the reason why a driver property is rejected, or empty if it is accepted.
     *
     * @param all the names of all driver properties, from the URL and from the connector's options
     */
    Optional<String> whyInvalid(String url, String property, String value, Set<String> all);

    /**
     * Returns the name of the database to which this user connects with this URL, or empty if the URL can't be parsed.
     */
    Optional<String> databaseName(String url, String user);

    Connection connect(ConnectionConfig config) throws SQLException;

    /** Adapts a new connection if it goes through a connection pooler. */
    default void adaptToPooler(Connection connection, ConnectionConfig config) throws SQLException {}

    /**
     * Sets short timeouts for the current transaction, because the validation of a configuration has only a few
     * seconds.
     */
    void limitForValidation(Connection connection, Duration stepTimeout) throws SQLException;

    /**
     * Adds to a validation the problems that keep any connector from writing to this server, such as a read-only
     * server.
     */
    void checkServer(Connection connection, ConnectionConfig config, DatabaseCheck check) throws SQLException;

    DatabaseError errorOf(SQLException thrown);

    IdentifierSyntax identifiers();

    default TableName tableName(String text) {
        return TableName.parse(text, identifiers());
    }

    /** Returns the connection's user as it has to be written in a GRANT statement. */
    String grantee(Connection connection) throws SQLException;

    /** Returns whether the table exists and the user can see it. */
    boolean exists(Connection connection, TableName table) throws SQLException;

    /** Runs a {@code CREATE TABLE IF NOT EXISTS} and commits. Several tasks may do so at the same time. */
    void create(Connection connection, TableName table, String definition) throws SQLException;

    /**
     * Returns the reason why the user can't create the table, as the end of a sentence, or empty if the user can create
     * it.
     */
    Optional<String> reasonNotCreatable(Connection connection, TableName table) throws SQLException;

    /**
     * Returns whether the user has a privilege (SELECT, INSERT, UPDATE or DELETE) on the table or on one of its
     * columns.
     */
    boolean isGranted(Connection connection, TableName table, String privilege) throws SQLException;

    /** Returns the types of the table's columns, by the columns' names. */
    Map<String, String> columns(Connection connection, TableName table) throws SQLException;

    /**
     * Returns the columns of each unique key that an upsert can match. A column that is indexed by a prefix has an
     * empty name.
     */
    List<Set<String>> uniqueKeys(Connection connection, TableName table) throws SQLException;

    /**
     * Returns why a crash or a rollback could corrupt the table, as a string that follows the table's name in a
     * message.
     */
    Optional<String> durabilityProblem(Connection connection, TableName table) throws SQLException;

    /**
     * Lists the triggers or rules that may change written rows, in a string that follows the table's name in a message.
     */
    Optional<String> triggerProblem(Connection connection, TableName table, List<String> writes) throws SQLException;

    /** Returns whether the table is divided into partitions that have their own settings and triggers. */
    default boolean isPartitioned(Connection connection, TableName table) throws SQLException {
        return false;
    }
}
