package io.effectivelyonce.database;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A kind of database. The JDBC URL chooses it, so that shared code need not ask which one it has. */
public interface Database {
    /** The kind that a URL names. A URL that validation refuses gets the first kind, so that the other options can still be read. */
    static Database of(String url) {
        return Databases.named(url).orElse(Databases.FIRST);
    }

    DatabaseKind kind();

    /** The beginnings of its URLs. */
    List<String> urlPrefixes();

    /**
     * The properties that a URL sets.
     *
     * @throws IllegalArgumentException with the end of a sentence about the URL, if it can't be read
     */
    Map<String, String> propertiesIn(String url);

    /**
     * Why a property of the driver is refused; empty if it is accepted.
     *
     * @param all the names of all properties, in the URL and beside it
     */
    Optional<String> refusal(String url, String property, String value, Set<String> all);

    /** The name of the database that the user gets with a URL; empty if the URL can't be read. */
    Optional<String> databaseName(String url, String user);

    Connection connect(ConnectionConfig config) throws SQLException;

    /** Makes a new connection work through a pooler, if it goes through one. */
    default void adaptToPooler(Connection connection, ConnectionConfig config) throws SQLException {}

    /** Limits the waits of the current transaction to the few seconds that validation has. */
    void limitForValidation(Connection connection) throws SQLException;

    /** Adds to a validation what keeps every connector from writing to this server. */
    void checkServer(Connection connection, ConnectionConfig config, DatabaseCheck check) throws SQLException;

    DatabaseError errorOf(SQLException thrown);

    IdentifierSyntax identifiers();

    default TableName tableName(String text) {
        return TableName.parse(text, identifiers());
    }

    /** The user of the connection, as GRANT names it. */
    String grantee(Connection connection) throws SQLException;

    /** Whether the table exists, as far as the user can see it. */
    boolean exists(Connection connection, TableName table) throws SQLException;

    /** Runs a {@code CREATE TABLE IF NOT EXISTS} and commits. Several tasks may do so at the same time. */
    void create(Connection connection, TableName table, String definition) throws SQLException;

    /** Why the user can't create the table, as the end of a sentence; empty if it can. */
    Optional<String> reasonNotCreatable(Connection connection, TableName table) throws SQLException;

    /** Whether the user has SELECT, INSERT, UPDATE or DELETE on the table or on one of its columns. */
    boolean isGranted(Connection connection, TableName table, String privilege) throws SQLException;

    /** The types of the table's columns, by name. */
    Map<String, String> columns(Connection connection, TableName table) throws SQLException;

    /** The columns of each unique key that an upsert can match. A part of a column has an empty name. */
    List<Set<String>> uniqueKeys(Connection connection, TableName table) throws SQLException;

    /** Why the table may not keep exactly what was committed, as a predicate that follows its name. */
    Optional<String> durabilityProblem(Connection connection, TableName table) throws SQLException;

    /** The same for triggers and rules, which may change what INSERT or UPDATE writes. */
    Optional<String> triggerProblem(Connection connection, TableName table, List<String> writes) throws SQLException;

    /** Whether the table is divided into partitions that have settings and triggers of their own. */
    default boolean isPartitioned(Connection connection, TableName table) throws SQLException {
        return false;
    }
}
