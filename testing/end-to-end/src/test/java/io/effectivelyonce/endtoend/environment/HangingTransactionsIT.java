package io.effectivelyonce.endtoend.environment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.Folder;
import io.effectivelyonce.localstack.LocalStack;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests that hanging transactions are aborted in a fault run. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class HangingTransactionsIT {
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);

    @Test
    void abortsOnlyOldTransaction() throws Exception {
        Checkout checkout = Checkout.find();
        try (LocalStack stack = LocalStack.in(Folder.emptied(
                                checkout.target().resolve("tests").resolve("hanging")))
                        .kafka()
                        .start();
                Admin admin = stack.kafka().admin();
                KafkaProducer<String, String> producer = new KafkaProducer<>(
                        Map.of(
                                "bootstrap.servers",
                                stack.kafka().bootstrapServers(),
                                "transactional.id",
                                "of a worker that died",
                                // long, so that the broker doesn't abort the transaction on its own on a slow machine
                                "transaction.timeout.ms",
                                600_000),
                        new StringSerializer(),
                        new StringSerializer())) {
            stack.kafka().createTopic(PARTITION.topic(), 1);
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(PARTITION.topic(), "never committed"))
                    .get();
            assertThat(committedEnd(admin)).isZero();

            HangingTransactions young = new HangingTransactions(admin, Duration.ofHours(1));
            young.abort();
            young.abort();
            assertThat(young.aborted()).isZero();
            assertThat(committedEnd(admin)).isZero();

            try (HangingTransactions old = new HangingTransactions(admin, Duration.ofMillis(-1))) {
                old.abort();
                assertThat(old.aborted()).as("a broker may be about to end it").isZero();
                stack.kafka().freeze();
                old.abort();
                stack.kafka().thaw();
                old.abort();
                assertThat(old.aborted())
                        .as("the time of an outage doesn't count")
                        .isZero();
                old.watched(Duration.ofMillis(100));
                await().atMost(Duration.ofMinutes(3))
                        .untilAsserted(() -> assertThat(committedEnd(admin)).isEqualTo(2));
                assertThat(old.aborted()).isOne();
            }
        }
    }

    /** The offset at which a consumer of committed records stops. */
    private static long committedEnd(Admin admin) throws Exception {
        return admin.listOffsets(
                        Map.of(PARTITION, OffsetSpec.latest()), new ListOffsetsOptions(IsolationLevel.READ_COMMITTED))
                .all()
                .get()
                .get(PARTITION)
                .offset();
    }
}
