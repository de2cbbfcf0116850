package io.effectivelyonce.source;

import io.effectivelyonce.localstack.MySqlExtension;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("compatibility")
class MariaDbExistingOutboxIT extends AbstractMySqlExistingOutboxIT {
    @RegisterExtension
    static final MySqlExtension server = new MySqlExtension(MySqlVersion.MARIADB);

    MariaDbExistingOutboxIT() {
        super(server);
    }
}
