package io.effectivelyonce.jdbc;

import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.dialect.Dialect;
import io.effectivelyonce.jdbc.mysql.MySqlDialect;
import io.effectivelyonce.jdbc.postgres.PostgresDialect;

/** Chooses the dialect for a configuration. No other class of the sink creates a dialect. */
final class Dialects {
    private Dialects() {}

    /** Returns the dialect for the configured URL. */
    static Dialect of(JdbcSinkConfig config) {
        return switch (config.connection().kind()) {
            case POSTGRES -> new PostgresDialect(config);
            case MYSQL -> new MySqlDialect(config);
        };
    }
}
