package io.effectivelyonce.compatibility.monitoring;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.compatibility.Servers;
import io.effectivelyonce.compatibility.WorkerVersion;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.connect.ConnectWorker;
import io.effectivelyonce.localstack.database.Database;
import io.effectivelyonce.localstack.kafka.KafkaBroker;
import io.effectivelyonce.localstack.mail.Mailpit;
import io.effectivelyonce.localstack.postgres.PostgresServer;
import io.effectivelyonce.sink.testing.Waiting;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * The orders and mails of the shop that docker-compose.yml runs. It uses the newest of the shared workers, and a
 * PostgreSQL server of its own, which a test may stop.
 */
final class SampleShop implements AutoCloseable {
    private static final Path ROOT = Path.of(System.getProperty("project.root"));
    private static final Path CONFIGS = ROOT.resolve("connect-configs");
    private static final List<String> CONNECTORS =
            List.of("source-outbox", "source-email-outbox", "sink-business", "sink-naive", "sink-smtp");

    private final KafkaBroker kafka;
    private final ConnectWorker worker;
    private final Mailpit mailpit;
    private final LocalStack stack;

    SampleShop(Servers servers, Path folder) {
        kafka = servers.kafka();
        worker = servers.worker(WorkerVersion.V4_4);
        mailpit = Mailpit.start(folder);
        try {
            stack = LocalStack.in(folder.resolve("stack")).postgres().start();
        } catch (RuntimeException | Error e) {
            mailpit.close();
            throw e;
        }
    }

    void deploy() throws IOException, SQLException {
        for (String name : List.of("shop", "business")) {
            database(name).run(Files.readString(CONFIGS.resolve("sql/" + name + ".sql")));
        }
        kafka.createTopic("outbox.event.order", 2);
        kafka.createTopic("outbox.event.email", 1);
        ObjectMapper json = new ObjectMapper();
        for (String name : CONNECTORS) {
            Map<String, String> config = json.convertValue(
                    json.readTree(CONFIGS.resolve(name + ".json").toFile()).path("config"),
                    new TypeReference<LinkedHashMap<String, String>>() {});
            if (name.equals("sink-smtp")) {
                config.put("smtp.security", "none");
            }
            config.replaceAll((option, value) -> withAddresses(value));
            worker.rest().put(name, config);
        }
        CONNECTORS.forEach(name -> worker.rest().awaitRunning(name, Waiting.LIMIT));
    }

    /** The worker's own variables name the shared PostgreSQL server, and no mail server. */
    private String withAddresses(String value) {
        Map<String, String> variables = new HashMap<>(mailpit.variables());
        variables.put("POSTGRES_PORT", Integer.toString(postgres().port()));
        variables.put("POSTGRES_PASSWORD", postgres().password());
        String result = value;
        for (Map.Entry<String, String> variable : variables.entrySet()) {
            result = result.replace("${env:" + variable.getKey() + "}", variable.getValue());
        }
        return result;
    }

    PostgresServer postgres() {
        return stack.postgres();
    }

    String exporter() {
        return worker.exporter();
    }

    Database database(String name) {
        return stack.postgres().database(name);
    }

    /** The script of Compose's service demo, with the variables that it has there. */
    ProcessBuilder demo() {
        ProcessBuilder demo = new ProcessBuilder(
                "bash", ROOT.resolve("examples/compose/demo.sh").toString());
        demo.environment()
                .putAll(Map.of(
                        "PGHOST", stack.postgres().host(),
                        "PGPORT", Integer.toString(stack.postgres().port()),
                        "PGUSER", stack.postgres().user(),
                        "PGPASSWORD", stack.postgres().password(),
                        "MAILPIT", mailpit.url().replace("http://", ""),
                        "METRICS", worker.exporter()));
        return demo;
    }

    /** Sends an OrderPaid event without the outbox. It has a new key, and always goes to the same task. */
    void sendOrder(String value) throws ExecutionException, InterruptedException {
        ProducerRecord<String, String> record =
                new ProducerRecord<>("outbox.event.order", 0, "order-" + UUID.randomUUID(), value);
        record.headers()
                .add("id", UUID.randomUUID().toString().getBytes(StandardCharsets.UTF_8))
                .add("eventType", "OrderPaid".getBytes(StandardCharsets.UTF_8));
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", kafka.bootstrapServers()),
                new StringSerializer(),
                new StringSerializer())) {
            producer.send(record).get();
        }
    }

    @Override
    public void close() {
        try (mailpit;
                stack) {
            CONNECTORS.forEach(worker.rest()::delete);
        }
    }
}
