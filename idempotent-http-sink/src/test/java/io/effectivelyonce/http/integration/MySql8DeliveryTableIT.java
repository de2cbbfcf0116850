package io.effectivelyonce.http.integration;

import io.effectivelyonce.localstack.mysql.MySqlVersion;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class MySql8DeliveryTableIT extends AbstractMySqlDeliveryTableIT {
    MySql8DeliveryTableIT() {
        super(MySqlVersion.MYSQL_8_4, "jdbc:mariadb:");
    }
}
