package io.effectivelyonce.source;

import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.localstack.Sampled;
import org.junit.jupiter.api.extension.RegisterExtension;

@Sampled
class PostgresRouterIT extends AbstractRouterIT {
    @RegisterExtension
    static final PostgresExtension server = new PostgresExtension();

    PostgresRouterIT() {
        super(server, "bytea");
    }
}
