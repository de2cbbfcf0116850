package io.effectivelyonce.source;

import io.effectivelyonce.localstack.MySqlExtension;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("slow")
class MySql9SourceIT extends AbstractMySqlSourceIT {
    @RegisterExtension
    static final MySqlExtension server = server(MySqlVersion.MYSQL_9);

    MySql9SourceIT() {
        super(server);
    }
}
