package io.effectivelyonce.source;

import io.effectivelyonce.localstack.MySqlExtension;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("slow")
class MySql84RouterIT extends AbstractRouterIT {
    @RegisterExtension
    static final MySqlExtension server = new MySqlExtension(MySqlVersion.MYSQL_8_4);

    MySql84RouterIT() {
        super(server, "blob");
    }
}
