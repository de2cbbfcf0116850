package io.effectivelyonce.cli.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.cli.Run;
import io.effectivelyonce.cli.SecuredStack;
import io.effectivelyonce.cli.connect.ConfigFiles;
import io.effectivelyonce.cli.output.Texts;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.connect.ConnectRest;
import io.effectivelyonce.localstack.connect.ConnectWorker;
import io.effectivelyonce.localstack.connect.RestFailedException;
import io.effectivelyonce.localstack.database.Database;
import io.effectivelyonce.localstack.postgres.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ThrowingRunnable;

/**
 * An outbox in a database of its own, with a connector from the manual or the samples. In options and SQL, {@code NAME}
 * stands for the name of both. A row goes to the topic {@code NAME.TYPE}, where TYPE is its aggregate type.
 */
final class DeployedOutbox {
    static final Duration LIMIT = Duration.ofMinutes(8);

    private static final String GUIDE_PAGE = "docs/guides/outbox-debezium.md";
    private static final String PAYLOAD = "confidential";

    /** The connectors. Only the first runs on the worker without exactly-once support. */
    enum Setup {
        GUIDE,
        GUIDE_EXACTLY_ONCE,
        SAMPLE,
        POLLING_SAMPLE
    }

    final String name;
    final Setup setup;
    final Database database;
    private final LocalStack stack;
    private final ConnectWorker worker;
    private final Map<String, String> config;

    DeployedOutbox(LocalStack stack, PostgresServer postgres, Setup setup, String name) throws Exception {
        this.stack = stack;
        this.setup = setup;
        this.name = name;
        worker = stack.workers().get(setup == Setup.GUIDE ? 0 : 1);
        database = postgres.database(name);
        database.run(excerpt(GUIDE_PAGE, "create table outbox .*?'insert'\\);"));
        database.run("alter table outbox alter aggregateid drop not null; create sequence versions");
        String document = switch (setup) {
            case GUIDE, GUIDE_EXACTLY_ONCE -> excerpt(GUIDE_PAGE, "\\{\\s+\"name\".*?\n}");
            case SAMPLE -> excerpt("connect-configs/source-outbox.json", ".*");
            case POLLING_SAMPLE -> excerpt("connect-configs/polling/source-outbox.json", ".*");
        };
        config = new HashMap<>(
                ConfigFiles.options(new ObjectMapper().readTree(document).path("config")));
        set("name=NAME", "transforms.outbox.route.topic.replacement=NAME.$1", "topic.creation.default.partitions=1");
        String login = setup == Setup.POLLING_SAMPLE ? "connection." : "database.";
        set(login + "user=" + postgres.user(), login + "password=" + postgres.password());
        if (setup == Setup.POLLING_SAMPLE) {
            database.run("alter table outbox add seq bigserial, add published_at timestamptz");
            set("connection.url=" + database.jdbcUrl());
        } else {
            set("database.hostname=127.0.0.1", "database.port=" + postgres.port(), "database.dbname=NAME");
            config.replace("database.sslmode", "disable");
            set("topic.prefix=NAME", "slot.name=NAME", "heartbeat.interval.ms=2000", "poll.interval.ms=500");
        }
    }

    /** Makes a second connector for the same outbox and slot, with a name and topics of its own. */
    DeployedOutbox(DeployedOutbox original, String name) {
        this.name = name;
        stack = original.stack;
        setup = original.setup;
        worker = original.worker;
        database = original.database;
        config = new HashMap<>(original.config);
        set("name=NAME", "topic.prefix=NAME", "transforms.outbox.route.topic.replacement=NAME.$1");
    }

    /** Returns the first match in a file of the repository. */
    static String excerpt(String file, String regex) throws IOException {
        String text = Files.readString(SecuredStack.ROOT.resolve(file));
        return Pattern.compile(regex, Pattern.DOTALL)
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow()
                .group();
    }

