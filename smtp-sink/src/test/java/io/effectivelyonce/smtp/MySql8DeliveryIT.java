package io.effectivelyonce.smtp;

import io.effectivelyonce.localstack.MySqlExtension;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class MySql8DeliveryIT extends AbstractDeliveryIT {
    MySql8DeliveryIT() {
        super(new MySqlExtension(MySqlVersion.MYSQL_8_4));
    }
}
