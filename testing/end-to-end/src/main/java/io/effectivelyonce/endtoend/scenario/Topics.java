package io.effectivelyonce.endtoend.scenario;

import io.effectivelyonce.endtoend.environment.Publisher;
import io.effectivelyonce.localstack.kafka.KafkaBroker;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;

/** The topics of the scenarios, each of which has one partition. */
record Topics(KafkaBroker kafka, Admin admin) {
    void create(String topic) {
        kafka.createTopic(topic, 1);
    }

    void recreate(String topic) {
        join(admin.deleteTopics(List.of(topic)).all());
        OperatedSink.LIMIT.await(
                () -> !join(admin.listTopics().names()).contains(topic), () -> topic + " is not deleted");
        create(topic);
    }

    /** Uses a new producer, because an old one would continue the sequence numbers of a deleted topic. */
    void publish(List<ProducerRecord<String, String>> records) {
        try (Publisher publisher = new Publisher(kafka.bootstrapServers())) {
            publisher.publish(records);
        }
    }

    long end(String topic) {
        TopicPartition partition = new TopicPartition(topic, 0);
        return join(admin.listOffsets(Map.of(partition, OffsetSpec.latest())).partitionResult(partition))
                .offset();
    }

    /** The offset that a connector has committed; -1 if there is none. */
    long committed(String connector, String topic) {
        OffsetAndMetadata offset = join(admin.listConsumerGroupOffsets("connect-" + connector)
                        .partitionsToOffsetAndMetadata())
                .get(new TopicPartition(topic, 0));
        return offset == null ? -1 : offset.offset();
    }

    private static <T> T join(KafkaFuture<T> answer) {
        return answer.toCompletionStage().toCompletableFuture().join();
    }
}