    /** The pauses are long, because many outboxes share the machine. */
    static ConditionFactory patiently() {
        return await().atMost(LIMIT)
                .dontCatchUncaughtExceptions()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1));
    }

    /** Repeats a command and its assertions, because the CLI gives up on a server that answers slowly. */
    static void awaitAnswer(ThrowingRunnable assertions) {
        patiently().pollInterval(Duration.ofSeconds(4)).untilAsserted(assertions);
    }

    void set(String... options) {
        for (String option : options) {
            String[] parts = option.replace("NAME", name).split("=", 2);
            config.put(parts[0], parts[1]);
        }
    }

    void remove(String prefix) {
        config.keySet().removeIf(option -> option.startsWith(prefix));
    }

    ConnectRest connect() {
        return worker.rest();
    }

    void deploy(String... options) {
        set(options);
        // The worker handles the changes of all cases one by one, which can take longer than a request may.
        patiently()
                .ignoreException(RestFailedException.class)
                .untilAsserted(() -> connect().put(name, config));
    }

    /** Deploys the connector, and returns when it has published a first row. */
    void start(String... options) throws SQLException {
        insert("order", 1, 0);
        deploy(options);
        awaitPublished("order");
    }

    /** Returns when the connector has also published a row that its snapshot can't have read. */
    void startStreaming(String... options) throws SQLException {
        start(options);
        insert("order", 1, 0);
        awaitPublished("order");
    }

    void insert(String type, int rows, int bytes) throws SQLException {
        insert(type, "'k'", rows, bytes);
    }

    /** @param key an SQL expression, in which {@code n} is the number of the row */
    void insert(String type, String key, int rows, int bytes) throws SQLException {
        database.run("""
                insert into outbox (aggregatetype, aggregateid, type, version, payload)
                select '%s', %s, 'Paid', nextval('versions'), jsonb_build_object('%s', repeat('x', %s))
                from generate_series(1, %s) n""".formatted(type, key, PAYLOAD, bytes, rows));
    }

    Run run(String command, String... options) {
        List<String> line = new ArrayList<>(List.of(command, name, "--connect", worker.url(), "--worker-config"));
        line.add(worker.commandEnvironment().get("EFFECTIVELY_ONCE_WORKER_CONFIG"));
        line.addAll(List.of(options));
        return SecuredStack.logged(command + " " + name, Run.of(line.toArray(String[]::new)))
                .hides(PAYLOAD);
    }

    Run statusWithoutWorkerConfig() {
        return Run.of(
                "status",
                name,
                "--connect",
                worker.url(),
                "--bootstrap-server",
                stack.kafka().bootstrapServers());
    }

    void awaitStatus(int exitCode, String... texts) {
        awaitAnswer(() -> run("status").prints(texts).exits(exitCode));
    }

    /**
     * Waits for the exit code and the state, and asserts that the JSON has exactly the usual members and these lines.
     * It may also have advice, which follows the settings and not the state.
     */
    JsonNode awaitJson(int exitCode, String state, String... lines) {
        List<String> members = new ArrayList<>(List.of("connector", "state", "tasks", "lag", "since", "why", "do"));
        members.addAll(List.of(lines));
        AtomicReference<JsonNode> row = new AtomicReference<>();
        awaitAnswer(() -> {
            row.set(run("status", "--json").exits(exitCode).json().at("/connectors/0"));
            assertThat(row.get().path("state").asText()).isEqualTo(state);
            assertThat(row.get().fieldNames())
                    .toIterable()
                    .filteredOn(name -> !name.equals("advice"))
                    .containsExactlyInAnyOrderElementsOf(members);
        });
        return row.get();
    }

    /** Repeats the command, because the polling source restarts a failed task once by itself. */
    Run awaitFailure() {
        patiently().until(() -> !connect().status(name).findValues("trace").isEmpty());
        return patiently()
                .until(() -> run("status"), status -> status.out().contains(" failed  "))
                .exits(1);
    }

    /** Restarts the task if it has failed, or if it may be about to fail after its own restart. */
    void restart() {
        if (setup == Setup.POLLING_SAMPLE) {
            connect().restart(name);
        } else {
            connect().restartFailed(name);
        }
    }

    /** Asserts that Kafka gets each row of this type exactly once. */
    void awaitPublishedOnce(String type) throws SQLException {
        assertThat(awaitPublished(type)).doesNotHaveDuplicates();
    }

    /** Waits until Kafka has each row of this type, and returns the ids of the topic's committed records. */
    List<String> awaitPublished(String type) throws SQLException {
        List<String> rows = database.rows("select id from outbox where aggregatetype = '" + type + "'");
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                stack.kafka().bootstrapServers(),
                "isolation.level",
                "read_committed",
                "max.poll.records",
                10_000,
                "auto.offset.reset",
                "earliest");
        List<String> ids = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            TopicPartition partition = new TopicPartition(name + "." + type, 0);
            consumer.assign(List.of(partition));
            patiently().pollInSameThread().pollInterval(Duration.ofMillis(10)).until(() -> {
                consumer.poll(Duration.ofSeconds(1))
                        .forEach(record -> ids.add(Texts.header(record, "id").orElseThrow()));
                return ids.containsAll(rows) && consumer.currentLag(partition).orElse(1) == 0;
            });
        }
        assertThat(ids).isNotEmpty().hasSameElementsAs(rows);
        return ids;
    }
}
