package io.effectivelyonce.cli.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.localstack.MySqlExtension;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The repair of held keys on a sink that writes to MariaDB. */
@Tag("slow")
class MariaDbHeldKeysIT extends AbstractWalletsIT {
    @RegisterExtension
    static final MySqlExtension mariadb = new MySqlExtension(MySqlVersion.MARIADB);

    @Override
    protected void useDatabase(String prefix) {
        set(
                prefix + "url=" + mariadb.url(),
                prefix + "user=" + mariadb.server().user(),
                prefix + "password=" + mariadb.server().password());
    }

    @Override
    protected void sql(String statement) {
        mariadb.run(statement.replace("NAME", name));
    }

    @Override
    List<String> rows(String query) {
        return mariadb.rows(query.replace("NAME", name));
    }

    @Test
    void correctsOneHeadAndDismissesNext() throws Exception {
        createLedger();
        bookAll("ann", 1, BAD, 2, BAD, 3);
        deploy();
        awaitOffset(5);

        run("dead-letters redrive NAME --key ann --execute" + correction("ann", 2, 10))
                .exits(1)
                .prints("2 of 4");
        run("dead-letters dismiss NAME --key ann --execute").exits(0);
        book("ann", 6, 4).get();
        awaitOffset(6);

        assertThat(balances("ann")).containsExactly("1", "11", "13", "16", "20");
        assertThat(heldRows()).isZero();
    }
}
