package io.effectivelyonce.source.table;

import io.effectivelyonce.database.TableName;
import io.effectivelyonce.source.config.OptionException;
import io.effectivelyonce.source.config.SourceConfig;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The operations for one kind of database that can contain an outbox. */
public interface Dialect {
    /** The limit on the time of a statement with which {@link #begin} starts. */
    Duration STATEMENT = Duration.ofSeconds(60);

    /** Begins a transaction at READ COMMITTED, with limits on its waits. */
    void begin(Connection connection) throws SQLException;

    /** Limits the time of the statements that follow in this transaction. */
    void limitStatements(Connection connection, Duration limit) throws SQLException;

    /**
     * Fails if the server accepts no writes. After a switchover the old primary may keep its sessions, and would never
     * have a new row.
     */
    void requirePrimary(Connection connection) throws SQLException;

    /** Reads the catalog, and throws {@link OptionException} if the table doesn't fit the configuration. */
    Outbox describe(Connection connection, SourceConfig config) throws SQLException;

    /**
     * Reads, with one query, a value that changes with the table's columns and its primary key. {@link #describe} takes
     * too many queries to run for each batch.
     */
    List<String> definitionDigest(Connection connection, TableName table) throws SQLException;

    /** The schema of the table in SQL, if the user needs USAGE on it and lacks that. */
    default Optional<String> closedSchema(Connection connection, TableName table) throws SQLException {
        return Optional.empty();
    }

    /** Remedies that only the source knows, by the code of the error. */
    Map<String, String> hints();
}
