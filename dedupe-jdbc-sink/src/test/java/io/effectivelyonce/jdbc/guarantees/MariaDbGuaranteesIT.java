package io.effectivelyonce.jdbc.guarantees;

import io.effectivelyonce.localstack.MySqlExtension;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("compatibility")
class MariaDbGuaranteesIT extends AbstractMySqlGuaranteesIT {
    @RegisterExtension
    static final MySqlExtension DATABASE = new MySqlExtension(MySqlVersion.MARIADB);

    @Override
    ServerUnderTest server() {
        return new ServerUnderTest(DATABASE, "mariadb");
    }

    /** With this server, Oracle's driver drops the microseconds of its own types for times. */
    @Nested
    @Tag("slow")
    class ValuesWithOracleDriver extends AbstractMySqlValuesIT {
        ValuesWithOracleDriver() {
            super(new ServerUnderTest(DATABASE, "mysql"));
        }
    }

    @Nested
    class CrashPoints extends AbstractCrashPointsIT {
        CrashPoints() {
            super(server());
        }
    }
}
