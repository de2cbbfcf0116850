package io.effectivelyonce.benchmarks.latency;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Polls a topic, table or index, and records when events arrive there. */
interface ArrivalPoller {
    /** The pause between two queries to a server that can't send notifications. */
    Duration PAUSE = Duration.ofMillis(2);

    /** Polls until {@code stopped} returns true. */
    void look(Run run, BooleanSupplier stopped) throws Exception;

    /** The events at one rate. Their numbers continue from run to run. */
    record Run(int first, int sampledEvery, ArrivalTimes commits, ArrivalTimes consumed, ArrivalTimes written) {
        static Run of(int first, int events, int sampledEvery) {
            return new Run(
                    first, sampledEvery, new ArrivalTimes(events), new ArrivalTimes(events), new ArrivalTimes(events));
        }

        /** The number of events that are looked for in the target. */
        int sampled() {
            return (commits.events() + sampledEvery - 1) / sampledEvery;
        }

        boolean complete() {
            return consumed.count() == commits.events() && written.count() == sampled();
        }
    }

    /** Polls the topic with a plain consumer, which measures the time that Debezium and Kafka need, without a sink. */
    record OfTopic(Pipeline pipeline) implements ArrivalPoller {
        @Override
        public void look(Run run, BooleanSupplier stopped) {
            try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                    Map.of(
                            ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG,
                            pipeline.bootstrapServers(),
                            ConsumerConfig.ISOLATION_LEVEL_CONFIG,
                            "read_committed"),
                    new StringDeserializer(),
                    new StringDeserializer())) {
                TopicPartition partition = new TopicPartition(Pipeline.TOPIC, 0);
                consumer.assign(List.of(partition));
                // Reading the earlier runs again would count as delay. Each of their events has taken an offset.
                consumer.seek(partition, run.first());
                while (!stopped.getAsBoolean()) {
                    for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(100))) {
                        run.consumed().note(Integer.parseInt(record.key()) - run.first());
                    }
                }
            }
        }
    }

    /** Polls the table that the JDBC sink writes to. */
    record OfRows(Pipeline pipeline) implements ArrivalPoller {
        @Override
        public void look(Run run, BooleanSupplier stopped) throws Exception {
            try (Connection connection = pipeline.business();
                    PreparedStatement query = connection.prepareStatement(
                            "select place, n from arrived where place > ? order by place")) {
                // Each event of the earlier runs has taken a place.
                long place = run.first();
                while (!stopped.getAsBoolean()) {
                    query.setLong(1, place);
                    try (ResultSet rows = query.executeQuery()) {
                        while (rows.next()) {
                            place = rows.getLong(1);
                            run.written().note(rows.getInt(2) - run.first());
                        }
                    }
                    Thread.sleep(PAUSE.toMillis());
                }
            }
        }
    }

    /** Polls for a sample of the documents that the Elasticsearch sink writes. */
    record OfDocuments(Pipeline pipeline) implements ArrivalPoller {
        @Override
        public void look(Run run, BooleanSupplier stopped) throws Exception {
            DocumentGetter getter = new DocumentGetter(pipeline.elasticsearch(), Pipeline.INDEX);
            Set<Integer> waiting = new HashSet<>();
            int next = 0;
            while (!stopped.getAsBoolean()) {
                while (next < run.commits().events() && run.consumed().has(next)) {
                    if (next % run.sampledEvery() == 0) {
                        waiting.add(run.first() + next);
                    }
                    next++;
                }
                for (int number : getter.found(waiting)) {
                    run.written().note(number - run.first());
                    waiting.remove(number);
                }
                Thread.sleep(PAUSE.toMillis());
            }
        }
    }
}
