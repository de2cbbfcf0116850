package io.effectivelyonce.localstack.mysql;

import io.effectivelyonce.localstack.database.Standby;
import java.sql.SQLException;

/** A replica that applies the primary's binary log from its beginning. */
final class MySqlStandby extends Standby {
    private final boolean mariaDb;

    MySqlStandby(MySqlServer primary, MySqlServer server) {
        super(primary, server);
        this.mariaDb = primary.version().isMariaDb();
    }

    void follow() throws SQLException {
        String change = mariaDb
                ? "CHANGE MASTER TO MASTER_HOST = '%s', MASTER_PORT = %d, MASTER_USER = '%s', MASTER_PASSWORD = '%s'"
                : "CHANGE REPLICATION SOURCE TO SOURCE_HOST = '%s', SOURCE_PORT = %d, SOURCE_USER = '%s',"
                        + " SOURCE_PASSWORD = '%s', GET_SOURCE_PUBLIC_KEY = 1";
        ask("SET GLOBAL read_only = ON");
        ask(change.formatted(primary.host(), primary.port(), primary.user(), primary.password()));
        ask("START REPLICA");
    }

    @Override
    public void fallBehind() throws SQLException {
        String status = mariaDb ? "SHOW MASTER STATUS" : "SHOW BINARY LOG STATUS";
        await("SELECT %s_POS_WAIT('%s', %s, 1) >= 0"
                .formatted(mariaDb ? "MASTER" : "SOURCE", ask(primary, status, 1), ask(primary, status, 2)));
        ask("STOP REPLICA");
    }

    @Override
    public void promote() throws SQLException {
        ask("STOP REPLICA");
        ask("RESET REPLICA ALL");
        ask("SET GLOBAL read_only = OFF");
    }
}
