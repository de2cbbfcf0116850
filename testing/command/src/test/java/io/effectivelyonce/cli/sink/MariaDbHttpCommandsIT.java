package io.effectivelyonce.cli.sink;

import io.effectivelyonce.localstack.MySqlExtension;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The same with the delivery table in MariaDB. */
@Tag("slow")
class MariaDbHttpCommandsIT extends HttpCommandsIT {
    @RegisterExtension
    static final MySqlExtension mariadb = new MySqlExtension(MySqlVersion.MARIADB);

    @Override
    protected void useDatabase(String prefix) {
        set(
                prefix + "url=" + mariadb.url(),
                prefix + "user=" + mariadb.server().user(),
                prefix + "password=" + mariadb.server().password());
    }
}
