package io.effectivelyonce.mysql;

import io.effectivelyonce.localstack.MySqlVersion;

class MariaDbDatabaseIT extends AbstractMySqlDatabaseIT {
    MariaDbDatabaseIT() {
        super(MySqlVersion.MARIADB, "jdbc:mariadb:");
    }
}
