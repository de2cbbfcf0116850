package io.effectivelyonce.http.integration;

import io.effectivelyonce.localstack.mysql.MySqlVersion;
import org.junit.jupiter.api.Tag;

@Tag("compatibility")
class MariaDbDeliveryTableIT extends AbstractMySqlDeliveryTableIT {
    MariaDbDeliveryTableIT() {
        super(MySqlVersion.MARIADB, "jdbc:mariadb:");
    }
}
