package io.effectivelyonce.smtp;

import io.effectivelyonce.localstack.MySqlExtension;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import org.junit.jupiter.api.Tag;

@Tag("compatibility")
class MariaDbDeliveryIT extends AbstractDeliveryIT {
    MariaDbDeliveryIT() {
        super(new MySqlExtension(MySqlVersion.MARIADB));
    }
}
