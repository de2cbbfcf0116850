package io.effectivelyonce.http.integration;

import io.effectivelyonce.localstack.Sampled;
import io.effectivelyonce.localstack.mysql.MySqlVersion;

@Sampled(repeatsPostgres = true)
class MariaDbDeliveryTableIT extends AbstractMySqlDeliveryTableIT {
    MariaDbDeliveryTableIT() {
        super(MySqlVersion.MARIADB, "jdbc:mariadb:");
    }
}
