package io.effectivelyonce.jdbc.table;

import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.sharing.BatchRestriction;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Reads the definitions of tables, and the role's privileges on them, from the database's catalog. */
public interface TableCatalog {

    /** Returns the current definition of the table, or empty if the table doesn't exist. */
    Optional<TableDefinition> read(TableName table) throws SQLException;

    /**
     * Returns the definition with these columns as a further unique key, if it describes a view whose underlying table
     * has that key.
     */
    default TableDefinition withKey(TableDefinition definition, Set<String> key) throws SQLException {
        return definition;
    }

    /** Returns a digest of each table's definition, which changes when the table is altered. */
    Map<TableName, String> digests(Set<TableName> tables) throws SQLException;

    /** Returns a digest of the part of each table's definition on which the write of a single row depends. */
    default Map<TableName, String> definitionDigests(Set<TableName> tables) throws SQLException {
        return digests(tables);
    }

    /** Returns an error if a cascade or a trigger acts again on tables that are configured as replicas. */
    default Optional<String> replicaProblem(TableConfig config, Set<TableName> written) throws SQLException {
        return Optional.empty();
    }

    /** Returns the quoted name of the session's role if the table's row security applies to it. */
    default Optional<String> roleUnderRowSecurity(TableDefinition table) throws SQLException {
        return Optional.empty();
    }

    /** Returns whether the connection's database has this schema. A database of MySQL has none. */
    default boolean hasSchema(String name) throws SQLException {
        return false;
    }

    /** Returns false if the role certainly can't add columns to the table. */
    boolean mayAlter(TableName table) throws SQLException;

    /** Returns whether the role may look into the schema that the table's name contains. */
    default boolean mayUseSchema(TableName table) throws SQLException {
        return true;
    }

    /** Returns the GRANT statements that the role lacks for these privileges: SELECT, INSERT, UPDATE or DELETE. */
    List<String> missingGrants(TableName table, List<String> privileges) throws SQLException;

    /** Returns the GRANT statements that the role lacks for the sequences in the defaults of these columns. */
    default List<String> missingSequenceGrants(TableName table, Predicate<String> columns) throws SQLException {
        return List.of();
    }

    /**
     * Returns the features of the table, such as triggers, that could make a batch end differently than one transaction
     * per event. Must be called between transactions; the caller rolls back.
     */
    List<BatchRestriction> batchRestriction(TableName table, TableConfig config, WrittenColumns columns)
            throws SQLException;

    /**
     * Makes the queries in the rest of the transaction reuse the plans that they had for other tables, because planning
     * takes far longer than running them. The transaction must only read the catalog.
     */
    default void reusePlans() throws SQLException {}
}
