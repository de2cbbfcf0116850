package io.effectivelyonce.mysql;

import io.effectivelyonce.localstack.mysql.MySqlVersion;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class OracleDriverDatabaseIT extends AbstractMySqlDatabaseIT {
    OracleDriverDatabaseIT() {
        super(MySqlVersion.MYSQL_8_4, "jdbc:mysql:");
    }
}
