package io.effectivelyonce.mysql;

import io.effectivelyonce.localstack.mysql.MySqlVersion;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class MySql80DatabaseIT extends AbstractMySqlDatabaseIT {
    MySql80DatabaseIT() {
        super(MySqlVersion.MYSQL_8_0, "jdbc:mariadb:");
    }
}
