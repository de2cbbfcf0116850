package io.effectivelyonce.benchmarks.latency;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.benchmarks.Build;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.connect.ConnectRest;
import io.effectivelyonce.localstack.database.Database;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** A sample source with its own database and topic. It runs only while it is measured. */
final class MeasuredSource {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final int PER_SECOND = 200;

    /** Payloads of about 230 bytes, a hundred in each transaction. */
    private static final String BACKLOG = """
            do $$ begin for low in %d..%d by 100 loop
              set local synchronous_commit = off;
              insert into outbox (aggregatetype, aggregateid, type, version, payload)
              select 'order', n, 'OrderPaid', 1, jsonb_build_object('n', n, 'body', repeat(md5(n::text), 6), 'total', 9.75)
              from generate_series(low, low + 99) n;
              commit;
            end loop; end $$""";

    /** The name of the database, the topic and the connector. */
    private final String name;

    private final String candidate;
    private final LocalStack stack;
    private final ConnectRest rest;
    private final Database shop;
    private int next;

    /**
     * Creates a database with the tables, and registers the sample for it on the build's worker. It then sends a second
     * of events, so that Debezium is past its snapshot.
     */
    MeasuredSource(LocalStack stack, Build build, String kind, String tables, Path sample, Map<String, String> options)
            throws Exception {
        this.name = kind + "_" + build.index();
        this.candidate = build.name(kind);
        this.stack = stack;
        this.rest = stack.workers().get(build.index()).rest();
        this.shop = stack.postgres().database(name);
        shop.run(tables);
        ObjectMapper json = new ObjectMapper();
        Map<String, String> config = json.convertValue(
                json.readTree(sample.toFile()).path("config"), new TypeReference<LinkedHashMap<String, String>>() {});
        config.putAll(options);
        config.replace("database.dbname", name);
        config.replace("connection.url", shop.jdbcUrl());
        config.put("transforms.outbox.route.topic.replacement", name);
        stack.kafka().createTopic(name, 1);
        rest.put(name, config);
        rest.awaitRunning(name, LIMIT);
        flow(1);
        rest.stop(name);
    }

    /** The source's name in the report. */
    String candidate() {
        return candidate;
    }

    /** Frees the disk space of the outbox. */
    void dropOutbox() throws SQLException {
        shop.run("drop table outbox");
    }

    /**
     * The events per second at which a backlog reaches a consumer. Its first fifth, with the connector's start, doesn't
     * count.
     */
    double drainRate(int events) throws Exception {
        ArrivalPoller.Run run = nextRun(events);
        shop.run(BACKLOG.formatted(run.first(), next - 1));
        consume(run, () -> {
            rest.resume(name);
            return null;
        });
        rest.stop(name);
        int first = events / 5;
        return 1000.0 * (events - first) / run.consumed().millisBetween(first, events - 1);
    }

    /** The median milliseconds from a commit to a consumer, at 200 events a second. */
    double delay(int seconds) throws Exception {
        rest.resume(name);
        flow(1);
        double median = flow(seconds).median();
        rest.stop(name);
        return median;
    }

    private Delay flow(int seconds) throws Exception {
        ArrivalPoller.Run run = nextRun(seconds * PER_SECOND);
        consume(run, () -> {
            new Orders(shop).write(run, PER_SECOND);
            return null;
        });
        return Delay.between(run.commits(), run.consumed());
    }

    private ArrivalPoller.Run nextRun(int events) {
        next += events;
        return ArrivalPoller.Run.of(next - events, events, 1);
    }

    /** Reads until all events of the run have arrived, while another thread causes them. */
    private void consume(ArrivalPoller.Run run, Callable<Void> cause) throws Exception {
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", stack.kafka().bootstrapServers(), "isolation.level", "read_committed"),
                new StringDeserializer(),
                new StringDeserializer())) {
            TopicPartition partition = new TopicPartition(name, 0);
            consumer.assign(List.of(partition));
            consumer.seek(partition, consumer.endOffsets(List.of(partition)).get(partition));
            FutureTask<Void> causing = new FutureTask<>(cause);
            new Thread(causing).start();
            long began = System.nanoTime();
            while (run.consumed().count() < run.consumed().events()) {
                consumer.poll(Duration.ofMillis(100))
                        .forEach(record -> run.consumed().note(Integer.parseInt(record.key()) - run.first()));
                if (causing.isDone()) {
                    causing.get();
                }
                if (System.nanoTime() - began > LIMIT.toNanos()) {
                    throw new IllegalStateException(
                            "Only " + run.consumed().count() + " events arrived: " + rest.status(name));
                }
            }
            causing.get();
        }
    }
}
