package io.effectivelyonce.mysql;

import io.effectivelyonce.localstack.mysql.MySqlVersion;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class MySql8DatabaseIT extends AbstractMySqlDatabaseIT {
    MySql8DatabaseIT() {
        super(MySqlVersion.MYSQL_8_4, "jdbc:mariadb:");
    }
}
