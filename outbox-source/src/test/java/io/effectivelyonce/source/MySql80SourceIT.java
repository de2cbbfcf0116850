package io.effectivelyonce.source;

import io.effectivelyonce.localstack.MySqlExtension;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("slow")
class MySql80SourceIT extends AbstractMySqlSourceIT {
    @RegisterExtension
    static final MySqlExtension server = server(MySqlVersion.MYSQL_8_0);

    MySql80SourceIT() {
        super(server);
    }
}
