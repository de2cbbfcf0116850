package io.effectivelyonce.endtoend.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.Folder;
import io.effectivelyonce.endtoend.ProgramOutput;
import io.effectivelyonce.endtoend.RunbookPage;
import io.effectivelyonce.endtoend.environment.MySqlSampleUser;
import io.effectivelyonce.endtoend.environment.NightlyScript;
import io.effectivelyonce.endtoend.support.CommandLineTools;
import io.effectivelyonce.endtoend.support.PageConfig;
import io.effectivelyonce.endtoend.support.RawTopic;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.Prerequisites;
import io.effectivelyonce.localstack.connect.ConnectWorker;
import io.effectivelyonce.localstack.database.Database;
import io.effectivelyonce.localstack.database.Standby;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import io.effectivelyonce.localstack.proxy.TcpProxy;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** MySQL fails over under Debezium's sample, and the former primary keeps running. */
@Execution(ExecutionMode.CONCURRENT)
class MySqlFailoverIT {
    private static final MySqlVersion VERSION = MySqlVersion.MYSQL_8_4;
    private static final String SOURCE = "source-outbox";
    private static final String TOPIC = "outbox.event.order";
    private static final String INSERT = "insert into outbox (aggregatetype, aggregateid, type, version, payload)"
            + " values ('order', 'o-1', 'Changed', %1$d, '%1$d')";

    private final Checkout checkout = Checkout.find();

    @Test
    void reportsDebeziumOnFormerPrimary() throws Exception {
        Prerequisites.require(VERSION.isAvailable(), VERSION.missing());
        CommandLineTools.require("curl", "jq");
        try (LocalStack stack = startServers();
                Standby standby = stack.mysql().startStandby("standby");
                TcpProxy address = new TcpProxy(stack.mysql().port())) {
            ConnectWorker worker = stack.connect();
            RawTopic topic = new RawTopic(stack.kafka().bootstrapServers(), TOPIC);
            Database former = startSource(stack, address);
            topic.records(1);
            former.run(INSERT.formatted(2));
            topic.records(2);
            assertThat(NightlyScript.verifySource(worker)).isEqualTo("exit 0");

            standby.fallBehind();
            former.run("set global read_only = on");
            standby.promote();
            address.leadNewConnectionsTo(standby.server().port());
            Database primary = standby.server().database("shop");
            primary.run(INSERT.formatted(3));

            assertThat(NightlyScript.verifySource(worker))
                    .contains("Restart its task", "new snapshot", "failover.md#if-debezium-reads-mysql");
            follow("If Debezium reads MySQL", worker);
            topic.records(3);
            assertThat(NightlyScript.verifySource(worker)).isEqualTo("exit 0");

            follow("If Debezium reads the database", worker);
            topic.records(6);
            primary.run(INSERT.formatted(4));
            assertThat(topic.records(7))
                    .map(record -> RawTopic.text(record.value()))
                    .containsExactly("1", "2", "3", "1", "2", "3", "4");
        }
    }

    private LocalStack startServers() throws IOException {
        return LocalStack.in(Folder.emptied(checkout.target().resolve("tests/mysql-failover")))
                .mysql(VERSION, settings -> settings.set("gtid_mode", "ON").set("enforce_gtid_consistency", "ON"))
                .kafka()
                .connect(worker -> worker.samplesWithTransactions(checkout.configs())
                        .longTimeouts()
                        .plugin("debezium-mysql")
                        .plugin(checkout.bundle()))
                .start();
    }

    private Database startSource(LocalStack stack, TcpProxy address) throws IOException, SQLException {
        Database shop = stack.mysql().database("shop");
        shop.run(Files.readString(checkout.configs().resolve("mysql/shop.sql")), INSERT.formatted(1));
        MySqlSampleUser.create(checkout, shop);
        // The connector's offset gets a higher file number than the standby has, and so seems to be ahead of its log.
        shop.run("flush binary logs", "flush binary logs");
        stack.kafka().createTopic(TOPIC, 1);
        Map<String, String> config = MySqlSampleUser.config(checkout, SOURCE);
        config.put("database.port", Integer.toString(address.port()));
        stack.connect().rest().put(SOURCE, config);
        return shop;
    }

    /** Pastes a section's blocks, with the changes that the page names for MySQL. */
    private void follow(String heading, ConnectWorker worker) throws IOException, InterruptedException {
        RunbookPage page = RunbookPage.named(checkout, heading);
        String block = String.join("", PageConfig.blocks("runbook/failover.md#" + heading, "shell"))
                .replace("public", "shop")
                .replace(" outbox_slot psql shop", "");
        ProgramOutput output = page.pasteWithoutFunctions(
                block,
                Map.of(
                        "CONNECT",
                        worker.url(),
                        "PATH",
                        checkout.root().resolve("cli/src/main/sh") + ":" + System.getenv("PATH")));
        assertThat(output.code()).as(output.text()).isZero();
    }
}
