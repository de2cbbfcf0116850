package io.effectivelyonce.jdbc.guarantees.mysql;

import io.effectivelyonce.jdbc.guarantees.support.ServerUnderTest;
import io.effectivelyonce.localstack.MySqlExtension;
import io.effectivelyonce.localstack.Sampled;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests handlers on MySQL with Oracle's driver for every change, because the whole suite does that only at night. */
@Sampled
class MySqlHandlersIT extends AbstractMySqlHandlersIT {
    @RegisterExtension
    static final MySqlExtension DATABASE = new MySqlExtension(MySqlVersion.MYSQL_8_4);

    MySqlHandlersIT() {
        super(new ServerUnderTest(DATABASE, "mysql"));
    }
}
