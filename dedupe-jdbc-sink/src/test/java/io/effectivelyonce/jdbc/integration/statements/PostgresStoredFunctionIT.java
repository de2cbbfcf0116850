package io.effectivelyonce.jdbc.integration.statements;

import io.effectivelyonce.localstack.PostgresExtension;
import org.junit.jupiter.api.extension.RegisterExtension;

class PostgresStoredFunctionIT extends AbstractStoredFunctionIT {
    @RegisterExtension
    static final PostgresExtension DATABASE = new PostgresExtension();

    PostgresStoredFunctionIT() {
        super(DATABASE, POSTGRES);
    }
}
