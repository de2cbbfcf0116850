package io.effectivelyonce.http.integration;

import io.effectivelyonce.localstack.mysql.MySqlVersion;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class OracleDriverDeliveryTableIT extends AbstractMySqlDeliveryTableIT {
    OracleDriverDeliveryTableIT() {
        super(MySqlVersion.MYSQL_8_4, "jdbc:mysql:");
    }
}
