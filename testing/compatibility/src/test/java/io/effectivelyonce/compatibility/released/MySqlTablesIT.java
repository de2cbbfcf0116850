package io.effectivelyonce.compatibility.released;

import io.effectivelyonce.localstack.MySqlExtension;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("slow")
class MySqlTablesIT extends AbstractMySqlTablesIT {
    @RegisterExtension
    static final MySqlExtension mysql = new MySqlExtension(MySqlVersion.MYSQL_8_4);

    MySqlTablesIT() {
        super(mysql, "mysql");
    }
}
