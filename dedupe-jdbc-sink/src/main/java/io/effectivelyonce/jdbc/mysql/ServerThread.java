package io.effectivelyonce.jdbc.mysql;

import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/**
 * The server thread that serves a connection. After the connection has broken, the thread continues its statement and
 * keeps its locks.
 *
 * @param client the connection's address and port, which distinguish the thread from one that has the same ID after a
 *     restart or on another server
 */
record ServerThread(long id, String client) {
    /**
     * Returns the connection's thread, or nothing if the server shows no client port by which to recognise the thread
     * later.
     */
    static Optional<ServerThread> of(Connection connection) throws SQLException {
        long id = Long.parseLong(Sql.text(connection, "SELECT CONNECTION_ID()").orElseThrow());
        return client(connection, id).map(client -> new ServerThread(id, client));
    }

    /** Reading the process list needs no privilege, because every user may see and kill that user's threads. */
    private static Optional<String> client(Connection connection, long id) throws SQLException {
        return Sql.text(
                connection, "SELECT host FROM information_schema.processlist WHERE host LIKE '%:%' AND id = " + id);
    }

    /** Kills the thread through another connection, if the thread still exists. */
    void kill(ConnectionFactory others) {
        try (Connection other = others.open()) {
            if (client(other, id).equals(Optional.of(client))) {
                Sql.run(other, "KILL " + id);
            }
        } catch (SQLException e) {
            // The thread can't be killed now, but the server's own time limits will end it.
        }
    }
}
