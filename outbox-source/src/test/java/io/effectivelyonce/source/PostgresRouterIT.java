package io.effectivelyonce.source;

import io.effectivelyonce.localstack.PostgresExtension;
import org.junit.jupiter.api.extension.RegisterExtension;

class PostgresRouterIT extends AbstractRouterIT {
    @RegisterExtension
    static final PostgresExtension server = new PostgresExtension();

    PostgresRouterIT() {
        super(server, "bytea");
    }
}
