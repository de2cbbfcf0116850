package io.effectivelyonce.source;

import io.effectivelyonce.source.config.SourceConfig;
import io.effectivelyonce.source.mysql.MySqlDialect;
import io.effectivelyonce.source.postgres.PostgresDialect;
import io.effectivelyonce.source.table.Dialect;

/** Selects the dialect for a connector. This is the only place that checks which database the connector uses. */
final class Dialects {
    private Dialects() {}

    static Dialect of(SourceConfig config) {
        return switch (config.connection().kind()) {
            case POSTGRES -> new PostgresDialect();
            case MYSQL -> new MySqlDialect();
        };
    }
}
