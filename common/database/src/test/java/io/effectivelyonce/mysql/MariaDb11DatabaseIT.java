package io.effectivelyonce.mysql;

import io.effectivelyonce.localstack.mysql.MySqlVersion;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class MariaDb11DatabaseIT extends AbstractMySqlDatabaseIT {
    MariaDb11DatabaseIT() {
        super(MySqlVersion.MARIADB_11_8, "jdbc:mariadb:");
    }
}
