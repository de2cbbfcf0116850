package io.effectivelyonce.source;

import io.effectivelyonce.localstack.MySqlExtension;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("slow")
class MariaDb11SourceIT extends AbstractMySqlSourceIT {
    @RegisterExtension
    static final MySqlExtension server = server(MySqlVersion.MARIADB_11_8);

    MariaDb11SourceIT() {
        super(server);
    }
}
