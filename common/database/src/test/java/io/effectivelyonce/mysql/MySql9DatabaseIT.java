package io.effectivelyonce.mysql;

import io.effectivelyonce.localstack.mysql.MySqlVersion;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class MySql9DatabaseIT extends AbstractMySqlDatabaseIT {
    MySql9DatabaseIT() {
        super(MySqlVersion.MYSQL_9, "jdbc:mariadb:");
    }
}
