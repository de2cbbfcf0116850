package io.effectivelyonce.compatibility.released;

import io.effectivelyonce.localstack.MySqlExtension;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import org.junit.jupiter.api.extension.RegisterExtension;

class MariaDbTablesIT extends AbstractMySqlTablesIT {
    @RegisterExtension
    static final MySqlExtension mariadb = new MySqlExtension(MySqlVersion.MARIADB);

    MariaDbTablesIT() {
        super(mariadb, "mariadb");
    }
}
