package io.effectivelyonce.http.integration;

import io.effectivelyonce.localstack.mysql.MySqlVersion;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class MySql9DeliveryTableIT extends AbstractMySqlDeliveryTableIT {
    MySql9DeliveryTableIT() {
        super(MySqlVersion.MYSQL_9, "jdbc:mariadb:");
    }
}
