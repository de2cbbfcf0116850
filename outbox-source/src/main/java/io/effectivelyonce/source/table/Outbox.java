package io.effectivelyonce.source.table;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.connect.data.Schema;

/**
 * The operations on an outbox as it is currently defined. They run in the caller's transaction, and none blocks an
 * insert.
 */
public interface Outbox {
    /** Where events come from, in the words of Debezium's connector for this database. */
    record Origin(String connector, String database, Optional<String> schema) {}

    OutboxTable<?> table();

    Origin origin();

    StateTables state();

    RowUpdater updater();

    TableAdvice advice();

    /**
     * The first waiting rows, ending with the first for which the batch has no bytes left. It keeps no cursor, because
     * a row that is committed late would be behind it, and takes no row locks.
     */
    List<Row> read(Connection connection, Schema rowSchema, int limit) throws SQLException;

    /** The columns of which {@link #read} makes a row's digest. */
    List<String> digestColumns();

    /** The condition for the rows that are proven to be published and whose retention is over. */
    String expired(Connection connection) throws SQLException;

    /** Deletes such rows, and returns their number. It fails without the grant, also for a limit of 0. */
    int deleteExpired(Connection connection, int limit) throws SQLException;

    /** Why the role might not see all rows; empty if it does. */
    default Optional<String> visibilityProblem(Connection connection) throws SQLException {
        return Optional.empty();
    }
}
