package io.effectivelyonce.jdbc.postgres;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.postgres.PoolerDetector;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * Keeps {@code session_replication_role} at {@code replica} between the sink's transactions. PostgreSQL discards all
 * plans whenever that setting changes, so a transaction that set it locally would have to plan every statement again.
 *
 * @param beforeLoop the PL/pgSQL that the commit loop runs and commits before its first event
 * @param afterLoop the PL/pgSQL that the commit loop runs in its last transaction
 */
record ReplicaRoleScope(String beforeLoop, String afterLoop) {
    static final ReplicaRoleScope NOTHING_IN_LOOP = new ReplicaRoleScope("", "");

    /**
     * Behind a pooler, the role lasts for one message. An error would skip the reset, and the pooler's next client
     * would write without triggers and foreign keys. So any error ends the session until the reset is committed.
     */
    private static final ReplicaRoleScope ONE_MESSAGE = new ReplicaRoleScope(
            "PERFORM set_config('exit_on_error', 'on', false), set_config('session_replication_role', 'replica', false);",
            "PERFORM set_config('session_replication_role', NULL, false),"
                    + " set_config('exit_on_error', NULL, false) || set_config('exit_on_error', 'on', true);");

    /** Sets the role for the whole session, unless a pooler shares it. The connection must be in autocommit mode. */
    static ReplicaRoleScope establish(Connection connection) throws SQLException {
        if (PoolerDetector.isPooled(connection)) {
            return ONE_MESSAGE;
        }
        Sql.run(connection, "SET session_replication_role = replica");
        return NOTHING_IN_LOOP;
    }
}
