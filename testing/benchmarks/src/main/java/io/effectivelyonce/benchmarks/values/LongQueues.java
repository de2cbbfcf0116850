package io.effectivelyonce.benchmarks.values;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Map.entry;

import io.effectivelyonce.benchmarks.BenchmarkOptions;
import io.effectivelyonce.benchmarks.BundleArchive;
import io.effectivelyonce.localstack.LocalStack;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Lets a JDBC sink reject many records, and measures the CLI on its queue, with 256 MB of heap. Each size is also
 * measured with a tenth of the records. A wrong answer fails the benchmark.
 */
final class LongQueues {
    private static final int KEYS = 100;
    private static final Duration LIMIT = Duration.ofMinutes(10);

    private record Queue(int records, int bytesEach) {
        String name() {
            return "queue-" + records + "x" + bytesEach;
        }
    }

    private final BenchmarkOptions options;
    private final Map<String, List<Double>> milliseconds;

    LongQueues(BenchmarkOptions options, Map<String, List<Double>> milliseconds) {
        this.options = options;
        this.milliseconds = milliseconds;
    }

    void measure() throws IOException, SQLException, InterruptedException, ExecutionException {
        List<Queue> queues = Stream.of(
                        new Queue(300, 80_000),
                        new Queue(10_000, 450),
                        new Queue(3_000, 80_000),
                        new Queue(100_000, 450))
                .limit(options.quick() ? 2 : 4)
                .filter(queue -> options.takesPart(queue.name()))
                .toList();
        if (queues.isEmpty()) {
            return;
        }
        try (LocalStack stack = LocalStack.in(options.folder())
                .postgres()
                .kafka()
                .connect(worker -> worker.plugin(BundleArchive.in(options.root())))
                .start()) {
            for (Queue queue : queues) {
                measure(stack, queue);
            }
        }
    }

    private void measure(LocalStack stack, Queue queue) throws SQLException, InterruptedException, ExecutionException {
        String name = queue.name();
        int count = queue.records();
        stack.postgres().database("postgres").run("create table \"" + name + "\" (amount int, text text)");
        produce(stack, queue);
        stack.connect().rest().put(name, sink(stack, name, "amount"));
        awaitCommitted(stack, name, count + KEYS);

        run(stack, name, "status", "open dead letters: " + count + ";");
        run(stack, name, "dead-letters list", "open: " + count);
        run(stack, name, "dead-letters list --values --json", "\"open\":" + count);
        stack.connect().rest().put(name, sink(stack, name, "number"));
        run(stack, name, "dead-letters redrive --all --out-of-order --json", "apply these " + count + " records");
        run(stack, name, "dead-letters redrive --all --out-of-order --execute", count + " of " + count + " have");
        run(stack, name, "dead-letters list --all", "open: 0");
        run(stack, name, "decisions --json", "\"decision\":\"redriven\"");
        run(stack, name, "verify", (count + KEYS) + " correct, 0 wrong");
        stack.connect().rest().delete(name);
    }

    /** The rejected records lack the field {@code amount}, and a valid record of each key follows them. */
    private static void produce(LocalStack stack, Queue queue) throws InterruptedException, ExecutionException {
        stack.kafka().createTopic(queue.name(), 4);
        String text = "x".repeat(queue.bytesEach());
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", stack.kafka().bootstrapServers()),
                new StringSerializer(),
                new StringSerializer())) {
            Future<?> last = CompletableFuture.completedFuture(null);
            for (int number = 0; number < queue.records() + KEYS; number++) {
                String amount = number < queue.records() ? "" : "\"amount\":1,";
                ProducerRecord<String, String> record = new ProducerRecord<>(
                        queue.name(),
                        "order-" + number % KEYS,
                        "{" + amount + "\"number\":" + number + ",\"text\":\"" + text + "\"}");
                record.headers().add("id", new UUID(1, number).toString().getBytes(UTF_8));
                last = producer.send(record);
            }
            last.get();
        }
    }

    private static Map<String, String> sink(LocalStack stack, String name, String field) {
        return new HashMap<>(Map.ofEntries(
                entry("connector.class", "io.effectivelyonce.jdbc.DedupeJdbcSinkConnector"),
                entry("topics", name),
                entry("consumer.override.isolation.level", "read_committed"),
                entry("key.converter", "org.apache.kafka.connect.storage.StringConverter"),
                entry("value.converter", "io.effectivelyonce.sink.json.ExactJsonConverter"),
                entry("header.converter", "org.apache.kafka.connect.storage.StringConverter"),
                entry("connection.url", stack.postgres().database("postgres").jdbcUrl()),
                entry("connection.user", stack.postgres().user()),
                entry("connection.password", stack.postgres().password()),
                entry("dedupe.consumer", name),
                entry("event.id.from", "header.id"),
                entry("statements", "pay"),
                entry("statements.pay.sql", "insert into \"" + name + "\" values (:" + field + ", :text)"),
                entry("preserve.key.order", "false"),
                entry("errors.tolerance", "all"),
                entry("errors.deadletterqueue.topic.name", "dead." + name),
                entry("errors.deadletterqueue.topic.replication.factor", "1"),
                entry("errors.deadletterqueue.context.headers.enable", "true")));
    }

    private static void awaitCommitted(LocalStack stack, String name, long records)
            throws InterruptedException, ExecutionException {
        Instant end = Instant.now().plus(LIMIT);
        try (Admin admin = stack.kafka().admin()) {
            while (admin
                            .listConsumerGroupOffsets("connect-" + name)
                            .partitionsToOffsetAndMetadata()
                            .get()
                            .values()
                            .stream()
                            .mapToLong(OffsetAndMetadata::offset)
                            .sum()
                    < records) {
                if (Instant.now().isAfter(end)) {
                    throw new IllegalStateException(name + " has not read its records: "
                            + stack.connect().rest().status(name));
                }
                Thread.sleep(500);
            }
        }
    }

    private void run(LocalStack stack, String connector, String line, String expected) {
        Path program = options.root().resolve("cli/target/unpacked/bin/effectively-once");
        List<String> command = new ArrayList<>(List.of(program.toString()));
        command.addAll(List.of(line.split(" ")));
        command.add(connector);
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("JAVA_OPTS", "-Xmx256m");
        builder.environment().put("EFFECTIVELY_ONCE_CONNECT", stack.connect().url());
        builder.environment()
                .put(
                        "EFFECTIVELY_ONCE_WORKER_CONFIG",
                        stack.folder().resolve("connect-1/worker.properties").toString());
        long begin = System.nanoTime();
        String end = endOfOutput(builder);
        double took = (System.nanoTime() - begin) / 1e6;
        if (!end.contains(expected)) {
            throw new IllegalStateException(line + " has given a wrong answer for " + connector + ": " + end);
        }
        milliseconds.put(connector + ": " + line, List.of(took));
        System.out.printf("%-40s %,8.0f ms%n", connector + ": " + line, took);
    }

    /** The whole output may not fit into this JVM's heap. */
    private static String endOfOutput(ProcessBuilder builder) {
        try (InputStream output = builder.start().getInputStream()) {
            String previous = "";
            String last = "";
            for (byte[] part = output.readNBytes(20_000); part.length > 0; part = output.readNBytes(20_000)) {
                previous = last;
                last = new String(part, UTF_8);
            }
            return previous + last;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
