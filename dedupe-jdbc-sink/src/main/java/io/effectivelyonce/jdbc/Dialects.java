package io.effectivelyonce.jdbc;

import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.dialect.Dialect;
import io.effectivelyonce.jdbc.mysql.MySqlDialect;
import io.effectivelyonce.jdbc.postgres.PostgresDialect;
import io.effectivelyonce.mysql.MySqlDatabase;

/** The one place that knows the dialects. */
final class Dialects {
    private Dialects() {}

    /** The dialect for the configured URL. */
    static Dialect of(JdbcSinkConfig config) {
        return config.connection().database() instanceof MySqlDatabase
                ? new MySqlDialect(config)
                : new PostgresDialect(config);
    }
}
