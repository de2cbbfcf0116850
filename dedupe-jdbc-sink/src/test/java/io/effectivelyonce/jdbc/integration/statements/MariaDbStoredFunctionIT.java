package io.effectivelyonce.jdbc.integration.statements;

import io.effectivelyonce.localstack.MySqlExtension;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import org.junit.jupiter.api.extension.RegisterExtension;

class MariaDbStoredFunctionIT extends AbstractStoredFunctionIT {
    @RegisterExtension
    static final MySqlExtension DATABASE = new MySqlExtension(MySqlVersion.MARIADB);

    MariaDbStoredFunctionIT() {
        super(DATABASE, MYSQL);
    }
}
