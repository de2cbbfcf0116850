package io.effectivelyonce.jdbc.table;

import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.sharing.SharedState;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What a server tells about its tables. */
public interface TableCatalog {

    /** The current definition of the table; empty if it doesn't exist. */
    Optional<TableDefinition> read(TableName table) throws SQLException;

    /** Adds the key to the unique keys of a view if it is one. */
    default TableDefinition withKey(TableDefinition definition, Set<String> key) throws SQLException {
        return definition;
    }

    /** For each table, a text that changes when it is altered. */
    Map<TableName, String> digests(Set<TableName> tables) throws SQLException;

    /** False if it is known that the role can't add columns. */
    boolean mayAlter(TableName table) throws SQLException;

    /** Whether the role has SELECT, INSERT, UPDATE or DELETE. */
    boolean isGranted(String privilege, TableName table) throws SQLException;

    /**
     * What the events of a batch would notice, if these statements stand for their writes to the table. Must be called between transactions;
     * the caller rolls back.
     */
    List<SharedState> sharedState(TableName table, TableConfig config) throws SQLException;

    /** The statement after which a column tells all texts apart; empty if it does. */
    Optional<String> makingExact(TableDefinition table, String column) throws SQLException;
}
