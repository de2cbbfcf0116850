package io.effectivelyonce.endtoend.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.environment.CliJvm;
import io.effectivelyonce.endtoend.environment.Pipeline;
import io.effectivelyonce.endtoend.support.CommandLineTools;
import io.effectivelyonce.endtoend.support.MigrationWorker;
import io.effectivelyonce.endtoend.support.PageConfig;
import io.effectivelyonce.endtoend.support.PageShell;
import io.effectivelyonce.endtoend.support.SharedPipeline;
import io.effectivelyonce.localstack.connect.ConnectWorker;
import io.effectivelyonce.localstack.database.Database;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Pastes the steps of the guide to migrating, with its edits for inserts and for upserts. Confluent's sink isn't in
 * Maven Central, so Debezium's sink plays the old one: it creates the tables, writes rows and commits offsets.
 */
@ExtendWith(SharedPipeline.class)
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow") // PageConfigsIT runs the migrated configurations in CI.
class SwitchedSinksIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String STEPS = "guides/migrating.md#Switch a sink safely";
    private static final String EDITS = "guides/migrating.md#Confluent's or Aiven's sink";
    private static final String ROW = """
            {"schema": {"type": "struct", "fields": [{"field": "cents", "type": "int32"}]}, "payload": {"cents": %d}}""";

    private final Pipeline pipeline;
    private final ConnectWorker worker;
    private Database shop;

    @TempDir
    private Path folder;

    SwitchedSinksIT(Pipeline pipeline, MigrationWorker cluster) {
        this.pipeline = pipeline;
        this.worker = cluster.worker();
    }

    @AfterEach
    void killWorker() {
        worker.kill();
    }

    @Test
    void writesEachRowOnceThroughSwitchAndKill() throws Exception {
        CommandLineTools.require("curl", "jq");
        shop = pipeline.stack().postgres().database("switched");
        List<PageConfig> printed = Stream.concat(
                        PageConfig.of(EDITS).stream(), PageConfig.ofMigration("upserts").stream())
                .map(config -> config.at(shop.jdbcUrl(), pipeline))
                .toList();
        pipeline.stack().kafka().createTopic("payments", 1);
        pipeline.stack().kafka().createTopic("accounts", 1);
        send("ann", 1);
        send("bob", 2);
        send("cy", 3);
        worker.start();
        startOldSink(printed.get(0));
        startOldSink(printed.get(2));
        awaitRows("1,2,3", "ann=1,bob=2,cy=3");

        try (PageShell shell = new PageShell(shell())) {
            List<String> steps = PageConfig.blocks(STEPS, "sh");
            prepare(shell, steps, printed.get(1));
            assertThat(shell.pasteFailing(steps.get(2), "changed: connector.class"))
                    .doesNotContain("refused:")
                    .containsSubsequence(PageConfig.blocks(STEPS, "text").get(0).split("…", -1));
            shell.paste(steps.get(3));
            shell.paste(steps.get(4));

            prepare(shell, steps, printed.get(3));
            shell.pasteFailing(steps.get(2), "refused: table accounts has no column");
            shop.run(PageConfig.blocks(EDITS, "sql").get(0));
            shell.paste(steps.get(3));
            shell.paste(steps.get(4));

            send("ann", 4);
            send("ann", 5);
            sendTombstone("cy");
            awaitRows("1,2,3,4,5", "ann=5,bob=2");
            shop.run("update accounts set cents = 50 where id = 'ann'");
            worker.kill();
            send("dee", 6);
            worker.start();

            awaitRows("1,2,3,4,5,6", "ann=50,bob=2,dee=6");
        }
        assertThat(shop.rows("select event_id from processed_events"))
                .hasSize(3)
                .allMatch(id -> id.startsWith("payments"));
    }

    private void startOldSink(PageConfig confluent) {
        Map<String, String> options = new HashMap<>(confluent.options());
        options.put("connector.class", "io.debezium.connector.jdbc.JdbcSinkConnector");
        options.put("connection.username", options.get("connection.user"));
        options.put("primary.key.mode", options.getOrDefault("pk.mode", "none"));
        options.put("primary.key.fields", options.getOrDefault("pk.fields", ""));
        options.put("schema.evolution", "basic");
        if (options.containsKey("pk.fields")) {
            // Unlike Confluent's sink, this one takes no plain text as a key.
            options.put("transforms", "key");
            options.put("transforms.key.type", "org.apache.kafka.connect.transforms.HoistField$Key");
            options.put("transforms.key.field", options.get("pk.fields"));
        }
        worker.rest().put(confluent.name(), options);
    }

    /** Pastes the blocks up to the first step, and makes the page's edits in the saved file. */
    private void prepare(PageShell shell, List<String> steps, PageConfig edited) throws IOException {
        shell.paste(steps.get(0).replace("payments-to-postgres", edited.name()));
        shell.paste(steps.get(1));
        File file = folder.resolve("new.json").toFile();
        ObjectMapper json = new ObjectMapper();
        assertThat(json.readTree(file).at("/config/topics").asText())
                .isEqualTo(edited.options().get("topics"));
        json.writeValue(file, Map.of("name", edited.name(), "config", edited.options()));
    }

    private ProcessBuilder shell() throws IOException {
        ProcessBuilder shell = CommandLineTools.shell(pipeline).directory(folder.toFile());
        shell.environment().putAll(worker.commandEnvironment());
        shell.environment().put("CONNECT", worker.url());
        shell.environment().put("JAVA_OPTS", CliJvm.options());
        Path cli = Checkout.find().cliScripts();
        shell.environment().merge("PATH", cli.toString(), (others, own) -> own + File.pathSeparator + others);
        return shell;
    }

    private void send(String account, int cents) throws Exception {
        send(new ProducerRecord<>("payments", ROW.formatted(cents)));
        send(new ProducerRecord<>("accounts", account, ROW.formatted(cents)));
    }

    private void send(ProducerRecord<String, String> record) throws Exception {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", pipeline.stack().kafka().bootstrapServers());
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.send(record).get();
        }
    }

    private void sendTombstone(String account) throws Exception {
        send(new ProducerRecord<>("accounts", account, null));
    }

    /** At first the tables don't exist. */
    private void awaitRows(String payments, String accounts) {
        await().atMost(LIMIT).ignoreExceptions().untilAsserted(() -> {
            assertThat(shop.rows("select string_agg(cents::text, ',' order by cents) from payments"))
                    .containsExactly(payments);
            assertThat(shop.rows("select string_agg(id || '=' || cents, ',' order by id) from accounts"))
                    .containsExactly(accounts);
        });
    }
}
