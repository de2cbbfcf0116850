package io.effectivelyonce.jdbc.guarantees;

import io.effectivelyonce.jdbc.comparison.Case;
import io.effectivelyonce.jdbc.comparison.Comparison;
import io.effectivelyonce.jdbc.guarantees.crashes.AbstractCrashPointsIT;
import io.effectivelyonce.jdbc.guarantees.mysql.AbstractMySqlValuesIT;
import io.effectivelyonce.jdbc.guarantees.support.ServerUnderTest;
import io.effectivelyonce.localstack.MySqlExtension;
import io.effectivelyonce.localstack.Sampled;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import java.util.List;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("system")
@Sampled(repeatsPostgres = true)
class MariaDbGuaranteesIT extends AbstractMySqlGuaranteesIT {
    @RegisterExtension
    static final MySqlExtension DATABASE = new MySqlExtension(MySqlVersion.MARIADB);

    @Override
    ServerUnderTest server() {
        return new ServerUnderTest(DATABASE, "mariadb");
    }

    @Test
    void aSystemVersionedTableKeepsAVersionForEachEvent() {
        new Comparison(DATABASE)
                .check(new Case(List.of(
                        "given: alter table stock add began bigint unsigned as row start, add ended bigint unsigned as row end,"
                                + " add period for system_time (began, ended), add system versioning",
                        "all: update stock set n = :n where k = :k",
                        "read: select k, n from stock for system_time all order by k, n",
                        "log: table stock is system-versioned")));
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
