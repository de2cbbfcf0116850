package io.effectivelyonce.source;

import io.effectivelyonce.localstack.MySqlExtension;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("compatibility")
class MariaDbSourceIT extends AbstractMySqlSourceIT {
    @RegisterExtension
    static final MySqlExtension server = server(MySqlVersion.MARIADB);

    MariaDbSourceIT() {
        super(server);
    }
}
