package io.effectivelyonce.mysql;

import io.effectivelyonce.localstack.mysql.MySqlVersion;
import org.junit.jupiter.api.Tag;

@Tag("compatibility")
class MariaDbDatabaseIT extends AbstractMySqlDatabaseIT {
    MariaDbDatabaseIT() {
        super(MySqlVersion.MARIADB, "jdbc:mariadb:");
    }
}
