package io.effectivelyonce.jdbc.guarantees;

import io.effectivelyonce.jdbc.guarantees.support.ServerUnderTest;
import io.effectivelyonce.localstack.MySqlExtension;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("slow")
class MariaDb11GuaranteesIT extends AbstractMySqlGuaranteesIT {
    @RegisterExtension
    static final MySqlExtension DATABASE = new MySqlExtension(MySqlVersion.MARIADB_11_8);

    @Override
    ServerUnderTest server() {
        return new ServerUnderTest(DATABASE, "mariadb");
    }
}
