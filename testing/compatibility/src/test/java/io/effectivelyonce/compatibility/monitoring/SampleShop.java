package io.effectivelyonce.compatibility.monitoring;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.compatibility.Archive;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.database.Database;
import io.effectivelyonce.localstack.mail.Mailpit;
import io.effectivelyonce.sink.testing.Waiting;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** The orders and mails of the shop that docker-compose.yml runs, on servers that a test may stop. */
final class SampleShop implements AutoCloseable {
    private static final Path ROOT = Path.of(System.getProperty("project.root"));
    private static final Path CONFIGS = ROOT.resolve("connect-configs");
    private static final List<String> CONNECTORS =
            List.of("source-outbox", "source-email-outbox", "sink-business", "sink-naive", "sink-smtp");

    private final Mailpit mailpit;
    private final LocalStack stack;

    SampleShop(Path folder) {
        mailpit = Mailpit.start(folder);
        try {
            stack = LocalStack.in(folder.resolve("stack"))
                    .postgres()
                    .kafka()
                    .connect(worker -> {
                        worker.properties(CONFIGS.resolve("worker.properties"))
                                .plugin("debezium-postgres")
                                .plugin(Archive.zipOf("bundle").file())
                                .exporter(CONFIGS.resolve("monitoring/jmx-exporter.yml"))
                                .longTimeouts();
                        mailpit.variables().forEach(worker::env);
                    })
                    .start();
        } catch (RuntimeException | Error e) {
            mailpit.close();
            throw e;
        }
    }

    /** The control gets no dead letter queue, so that there is a sink which drops its bad records. */
    void deploy() throws IOException, SQLException {
        for (String name : List.of("shop", "business")) {
            database(name).run(Files.readString(CONFIGS.resolve("sql/" + name + ".sql")));
        }
        stack.kafka().createTopic("outbox.event.order", 2);
        stack.kafka().createTopic("outbox.event.email", 1);
        ObjectMapper json = new ObjectMapper();
        for (String name : CONNECTORS) {
            Map<String, String> config = json.convertValue(
                    json.readTree(CONFIGS.resolve(name + ".json").toFile()).path("config"),
                    new TypeReference<LinkedHashMap<String, String>>() {});
            if (name.equals("sink-naive")) {
                config.keySet().removeIf(option -> option.startsWith("errors.deadletterqueue."));
                config.put("errors.log.enable", "true");
            }
            stack.connect().rest().put(name, config);
        }
        CONNECTORS.forEach(name -> stack.connect().rest().awaitRunning(name, Waiting.LIMIT));
    }

    LocalStack stack() {
        return stack;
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
                        "METRICS", stack.connect().exporter()));
        return demo;
    }

    /** Sends an event of the type OrderPaid to the topic, without the outbox. */
    void sendOrder(String value) throws ExecutionException, InterruptedException {
        ProducerRecord<String, String> record = new ProducerRecord<>("outbox.event.order", "order-1", value);
        record.headers()
                .add("id", UUID.randomUUID().toString().getBytes(StandardCharsets.UTF_8))
                .add("eventType", "OrderPaid".getBytes(StandardCharsets.UTF_8));
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", stack.kafka().bootstrapServers()),
                new StringSerializer(),
                new StringSerializer())) {
            producer.send(record).get();
        }
    }

    @Override
    public void close() {
        try {
            stack.close();
        } finally {
            mailpit.close();
        }
    }
}
