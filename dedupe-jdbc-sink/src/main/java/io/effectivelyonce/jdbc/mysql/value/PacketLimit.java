package io.effectivelyonce.jdbc.mysql.value;

import io.effectivelyonce.mysql.MySqlSessions;
import io.effectivelyonce.sink.RecordException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * Keeps statements within the server's {@code max_allowed_packet}. The server closes the connection after a longer
 * statement, which would look like an endless outage.
 *
 * @param bytes the value of {@code max_allowed_packet}
 */
public record PacketLimit(long bytes) {
    /** Statements of more than this many bytes aren't faster, and the driver holds each statement in memory. */
    private static final long PREFERRED = 1 << 20;

    /** This many bytes are reserved for the SQL around the values. */
    private static final long TEXT = 1 << 16;

    public static PacketLimit read(Connection connection) throws SQLException {
        return new PacketLimit(MySqlSessions.maxPacketBytes(connection));
    }

    /**
     * Divides rows, in their order, into parts that each fit into one statement and have at most {@code maxRows} rows.
     *
     * @throws RecordException if a single row doesn't fit into a statement
     */
    public <T> List<List<T>> split(List<T> rows, int maxRows, ToLongFunction<T> size) {
        List<List<T>> parts = new ArrayList<>();
        long used = 0;
        for (T row : rows) {
            long needed = size.applyAsLong(row);
            check(needed);
            if (parts.isEmpty()
                    || parts.get(parts.size() - 1).size() == maxRows
                    || used + needed > Math.min(room(), PREFERRED)) {
                parts.add(new ArrayList<>());
                used = 0;
            }
            parts.get(parts.size() - 1).add(row);
            used += needed;
        }
        return parts;
    }

    /** Rejects a record that needs more bytes than a statement has room for. */
    public void check(long needed) {
        if (needed > room()) {
            throw new RecordException("the record takes up to " + needed
                    + " bytes in a statement, and the server's max_allowed_packet leaves " + room()
                    + "; raise it and restart the task, or send smaller records");
        }
    }

    private long room() {
        return bytes - Math.min(TEXT, bytes / 2);
    }
}
