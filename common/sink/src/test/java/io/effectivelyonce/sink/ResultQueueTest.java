package io.effectivelyonce.sink;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.core.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;

class ResultQueueTest {
    private final ResultQueue<String> results = new ResultQueue<>(Scheduler.system());
    private final WriteResult<String> result = new WriteResult.Done<>(
            new PendingRecord<>(
                    new PartitionAssignment(new TopicPartition("orders", 0)),
                    new SinkRecord("orders", 0, null, null, null, null, 7),
                    "event",
                    1),
            Outcome.APPLIED);

    @Test
    void aResultIsReturnedOnce() {
        results.put(List.of(result));
        assertThat(results.takeResults()).containsExactly(result);
        assertThat(results.takeResults()).isEmpty();
    }

    @Test
    void withoutResultsTheWaitLastsUntilTheTimeout() throws Exception {
        long before = System.nanoTime();
        assertThat(results.awaitResults(Duration.ofMillis(30))).isFalse();
        assertThat(Duration.ofNanos(System.nanoTime() - before)).isGreaterThanOrEqualTo(Duration.ofMillis(30));
    }

    @Test
    void aResultEndsTheWait() throws Exception {
        CompletableFuture<Boolean> waiting = waiting();
        results.put(List.of(result));
        assertThat(waiting.get(60, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void aFailureEndsTheWaitAndTheFirstOneIsKept() throws Exception {
        CompletableFuture<Boolean> waiting = waiting();
        results.fail(new ConnectException("first"));
        results.fail(new ConnectException("second"));
        assertThat(waiting.get(60, TimeUnit.SECONDS)).isTrue();
        assertThat(results.failure())
                .hasValueSatisfying(failure -> assertThat(failure).hasMessage("first"));
    }

    private CompletableFuture<Boolean> waiting() {
        return CompletableFuture.supplyAsync(() -> {
            try {
                return results.awaitResults(Duration.ofHours(1));
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        });
    }
}
