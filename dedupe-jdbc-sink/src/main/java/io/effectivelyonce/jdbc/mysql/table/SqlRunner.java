package io.effectivelyonce.jdbc.mysql.table;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.jdbc.mysql.statement.RunningStatements;
import io.effectivelyonce.jdbc.mysql.value.Collations;
import io.effectivelyonce.jdbc.mysql.value.PacketLimit;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.function.ToLongFunction;

/** Runs statements within the limits of time and size. */
final class SqlRunner {
    private final Connection connection;

    private final RunningStatements running;
    private PacketLimit packets;

    SqlRunner(Connection connection, RunningStatements running) {
        this.running = running;
        this.connection = connection;
    }

    /** Divides rows, in their order, into those of one statement each. */
    <T> List<List<T>> split(List<T> rows, int mostRows, ToLongFunction<T> size) throws SQLException {
        return packets().split(rows, mostRows, size);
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

    /** Returns the number of rows that were found. */
    int update(BoundSql sql) throws SQLException {
        return running.run(connection, sql.withValues(), Statement::executeUpdate);
    }

    /** Returns the number of rows that were read. */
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
}
