package io.effectivelyonce.localstack.postgres;

import io.effectivelyonce.localstack.database.Standby;
import java.sql.SQLException;

/** A standby that streams the primary's log. */
final class PostgresStandby extends Standby {
    PostgresStandby(PostgresServer primary, PostgresServer server) {
        super(primary, server);
    }

    @Override
    public void fallBehind() throws SQLException {
        // the commit of a transaction with an id flushes the log, which is sent only then
        String end = ask(primary, "select pg_logical_emit_message(true, 'heartbeat', '')", 1);
        await("select (pg_last_wal_replay_lsn() > '" + end + "')::int");
        ask("alter system set primary_conninfo = ''");
        ask("select pg_reload_conf()");
        await("select (not exists (select from pg_stat_wal_receiver))::int");
    }

    @Override
    public void promote() throws SQLException {
        ask("select pg_promote(false) where pg_is_in_recovery()");
        await("select (not pg_is_in_recovery())::int");
    }
}
