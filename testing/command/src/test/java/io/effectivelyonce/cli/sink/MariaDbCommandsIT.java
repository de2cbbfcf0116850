package io.effectivelyonce.cli.sink;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.cli.AbstractCommandIT;
import io.effectivelyonce.localstack.MySqlExtension;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import io.effectivelyonce.localstack.proxy.TcpProxy;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands on a JDBC sink that writes to MariaDB. */
@Tag("slow")
class MariaDbCommandsIT extends AbstractCommandIT {
    @RegisterExtension
    static final MySqlExtension mariadb = new MySqlExtension(MySqlVersion.MARIADB);

    @Override
    protected void useDatabase(String prefix) {
        set(
                prefix + "url=" + mariadb.url().replace("jdbc:mariadb:", "mysql:"),
                prefix + "user=" + mariadb.server().user(),
                prefix + "password=" + mariadb.server().password());
    }

    @Override
    protected List<String> amounts() {
        return mariadb.rows("select amount from payments order by 1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "statements=pay;statements.pay.sql=insert into payments values (:amount)",
                "table.name.format=payments;insert.mode=insert"
            })
    void previewsTracesAndSettlesRecords(String mode) throws Exception {
        mariadb.run("create table payments (amount int, constraint small check (amount < 100))");
        useDatabase("connection.");
        useQueue();
        set("connector.class=DedupeJdbcSink", "event.id.from=topic,partition,offset");
        set("dedupe.consumer=NAME");
        set(mode.split(";"));
        run("preview " + configFile() + " --value-file " + stack.file("{\"amount\":42}"))
                .exits(0)
                .prints("payments", "42");
        pay(1, 7001, 7002);
        deploy();
        awaitStatus("idle");
        assertThat(trace("--key k1 --key k7001")).containsExactly("applied", "rejected");
        run("dead-letters redrive NAME --key k7001 --execute").exits(1).prints("rejected");

        mariadb.run("alter table payments drop constraint small");
        run("dead-letters redrive NAME --key k7001 --execute").exits(0).prints("applied");
        run("dead-letters dismiss NAME --key k7002 --execute").exits(0);
        run("replay NAME --from beginning --execute").exits(0).prints("verdict: safe");
        awaitStatus("idle");

        assertThat(amounts()).containsExactly("1", "7001");
        assertThat(trace("--key k7001 --key k7002")).containsExactly("applied", "dismissed");
    }

    @Test
    void redrivesPastVersionGuardOnlyWithFlag() throws Exception {
        mariadb.run("create table payments (id int primary key, amount int, version int)");
        useDatabase("connection.");
        useQueue();
        String amount = "if(values(version) > version, values(amount), amount)";
        set("connector.class=DedupeJdbcSink", "event.id.from=topic,partition,offset", "statements=pay");
        set("dedupe.consumer=NAME");
        set("statements.pay.sql=insert into payments (id, amount, version) values (1, :amount, :version)"
                + " on duplicate key update amount = " + amount + ", version = greatest(version, values(version))");
        send("ann", "{\"amount\":\"14,50\",\"version\":1}");
        send("ann", "{\"amount\":5,\"version\":2}");
        deploy();
        awaitOffset(2);

        String redrive = "dead-letters redrive NAME --record NAME:0:0 --execute --value-file "
                + stack.file("{\"amount\":14,\"version\":1}");
        run(redrive).exits(1).prints("may undo a later event");
        run(redrive + " --out-of-order").exits(0).prints("applied");

        assertThat(amounts()).containsExactly("5");
    }

    @Test
    void closesDeadLetterThroughTunnelOnOperatorsWord() throws Exception {
        mariadb.run("create table payments (amount int, constraint small check (amount < 100))");
        useDatabase("connection.");
        useQueue();
        set("connector.class=DedupeJdbcSink", "dedupe.mode=none", "table.name.format=payments", "insert.mode=insert");
        pay(1, 700);
        deploy();
        awaitOffset(2);

        try (TcpProxy proxy = new TcpProxy(mariadb.server().port())) {
            String url = config.get("connection.url");
            config.put("connection.url", url.replace(":" + mariadb.server().port(), ":" + proxy.port()));
            String dismiss = "dead-letters dismiss " + configFile() + " --all --execute";
            run(dismiss).exits(1).prints("--same-target", "--rehearse");
            run(dismiss + " --same-target").exits(0).hides("This is a test run");
        }

        run("dead-letters list NAME").exits(0);
    }

    @Test
    void debeziumIsStuckIfItsLoginIsRefusedButNotOnAReplica() throws Exception {
        try (TcpProxy proxy = new TcpProxy(mariadb.server().port())) {
            useDatabase("database.");
            set(
                    "connector.class=io.debezium.connector.mysql.MySqlConnector",
                    "database.hostname=127.0.0.1",
                    "database.port=" + proxy.port());
            String status = "status " + configFile();
            run(status).exits(0).prints("running");
            mariadb.run("set global read_only = 1");
            try {
                run(status).exits(0).prints("running");
            } finally {
                mariadb.run("set global read_only = 0");
            }
            set("database.password=" + stack.secret("token"));
            run("status " + configFile()).exits(1).prints("stuck", "rejects the credentials");
            proxy.disconnect();
            run(status).exits(1).prints("cannot-know", "127.0.0.1:" + proxy.port());
        }
    }
}
