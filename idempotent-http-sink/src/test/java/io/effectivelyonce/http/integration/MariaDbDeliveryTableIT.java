package io.effectivelyonce.http.integration;

import io.effectivelyonce.localstack.MySqlVersion;

class MariaDbDeliveryTableIT extends AbstractMySqlDeliveryTableIT {
    MariaDbDeliveryTableIT() {
        super(MySqlVersion.MARIADB, "jdbc:mariadb:");
    }
}
