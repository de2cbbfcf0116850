package io.effectivelyonce.cli.status;

import static io.effectivelyonce.cli.AbstractCommandIT.LIMIT;
import static io.effectivelyonce.cli.AbstractCommandIT.awaitCommand;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.effectivelyonce.cli.Run;
import io.effectivelyonce.cli.SecuredStack;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.connect.ConnectRest;
import io.effectivelyonce.localstack.connect.ConnectWorker;
import io.effectivelyonce.localstack.connect.SampleConverters;
import io.effectivelyonce.localstack.connect.WorkerSettings;
import io.effectivelyonce.localstack.database.Database;
import io.effectivelyonce.localstack.server.ManagedServer;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code status} says while workers join, leave and start, also on the oldest Connect, which has no /health. */
@Tag("slow")
class WorkerTroubleIT {
    private static final List<String> SINKS = List.of("sink1", "sink2");
    private static final List<String> SOURCES = List.of("source1", "source2");

    private LocalStack stack;
    private ConnectWorker first;
    private ConnectWorker second;

    @AfterEach
    void stopServers() {
        if (stack != null) {
            stack.servers().forEach(ManagedServer::kill);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"worker", "worker-3.7"})
    void followsWorkers(String version) throws Exception {
        startFirstWorker(worker -> worker.part(version).set("scheduled.rebalance.max.delay.ms", 600_000));

        status().exits(0).prints("Connect has no connectors");
        staysGreenWhileWorkerJoins();
        findsTasksOfStoppedWorker();
        findsWorkerThatWaitsAtStart();
    }

    /** The delay is that of the samples' worker.properties. Each command must wait for the tasks on its own. */
    @Test
    void staysGreenThroughRollingRestart() throws Exception {
        startFirstWorker(worker -> worker.set("scheduled.rebalance.max.delay.ms", 0));
        second.start();
        for (String sink : SINKS) {
            deploySink(sink);
        }
        deploySource(SOURCES.get(0));
        awaitCommand().untilAsserted(() -> status().exits(0));

        for (ConnectWorker restarted : List.of(first, second)) {
            ConnectWorker other = restarted == first ? second : first;
            awaitCommand().until(() -> rest().connectors().stream().anyMatch(name -> runsOn(restarted, name)));
            restarted.stop();
            status(other).exits(0).prints("sink1", "sink2", "source1");
            restarted.start();
            status(restarted).exits(0).prints("sink1", "sink2", "source1");
        }
    }

    private void startFirstWorker(Consumer<WorkerSettings> changes) throws IOException {
        Consumer<WorkerSettings> settings =
                changes.andThen(worker -> worker.set("exactly.once.source.support", "enabled")
                        .debeziumPostgres()
                        .plugin(SecuredStack.archive("dedupe-jdbc-sink", ".zip")));
        stack = LocalStack.in(Files.createTempDirectory(SecuredStack.ROOT.resolve("testing/command/target"), "workers"))
                .postgres()
                .kafka()
                .connect(settings)
                .connect(settings.andThen(WorkerSettings::later))
                .start();
        first = stack.workers().get(0);
        second = stack.workers().get(1);
    }

    private void staysGreenWhileWorkerJoins() throws SQLException {
        for (String sink : SINKS) {
            deploySink(sink);
        }
        status().exits(0);
        CompletableFuture<Void> joining = CompletableFuture.runAsync(second::start);
        awaitCommand().until(() -> {
            status().exits(0);
            return joining.isDone() && SINKS.stream().anyMatch(this::runsOnSecond);
        });
        status().exits(0);
    }

    private void findsTasksOfStoppedWorker() throws SQLException {
        for (String source : SOURCES) {
            deploySource(source);
        }
        awaitCommand().untilAsserted(() -> status().exits(0));
        List<String> absent =
                rest().connectors().stream().filter(this::runsOnSecond).toList();
        assertThat(absent).containsAnyElementsOf(SINKS).containsAnyElementsOf(SOURCES);

        // Connect forgets the end of a task only if no rebalance has followed its start, as a restart arranges.
        absent.forEach(rest()::restart);
        awaitCommand().untilAsserted(() -> status().exits(0));
        second.stop();

        for (JsonNode row : status("--json").exits(1).json().path("connectors")) {
            assertThat(row.path("state").asText().equals("unassigned"))
                    .as("%s", row)
                    .isEqualTo(absent.contains(row.path("connector").asText()));
        }
    }

    private void findsWorkerThatWaitsAtStart() throws Exception {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                stack.kafka().bootstrapServers(),
                "transactional.id",
                "abandoned",
                "transaction.timeout.ms",
                600_000);
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("connect-offsets", "key", null)).get();
            first.stop();
            CompletableFuture<Void> starting = CompletableFuture.runAsync(first::start);

            awaitCommand().untilAsserted(() -> status("--prometheus").exits(3).prints("is still starting"));

            producer.abortTransaction();
            starting.get();
        }
        awaitCommand().untilAsserted(() -> status().exits(0).prints("sink1", "source1"));
    }

    private void deploySink(String name) throws SQLException {
        Database database = stack.postgres().database(name);
        stack.kafka().createTopic(name, 1);
        deploy(
                name,
                Map.of(
                        "connector.class",
                        "DedupeJdbcSink",
                        "consumer.override.isolation.level",
                        "read_committed",
                        "dedupe.consumer",
                        name,
                        "topics",
                        name,
                        "connection.url",
                        database.jdbcUrl(),
                        "connection.user",
                        stack.postgres().user(),
                        "connection.password",
                        stack.postgres().password(),
                        "event.id.from",
                        "key",
                        "statements",
                        "none",
                        "statements.none.sql",
                        "select 1"));
    }

    private void deploySource(String name) throws SQLException {
        stack.postgres().database(name).run("create table orders (id int primary key)");
        deploy(
                name,
                Map.of(
                        "connector.class",
                        "io.debezium.connector.postgresql.PostgresConnector",
                        "database.hostname",
                        stack.postgres().host(),
                        "database.port",
                        Integer.toString(stack.postgres().port()),
                        "database.user",
                        stack.postgres().user(),
                        "database.password",
                        stack.postgres().password(),
                        "database.dbname",
                        name,
                        "topic.prefix",
                        name,
                        "slot.name",
                        name,
                        "plugin.name",
                        "pgoutput"));
    }

    private void deploy(String name, Map<String, String> config) {
        rest().put(name, SINKS.contains(name) ? SampleConverters.addedTo(config) : config);
        rest().awaitRunning(name, LIMIT);
    }

    private boolean runsOnSecond(String connector) {
        return runsOn(second, connector);
    }

    private boolean runsOn(ConnectWorker worker, String connector) {
        return worker.url()
                .endsWith(
                        "/" + rest().status(connector).at("/tasks/0/worker_id").asText());
    }

    private ConnectRest rest() {
        return first.rest();
    }

    private Run status(String... options) {
        return status(first, options);
    }

    private static Run status(ConnectWorker asked, String... options) {
        List<String> line = new ArrayList<>(List.of("status", "--connect", asked.url(), "--worker-config"));
        line.add(asked.commandEnvironment().get("EFFECTIVELY_ONCE_WORKER_CONFIG"));
        line.addAll(List.of(options));
        return SecuredStack.logged("status", Run.of(line.toArray(String[]::new)));
    }
}
