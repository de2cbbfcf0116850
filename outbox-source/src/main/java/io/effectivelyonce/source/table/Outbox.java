package io.effectivelyonce.source.table;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.kafka.connect.data.Schema;

/** The operations on an outbox as it is defined now. They run in the caller's transaction, and none makes an insert wait. */
public interface Outbox {
    /** Where events come from, in the words of Debezium's connector for this database. */
    record Origin(String connector, String database, Optional<String> schema) {}

    /** The unpublished rows, and the age of the oldest if a column tells it. */
    record Backlog(long rows, OptionalLong oldestMs) {
        public static Backlog read(ResultSet row) throws SQLException {
            return new Backlog(row.getLong(1), Row.readAge(row, 2));
        }
    }

    OutboxTable<?> table();

    Origin origin();

    StateTables state();

    /**
     * The first unpublished rows, ending with the first for which the batch has no bytes left. It keeps no cursor, because a row that is
     * committed late would be behind it, and takes no row locks.
     */
    List<Row> read(Connection connection, Schema rowSchema, int limit) throws SQLException;

    /**
     * Marks or deletes rows by their primary keys, and returns how many were still unmarked. A range would include rows that were
     * committed late and never read. It fails without the grant, also for no keys.
     */
    int mark(Connection connection, List<List<String>> keys) throws SQLException;

    /** Deletes rows whose retention is over, and returns their number. It fails without the grant, also for a limit of 0. */
    int deleteExpired(Connection connection, int limit) throws SQLException;

    Backlog backlog(Connection connection) throws SQLException;

    /** Why the role might not see all rows; empty if it does. */
    default Optional<String> visibilityProblem(Connection connection) throws SQLException {
        return Optional.empty();
    }

    /** What would make the order certain and the polls fast, with the SQL. The source works without any of it. */
    List<String> advice(Connection connection) throws SQLException;
}
