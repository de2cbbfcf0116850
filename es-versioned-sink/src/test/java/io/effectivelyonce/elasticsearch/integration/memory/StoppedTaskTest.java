package io.effectivelyonce.elasticsearch.integration.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.elasticsearch.integration.FakeElasticsearch;
import io.effectivelyonce.elasticsearch.integration.FakeElasticsearch.Reply;
import io.effectivelyonce.elasticsearch.integration.TestConfigs;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import io.effectivelyonce.sink.testing.Waiting;
import java.io.IOException;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A worker keeps a task that has failed, so that task must not keep the records that it was sending. */
@Tag("system")
class StoppedTaskTest {

    /** After 503 the sending thread waits with its batch, and after 403 it ends with an exception. */
    @ParameterizedTest
    @ValueSource(ints = {503, 403})
    void freesRecordsInFlight(int status) throws IOException {
        CompletableFuture<Reply> reply = new CompletableFuture<>();
        try (FakeElasticsearch server = new FakeElasticsearch(bulk -> reply.join());
                SinkTaskHarness task = TestConfigs.start(
                        server.url(), Map.of("retry.backoff.ms", "600000", "retry.backoff.max.ms", "600000"))) {
            Reference<SinkRecord> record = putRecord(task);
            reply.complete(FakeElasticsearch.error(status));
            if (status == 403) {
                task.awaitFailure();
            } else {
                task.awaitWaiting();
            }

            task.stop();

            Waiting.await().untilAsserted(() -> {
                System.gc();
                assertThat(record.refersTo(null)).as("the record is freed").isTrue();
            });
        }
    }

    /** Bypasses the harness's consumer, which would keep the record. */
    private static Reference<SinkRecord> putRecord(SinkTaskHarness task) {
        SinkRecord record = SinkRecords.newTopic().product("p1", 1);
        task.assign(new TopicPartition(record.topic(), record.kafkaPartition()))
                .task()
                .put(List.of(record));
        return new WeakReference<>(record);
    }
}
