package io.effectivelyonce.endtoend.outage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.effectivelyonce.endtoend.environment.Pipeline;
import io.effectivelyonce.endtoend.environment.TopicWatch;
import io.effectivelyonce.endtoend.support.SharedPipeline;
import io.effectivelyonce.localstack.proxy.TcpProxy;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The database is unreachable for longer than {@code max.poll.interval.ms}. This is a short version of a ten-minute
 * outage, which {@code bin/long-outage} runs by setting {@code -Doutage.seconds} and
 * {@code -Doutage.max.poll.interval.ms}.
 */
@ExtendWith(SharedPipeline.class)
class LongOutageIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final Duration MAX_POLL_INTERVAL =
            Duration.ofMillis(Long.getLong("outage.max.poll.interval.ms", 10_000));
    private static final Duration OUTAGE = Duration.ofSeconds(Long.getLong("outage.seconds", 14));

    private final String name = "long-outage-" + UUID.randomUUID();
    private final Pipeline pipeline;
    private int sent;
    private List<String> members = List.of();

    LongOutageIT(Pipeline pipeline) {
        this.pipeline = pipeline;
    }

    @Test
    void theTaskKeepsRunningInItsGroupAndCompletesAfterwards() throws Exception {
        pipeline.stack().kafka().createTopic(name, 1);
        String table = "\"" + name + "\"";
        pipeline.business().run("create table " + table + " (event_id uuid not null)");
        String kafka = pipeline.stack().kafka().bootstrapServers();
        try (TcpProxy proxy = new TcpProxy(pipeline.stack().postgres().port());
                TopicWatch watch = new TopicWatch(kafka);
                Admin admin = Admin.create(Map.of("bootstrap.servers", kafka));
                KafkaProducer<String, String> producer = new KafkaProducer<>(
                        Map.of("bootstrap.servers", kafka), new StringSerializer(), new StringSerializer())) {
            pipeline.rest().put(name, config(proxy, table));
            pipeline.rest().awaitRunning(name, LIMIT);
            send(producer, 10);
            await().atMost(LIMIT).until(() -> count(table) == 10);

            assertThat(OUTAGE).isGreaterThan(MAX_POLL_INTERVAL);
            proxy.disconnect();
            long cut = System.nanoTime();
            await().during(OUTAGE)
                    .atMost(OUTAGE.plus(LIMIT))
                    .pollInterval(Duration.ofMillis(500))
                    .until(() -> {
                        send(producer, 1);
                        return taskState().equals("RUNNING") && isInItsGroupAsBefore(admin);
                    });
            assertThat(count(table)).isEqualTo(10);
            long mended = System.nanoTime();
            proxy.restore();

            await().atMost(LIMIT).until(() -> count(table) == sent);
            assertThat(count("(select distinct event_id from " + table + ") as events"))
                    .isEqualTo(sent);
            assertThat(taskState()).isEqualTo("RUNNING");
            assertThat(watch.count("dead-letters." + name)).isZero();
            System.out.printf(
                    "database out of reach for %d s, max.poll.interval.ms %d: task RUNNING in its group all the time, dead"
                            + " letter queue empty, %d of %d events applied once, the last %d s after the database was back%n",
                    Duration.ofNanos(mended - cut).toSeconds(),
                    MAX_POLL_INTERVAL.toMillis(),
                    count(table),
                    sent,
                    Duration.ofNanos(System.nanoTime() - mended).toSeconds());
        } finally {
            pipeline.rest().delete(name);
        }
    }

    private Map<String, String> config(TcpProxy proxy, String table) {
        return Map.ofEntries(
                Map.entry("connector.class", "io.effectivelyonce.jdbc.DedupeJdbcSinkConnector"),
                Map.entry("consumer.override.isolation.level", "read_committed"),
                Map.entry("tasks.max", "1"),
                Map.entry("topics", name),
                Map.entry(
                        "connection.url",
                        "jdbc:postgresql://localhost:" + proxy.port() + "/"
                                + pipeline.business().name()),
                Map.entry("connection.user", pipeline.stack().postgres().user()),
                Map.entry("connection.password", pipeline.stack().postgres().password()),
                Map.entry("dedupe.consumer", name),
                Map.entry("retry.backoff.max.ms", "500"),
                Map.entry("preserve.key.order", "false"),
                Map.entry("statements", "one"),
                Map.entry("statements.one.sql", "insert into " + table + " values (:event.id)"),
                Map.entry("key.converter", "org.apache.kafka.connect.storage.StringConverter"),
                Map.entry("value.converter", "org.apache.kafka.connect.storage.StringConverter"),
                Map.entry("header.converter", "org.apache.kafka.connect.storage.StringConverter"),
                Map.entry("errors.tolerance", "all"),
                Map.entry("errors.deadletterqueue.context.headers.enable", "true"),
                Map.entry("errors.deadletterqueue.topic.name", "dead-letters." + name),
                Map.entry("errors.deadletterqueue.topic.replication.factor", "1"),
                Map.entry("consumer.override.max.poll.interval.ms", Long.toString(MAX_POLL_INTERVAL.toMillis())));
    }

    private void send(KafkaProducer<String, String> producer, int events) throws Exception {
        for (int n = 0; n < events; n++) {
            ProducerRecord<String, String> record = new ProducerRecord<>(name, 0, "key", "value");
            record.headers().add("id", UUID.randomUUID().toString().getBytes(StandardCharsets.UTF_8));
            producer.send(record).get();
            sent++;
        }
    }

    private String taskState() {
        return pipeline.rest().status(name).path("tasks").path(0).path("state").asText();
    }

    /**
     * Whether the task has the same member id in its consumer group as at the last check. A consumer that polls too
     * late leaves the group and returns with another id. If that happens because the machine stalled, the check starts
     * again, and the outage lasts longer.
     */
    private boolean isInItsGroupAsBefore(Admin admin) throws Exception {
        List<String> before = members;
        members = members(admin);
        return members.size() == 1 && members.equals(before);
    }

    private List<String> members(Admin admin) throws Exception {
        List<String> ids = new ArrayList<>();
        for (MemberDescription member : admin.describeConsumerGroups(List.of("connect-" + name))
                .all()
                .get()
                .get("connect-" + name)
                .members()) {
            ids.add(member.consumerId());
        }
        return ids;
    }

    private long count(String table) throws SQLException {
        return Long.parseLong(
                pipeline.business().rows("select count(*) from " + table).get(0));
    }
}
