package io.effectivelyonce.http.integration;

import io.effectivelyonce.localstack.mysql.MySqlVersion;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class MariaDb11DeliveryTableIT extends AbstractMySqlDeliveryTableIT {
    MariaDb11DeliveryTableIT() {
        super(MySqlVersion.MARIADB_11_8, "jdbc:mariadb:");
    }
}
