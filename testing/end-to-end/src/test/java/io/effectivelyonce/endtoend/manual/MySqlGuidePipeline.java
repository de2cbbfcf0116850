package io.effectivelyonce.endtoend.manual;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.ManualStack;
import io.effectivelyonce.endtoend.support.CommandLineTools;
import io.effectivelyonce.endtoend.support.EarlierEvents;
import io.effectivelyonce.endtoend.support.PageConfig;
import io.effectivelyonce.endtoend.support.PageShell;
import io.effectivelyonce.endtoend.support.RawTopic;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.database.Database;
import io.effectivelyonce.localstack.mysql.MySqlServer;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * The pipeline of the guide to MySQL, made with the commands of that page and of Go live. Only the name "rental" is
 * replaced, so that several pipelines can share a worker.
 */
final class MySqlGuidePipeline implements AutoCloseable {
    enum Source {
        POLLING,
        DEBEZIUM
    }

    private static final String GUIDE = "guides/mysql.md";
    private static final String OUTBOX = GUIDE + "#Publish an outbox";
    private static final String DEBEZIUM = GUIDE + "#Use Debezium instead";
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final Checkout CHECKOUT = Checkout.find();
    private static final String INSERT =
            "insert into outbox (aggregatetype, aggregateid, type, version, payload) values ";

    private final String name;
    private final String sink;
    private final String topic;
    private final Source source;
    private final MySqlServer server;
    private final RawTopic events;
    private final RawTopic earlierEvents;
    private final PageShell shell;
    private Database database;
    private int rentals = 1;

    MySqlGuidePipeline(String name, Source source, MySqlServer server, LocalStack stack, Path folder)
            throws IOException {
        this.name = name;
        this.sink = name + "-billing";
        this.topic = "outbox.event." + name;
        this.source = source;
        this.server = server;
        this.events = new RawTopic(stack.kafka().bootstrapServers(), topic);
        this.earlierEvents = new RawTopic(stack.kafka().bootstrapServers(), topic + "-earlier");
        Path own = Files.createDirectories(folder.resolve(name));
        ManualStack.writeClientLauncher(own, server);
        ProcessBuilder bash = new ProcessBuilder().directory(own.toFile());
        CommandLineTools.equip(bash, CHECKOUT);
        Map<String, String> variables = bash.environment();
        variables.putAll(stack.connect().commandEnvironment());
        Path cli = CHECKOUT.cliScripts();
        variables.put("PATH", own + ":" + cli + ":" + variables.get("PATH"));
        variables.put("CONNECT", stack.connect().url());
        variables.put("KAFKA", stack.kafka().bootstrapServers());
        variables.put("MYSQL", server.host() + ":" + server.port());
        this.shell = new PageShell(bash);
        if (server.version() != MySqlVersion.MARIADB) {
            shell.paste("shopt -s expand_aliases; alias mariadb=mysql");
        }
    }

    /**
     * The application has written events of another type before the connector exists, and they must keep their order.
     */
    void followGuide() throws IOException, SQLException {
        List<String> blocks = PageConfig.blocks(OUTBOX, "sh");
        shell.paste(renamed(blocks.get(0)));
        database = server.database(name);
        EarlierEvents.insert(database, "outbox", name + "-earlier");

        String connector = source == Source.POLLING
                ? blocks.get(1)
                : PageConfig.blocks("../examples/mysql-debezium/README.md", "sh")
                        .get(0);
        String section = PageConfig.text(OUTBOX).replace(blocks.get(0), ":\n").replace(blocks.get(1), connector);
        shell.follow(renamed(section + PageConfig.text(GUIDE + "#Write to tables")));

        assertThat(EarlierEvents.outOfOrder(earlierEvents.records(EarlierEvents.COUNT)))
                .isEmpty();
    }

