package io.effectivelyonce.jdbc.guarantees.connections;

import io.effectivelyonce.core.Scheduler;
import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.RefreshableConnectionConfig;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.dialect.Dialect;
import io.effectivelyonce.jdbc.dialect.JdbcSessionSource;
import io.effectivelyonce.jdbc.dialect.LostTablesCheck;
import io.effectivelyonce.jdbc.dialect.WriteSession;
import io.effectivelyonce.jdbc.guarantees.support.ServerUnderTest;
import io.effectivelyonce.jdbc.mysql.MySqlDialect;
import io.effectivelyonce.jdbc.postgres.PostgresDialect;
import io.effectivelyonce.jdbc.simulation.SessionContract;
import io.effectivelyonce.sink.EarlierRecords;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** A real server behaves as the simulation's database does. */
public abstract class AbstractSessionIT extends SessionContract {
    private final ServerUnderTest server;

    protected AbstractSessionIT(ServerUnderTest server) {
        this.server = server;
    }

    @BeforeEach
    void createTable() {
        server.db().run(TABLE);
    }

    @AfterEach
    void close() {
        closeSessions();
    }

    @Override
    protected Map<String, String> connection() {
        Map<String, String> options = new HashMap<>(server.rows().config());
        options.keySet().removeIf(key -> !key.startsWith("connection."));
        return options;
    }

    @Override
    protected WriteSession open(JdbcSinkConfig config) throws DatabaseException {
        Function<JdbcSinkConfig, Dialect> dialect = server.pick(PostgresDialect::new, MySqlDialect::new);
        return new JdbcSessionSource(
                        dialect.apply(config),
                        new RefreshableConnectionConfig(config.connection()),
                        new LostTablesCheck(config, dialect.apply(config), EarlierRecords.NONE))
                .open(false);
    }

    @Override
    protected int n(int id) {
        return Integer.parseInt(server.db()
                .rows("SELECT coalesce(max(n), 0) FROM orders WHERE id = " + id)
                .get(0));
    }

    @Override
    protected Scheduler scheduler() {
        return Scheduler.system();
    }

    @Override
    protected void awaitBlocked() {
        server.db().awaitBlockedBackend();
    }
}
