package io.effectivelyonce.jdbc.guarantees;

import io.effectivelyonce.localstack.MySqlExtension;
import io.effectivelyonce.localstack.MySqlVersion;
import org.junit.jupiter.api.extension.RegisterExtension;

class MariaDbGuaranteesIT extends AbstractMySqlGuaranteesIT {
    @RegisterExtension
    static final MySqlExtension DATABASE = new MySqlExtension(MySqlVersion.MARIADB);

    @Override
    ServerUnderTest server() {
        return new ServerUnderTest(DATABASE, "mariadb");
    }
}