    void goLive() throws IOException {
        for (String file : List.of("outbox-source.sql", "claims.sql", "offsets.sql", "held-records.sql")) {
            String tables = CHECKOUT.text("tables/mysql/" + file).replace("-- grant", "grant");
            shell.paste("mariadb " + name + " <<'END'\n" + tables + "END");
        }
        shell.paste("mariadb -e 'revoke create on " + name + ".* from connect'");
        String options = String.join(",", PageConfig.blocks(GoLivePipeline.PAGE + "#2. Deploy", "json"));
        shell.paste("jq '.config += {%s}' %2$s.json >edited.json; mv edited.json %2$s.json"
                .formatted(options.replace("NAME", sink), sink));
        shell.paste(GoLivePipeline.command("--create", sink));
        shell.paste(GoLivePipeline.command("-X PUT", name + "-outbox"));
        shell.paste(GoLivePipeline.command("preview", sink));
        shell.paste(GoLivePipeline.command("-X PUT", sink));
    }

    void sendTestRecord() throws IOException {
        shell.paste(GoLivePipeline.command("kafka-console-producer", sink).replace("TOPIC", topic));
    }

    void dismissTestRecord() throws IOException {
        awaitCommit();
        ConsumerRecord<byte[], byte[]> test = events.records().stream()
                .filter(record -> record.key() == null)
                .findFirst()
                .orElseThrow();
        String position = topic + ":" + test.partition() + ":" + test.offset();
        shell.paste(GoLivePipeline.command("dismiss", sink).replace("TOPIC:PARTITION:OFFSET", position));
    }

    /** Each rental is started and paid, and then gets a late event, which must change nothing. */
    void rent(int count) throws SQLException {
        String values = """
                ('%1$s', 'r-%2$d', 'RentalStarted', 1, '{"status": "started"}'),
                ('%1$s', 'r-%2$d', 'RentalPaid', 3, '{"status": "paid", "amount": 42.50}'),
                ('%1$s', 'r-%2$d', 'RentalExtended', 2, '{"status": "extended"}')""";
        database.run(IntStream.rangeClosed(rentals + 1, rentals + count)
                .mapToObj(number -> values.formatted(name, number))
                .collect(joining(",", INSERT, "")));
        rentals += count;
    }

    /** A kill repeats the events since the last stored offset, which by chance can be none. */
    void repeatFirstRental() throws SQLException {
        database.run(
                "create table repeated as select * from outbox where aggregateid = 'r-1'",
                "delete from outbox where aggregateid = 'r-1'",
                "update repeated set published_at = null",
                "insert into outbox select * from repeated order by seq");
    }

    void awaitCommit() {
        events.awaitReadBy(sink);
    }

    void assertEachEffectOnce() {
        await().atMost(LIMIT).untilAsserted(() -> {
            assertThat(database.rows("select count(*), count(distinct rental_id) from invoices"))
                    .containsExactly(rentals + " " + rentals);
            assertThat(database.rows("select status, count(*) from states group by status"))
                    .containsExactly("paid " + rentals);
        });
    }

    /** Makes one row a day older than the page's period, and one a day younger. outbox-source deletes at its start. */
    void ageRows() throws SQLException {
        String update =
                "update outbox set %1$s = now() - interval %2$d day where aggregateid = 'a-0' and version = %2$d - 28";
        String column = source == Source.POLLING ? "published_at" : "created_at";
        database.run(update.formatted(column, 29), update.formatted(column, 31));
    }

    void assertDeletesOnlyOldRow() throws IOException {
        if (source == Source.DEBEZIUM) {
            shell.paste(renamed(PageConfig.blocks(DEBEZIUM, "sh").get(0)));
        }
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(database.rows(
                                "select version from outbox where aggregateid = 'a-0' and version < 4 order by 1"))
                        .containsExactly("1", "2"));
    }

    void replay() throws IOException {
        shell.paste("""
                source effectively-once-functions.sh
                stop_connector %1$s
                connect DELETE /connectors/%1$s/offsets
                connect PUT /connectors/%1$s/resume""".formatted(sink));
    }

    PageShell shell() {
        return shell;
    }

    private String renamed(String text) {
        return text.replaceAll("\\brental\\b", name);
    }

    @Override
    public void close() {
        shell.close();
    }
}
