package io.effectivelyonce.http.integration;

import io.effectivelyonce.localstack.mysql.MySqlVersion;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class MySql80DeliveryTableIT extends AbstractMySqlDeliveryTableIT {
    MySql80DeliveryTableIT() {
        super(MySqlVersion.MYSQL_8_0, "jdbc:mariadb:");
    }
}
