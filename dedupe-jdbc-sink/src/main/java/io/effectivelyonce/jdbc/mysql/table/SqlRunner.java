package io.effectivelyonce.jdbc.mysql.table;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.jdbc.mysql.statement.CancellableStatements;
import io.effectivelyonce.jdbc.mysql.value.Collations;
import io.effectivelyonce.jdbc.mysql.value.PacketLimit;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * Runs MySQL statements with a timeout, and splits lists of rows so that each statement fits into
 * {@code max_allowed_packet}.
 */
final class SqlRunner {
    private static final String WRITE_COUNTERS =
            "SHOW SESSION STATUS WHERE Variable_name IN ('Com_insert', 'Com_insert_select',"
                    + " 'Com_replace', 'Com_replace_select', 'Com_update', 'Com_update_multi', 'Com_delete', 'Com_delete_multi')";

    private final Connection connection;

    private final CancellableStatements running;
    private PacketLimit packets;

    private long ownWrites;

    SqlRunner(Connection connection, CancellableStatements running) {
        this.running = running;
        this.connection = connection;
    }

    /** Splits rows into consecutive groups, each of which fits into one statement. */
    <T> List<List<T>> split(List<T> rows, int maxRows, ToLongFunction<T> size) throws SQLException {
        return packets().split(rows, maxRows, size);
    }

    Collations collations() throws SQLException {
        return new Collations(connection, packets());
    }

    private PacketLimit packets() throws SQLException {
        if (packets == null) {
            packets = PacketLimit.read(connection);
        }
        return packets;
    }

    /** Runs a statement and returns the number of rows that it matched, whether or not their values changed. */
    int update(BoundSql sql) throws SQLException {
        ownWrites++;
        return running.run(connection, sql.withValues(), Statement::executeUpdate);
    }

    /** Runs a query, passes each row to the reader, and returns the number of rows. */
    int query(BoundSql sql, Sql.RowUser reader) throws SQLException {
        return running.run(connection, sql.withValues(), (statement, text) -> {
            int count = 0;
            try (ResultSet rows = statement.executeQuery(text)) {
                while (rows.next()) {
                    reader.use(rows);
                    count++;
                }
            }
            return count;
        });
    }

    /**
     * Counts the session's writing statements that this runner has not sent, which include those of triggers. Unlike
     * the catalog, the counters show this to a user without the privilege TRIGGER.
     */
    long countOtherWrites() throws SQLException {
        List<Long> counters = Sql.query(connection, WRITE_COUNTERS, counter -> counter.getLong(2));
        return counters.stream().mapToLong(Long::longValue).sum() - ownWrites;
    }
}
