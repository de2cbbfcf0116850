package io.effectivelyonce.jdbc.mysql;

import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/**
 * The server's thread for a connection. It goes on with its statement after the connection has broken, and keeps its locks.
 *
 * @param client the address and port of the connection, which tells it from one that has its id after a restart or on another server
 */
record ServerThread(long id, String client) {
    /** Empty if the thread couldn't be recognised later. */
    static Optional<ServerThread> of(Connection connection) throws SQLException {
        long id = Long.parseLong(Sql.text(connection, "SELECT CONNECTION_ID()").orElseThrow());
        return client(connection, id).map(client -> new ServerThread(id, client));
    }

    /** Every user sees its own threads, and may end them. */
    private static Optional<String> client(Connection connection, long id) throws SQLException {
        return Sql.text(
                connection, "SELECT host FROM information_schema.processlist WHERE host LIKE '%:%' AND id = " + id);
    }

    /** Ends the thread through another connection, if it still exists. */
    void kill(ConnectionFactory others) {
        try (Connection other = others.open()) {
            if (client(other, id).equals(Optional.of(client))) {
                Sql.run(other, "KILL " + id);
            }
        } catch (SQLException e) {
            // the server's own time limits end it
        }
    }
}
