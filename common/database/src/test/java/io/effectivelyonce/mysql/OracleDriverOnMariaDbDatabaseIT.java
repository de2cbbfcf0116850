package io.effectivelyonce.mysql;

import io.effectivelyonce.localstack.mysql.MySqlVersion;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class OracleDriverOnMariaDbDatabaseIT extends AbstractMySqlDatabaseIT {
    OracleDriverOnMariaDbDatabaseIT() {
        super(MySqlVersion.MARIADB, "jdbc:mysql:");
    }
}
