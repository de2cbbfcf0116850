package io.effectivelyonce.sink;

import static io.effectivelyonce.sink.testing.TaskScenario.BUG;
import static io.effectivelyonce.sink.testing.TaskScenario.OK;
import static io.effectivelyonce.sink.testing.TaskScenario.P0;
import static io.effectivelyonce.sink.testing.TaskScenario.P1;
import static io.effectivelyonce.sink.testing.TaskScenario.P2;
import static io.effectivelyonce.sink.testing.TaskScenario.limitedTo;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.sink.testing.TaskScenario;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.IllegalWorkerStateException;
import org.apache.kafka.connect.errors.RetriableException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests {@code put}: what it does, how long it takes, and what it requests from Connect. */
class PutTest {

    @Test
    void putReturnsBeforeTheServerHasResponded() {
        TaskScenario scenario = TaskScenario.tolerant();
        scenario.cluster.append(P0, OK, OK);
        scenario.worker.assign(P0);

        scenario.worker.poll();

        assertThat(scenario.writer.accepted()).extracting(PendingRecord::offset).containsExactly(0L, 1L);
        assertThat(scenario.outcomes.of(Outcome.APPLIED)).isZero();
    }

    @Test
    void theWriterIsNotCalledWithoutRecords() {
        TaskScenario scenario = TaskScenario.tolerant();
        scenario.worker.assign(P0);
        scenario.worker.poll();
        scenario.worker.poll();

        assertThat(scenario.writer.accepted()).isEmpty();
    }

    /** The fake context and reporter fail if any other thread uses them. */
    @Test
    void resultsFromOtherThreadsAreProcessedByTheTaskThread() {
        TaskScenario scenario = TaskScenario.tolerant(limitedTo(2));
        scenario.cluster.append(P0, OK, OK, OK);
        scenario.worker.assign(P0);
        scenario.worker.poll();
        CompletableFuture.runAsync(() -> {
                    scenario.applies(P0, 0, 2);
                    scenario.findsFault(P0, 1);
                })
                .orTimeout(60, TimeUnit.SECONDS)
                .join();

        assertThat(scenario.outcomes.of(Outcome.APPLIED))
                .as("the task has not been called yet")
                .isZero();
        assertThat(scenario.reporter.reports()).isEmpty();
        scenario.worker.poll();

        assertThat(scenario.outcomes.of(Outcome.APPLIED)).isEqualTo(2);
        assertThat(scenario.reporter.reports()).hasSize(1);
    }

    @Test
    @Timeout(60)
    void putWaitsNoLongerThanItsLimitWhileTheTaskIsFull() {
        Duration limit = Duration.ofMillis(60);
        TaskScenario scenario = TaskScenario.tolerant(new Limits(1, 1_000_000, limit, Duration.ofSeconds(2)));
        scenario.cluster.append(P0, OK);
        scenario.worker.assign(P0);

        long before = System.nanoTime();
        scenario.worker.poll();

        assertThat(Duration.ofNanos(System.nanoTime() - before)).isGreaterThanOrEqualTo(limit);
        assertThat(scenario.writer.waits())
                .hasSizeLessThanOrEqualTo(1)
                .allSatisfy(wait -> assertThat(wait).isLessThanOrEqualTo(limit));
        assertThat(scenario.worker.paused()).containsExactly(P0);
    }

    @Test
    @Timeout(60)
    void limitsWaitsOfPutAndRevocation() {
        TaskScenario scenario = TaskScenario.tolerant(Limits.of(1, 1_000_000));
        scenario.cluster.append(P0, OK);
        scenario.worker.assign(P0);

        scenario.worker.poll();

        assertThat(scenario.worker.paused()).containsExactly(P0);
        assertThat(requestedWait(scenario)).isLessThanOrEqualTo(Duration.ofMillis(500));

        scenario.worker.revoke(P0);

        assertThat(requestedWait(scenario)).isLessThan(Duration.ofSeconds(5));
    }

    /**
     * How long the task has asked to wait for results so far. Unlike the time that has passed, it doesn't grow on a
     * slow machine.
     */
    private static Duration requestedWait(TaskScenario scenario) {
        return scenario.writer.waits().stream().reduce(Duration.ZERO, Duration::plus);
    }

    @Test
    @Timeout(60)
    void putReturnsAsSoonAsTheTaskHasRoom() {
        TaskScenario scenario =
                TaskScenario.tolerant(new Limits(1, 1_000_000, Duration.ofHours(1), Duration.ofSeconds(2)));
        scenario.cluster.append(P0, OK);
        scenario.worker.assign(P0);
        CompletableFuture<Void> server = CompletableFuture.runAsync(() -> {
            while (scenario.writer.accepted().isEmpty()) {
                Thread.onSpinWait();
            }
            scenario.applies(P0, 0);
        });

        scenario.worker.poll();

        server.join();
        assertThat(scenario.worker.paused()).isEmpty();
        assertThat(scenario.outcomes.of(Outcome.APPLIED)).isEqualTo(1);
    }

    @Test
    void aFullTaskPausesAllPartitionsIncludingNewOnes() {
        TaskScenario scenario = TaskScenario.tolerant(limitedTo(2));
        scenario.cluster.append(P0, OK, OK);
        scenario.worker.assign(P0, P1);
        scenario.worker.poll();
        assertThat(scenario.worker.paused()).containsExactlyInAnyOrder(P0, P1);

        scenario.worker.assign(P2);
        assertThat(scenario.worker.paused()).as("Connect assigns it unpaused").doesNotContain(P2);
        scenario.worker.poll();
        assertThat(scenario.worker.paused()).containsExactlyInAnyOrder(P0, P1, P2);

        scenario.applies(P0, 0);
        scenario.worker.poll();
        assertThat(scenario.worker.paused()).isEmpty();
    }

    @Test
    void theLimitAlsoAppliesToBytes() {
        TaskScenario scenario = TaskScenario.tolerant(new Limits(1000, 60_000, Duration.ZERO, Duration.ZERO));
        scenario.cluster.append(P0, "x".repeat(10_000), "x".repeat(10_000));
        scenario.worker.assign(P0);
        scenario.worker.poll(1);
        assertThat(scenario.worker.paused()).isEmpty();

        scenario.worker.poll(1);
        assertThat(scenario.worker.paused()).containsExactly(P0);

        scenario.applies(P0, 1);
        scenario.worker.poll();
        assertThat(scenario.worker.paused()).isEmpty();
    }

    @Test
    void heldUpRecordsPauseOnlyTheirOwnPartitions() {
        TaskScenario scenario = TaskScenario.tolerant(limitedTo(4));
        scenario.cluster.append(P0, OK, OK);
        scenario.worker.assign(P0, P1);
        scenario.worker.poll(1);
        scenario.writer.holdUp(scenario.writer.accepted());
        scenario.worker.poll(1);
        assertThat(scenario.worker.paused()).as("one of four is held up").isEmpty();

        scenario.writer.holdUp(scenario.writer.accepted());
        scenario.worker.poll();
        assertThat(scenario.worker.paused()).containsExactly(P0);

        scenario.cluster.append(P1, OK, OK);
        scenario.worker.poll();
        assertThat(scenario.worker.paused()).as("now it is full").containsExactlyInAnyOrder(P0, P1);

        scenario.applies(P1, 0, 1);
        scenario.worker.poll();
        assertThat(scenario.worker.paused()).containsExactly(P0);

        scenario.applies(P0, 0);
        scenario.worker.poll();
        assertThat(scenario.worker.paused()).isEmpty();
    }

    @Test
    void keepsPartitionWithFewHeldRecordsRunning() {
        TaskScenario scenario = TaskScenario.tolerant(limitedTo(6));
        scenario.cluster.append(P0, OK, OK, OK, OK, OK, OK);
        scenario.cluster.append(P1, OK);
        scenario.worker.assign(P0, P1).poll();
        scenario.writer.holdUp(scenario.writer.accepted());
        assertThat(scenario.worker.poll().paused()).containsExactly(P0);
    }

    @Test
    void aRevocationThatMakesRoomResumesTheOtherPartitions() {
        TaskScenario scenario = TaskScenario.tolerant(limitedTo(2));
        scenario.cluster.append(P0, OK, OK);
        scenario.worker.assign(P0, P1);
        scenario.worker.poll();

        scenario.worker.revoke(P0);
        scenario.worker.poll();

        assertThat(scenario.worker.paused()).isEmpty();
    }

    /** Connect pauses partitions again that the task had paused and gets back in the same rebalance. */
    @Test
    void aPartitionThatIsReassignedPausedIsResumed() {
        TaskScenario scenario = TaskScenario.tolerant(limitedTo(2));
        scenario.cluster.append(P0, OK, OK, OK);
        scenario.worker.assign(P0, P1);
        scenario.worker.poll(2);

        scenario.worker.revokeAndAssignAgain(P0, P1);
        assertThat(scenario.worker.paused()).containsExactlyInAnyOrder(P0, P1);
        scenario.worker.poll();
        assertThat(scenario.worker.paused()).as("nothing is pending any more").isEmpty();

        scenario.worker.poll();
        assertThat(scenario.writer.accepted()).hasSize(5);
    }

    /** Connect forgets that a partition was paused if a rebalance ends without it. */
    @Test
    void pausesReassignedPartitionWhileFull() {
        TaskScenario scenario = TaskScenario.tolerant(limitedTo(2));
        scenario.cluster.append(P0, OK, OK);
        scenario.worker.assign(P0, P1);
        scenario.worker.poll();
        scenario.worker.revoke(P1);
        scenario.worker.poll();

        scenario.worker.assign(P1);
        assertThat(scenario.worker.paused()).containsExactly(P0);
        scenario.worker.poll();

        assertThat(scenario.worker.paused()).containsExactlyInAnyOrder(P0, P1);
    }

    @Test
    void limitsMustAllowARecord() {
        assertThatThrownBy(() -> Limits.of(0, 1)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> Limits.of(1, 0)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void connectPollsSoonWhileRecordsArePending() {
        TaskScenario scenario = TaskScenario.tolerant();
        scenario.cluster.append(P0, OK);
        scenario.worker.assign(P0);
        scenario.worker.poll();
        assertThat(scenario.worker.context().timeout()).isBetween(1L, 1000L);
        scenario.worker.poll();
        assertThat(scenario.worker.context().timeout())
                .as("each poll resets it")
                .isBetween(1L, 1000L);

        scenario.applies(P0, 0);
        scenario.worker.poll();
        assertThat(scenario.worker.context().timeout()).as("nothing is pending").isEqualTo(-1);
    }

    /** The writer waits for the end of an outage, while put keeps accepting records and returning. */
    @Test
    void pollingContinuesDuringAnOutage() {
        TaskScenario scenario = TaskScenario.tolerant(limitedTo(2));
        scenario.cluster.append(P0, OK, OK, OK);
        scenario.worker.assign(P0);
        for (int i = 0; i < 50; i++) {
            scenario.worker.poll(1);
            scenario.worker.commit();
        }

        assertThat(scenario.writer.accepted()).hasSize(2);
        assertThat(scenario.committed(P0)).isZero();
        scenario.applies(P0, 0, 1);
        scenario.worker.poll(1);
        scenario.worker.poll(1);
        scenario.applies(P0, 2);
        scenario.worker.commit();
        assertThat(scenario.committed(P0)).isEqualTo(3);
    }

    @Test
    void aFailureOfTheWriterStopsTheTaskWithItsMessage() {
        TaskScenario scenario = TaskScenario.tolerant();
        scenario.cluster.append(P0, OK);
        scenario.worker.assign(P0);
        scenario.writer.failsWith(new ConnectException("table invoices is missing; create it"));

        assertThatThrownBy(() -> scenario.worker.poll()).hasMessage("table invoices is missing; create it");
        assertThat(scenario.worker.preCommit()).as("preCommit does not throw").containsOnlyKeys(P0);
    }

    /** The harness refuses a RetriableException from put. */
    @Test
    void putNeverThrowsARetriableException() {
        TaskScenario scenario = TaskScenario.tolerant();
        scenario.worker.assign(P0);
        scenario.writer.failsWith(new RetriableException("the retry budget is spent"));

        assertThatThrownBy(() -> scenario.worker.poll()).hasMessage("the retry budget is spent");
    }

    @Test
    void stopsAtRecordThatBreaksConverter() {
        TaskScenario scenario = TaskScenario.tolerant();
        scenario.cluster.append(P0, OK, BUG, OK);
        scenario.worker.assign(P0);

        assertThatThrownBy(() -> scenario.worker.poll())
                .isInstanceOf(ConnectException.class)
                .hasMessageContaining("topic orders, partition 0, offset 1")
                .hasMessageContaining("IllegalStateException")
                .hasMessageNotContaining("a bug in the converter");

        assertThat(scenario.writer.accepted()).extracting(PendingRecord::offset).containsExactly(0L);
        scenario.applies(P0, 0);
        assertThat(scenario.worker.task().preCommit(Map.of(P0, new OffsetAndMetadata(3))))
                .as("whatever Connect passes")
                .containsEntry(P0, new OffsetAndMetadata(1));
    }

    @Test
    @Timeout(60)
    void aFailureEndsTheWaitOfAFullTask() {
        TaskScenario scenario =
                TaskScenario.tolerant(new Limits(1, 1_000_000, Duration.ofHours(1), Duration.ofSeconds(2)));
        scenario.cluster.append(P0, OK);
        scenario.worker.assign(P0);
        CompletableFuture<Void> server = CompletableFuture.runAsync(() -> {
            while (scenario.writer.accepted().isEmpty()) {
                Thread.onSpinWait();
            }
            scenario.writer.failsWith(new ConnectException("the retry budget is spent"));
        });

        assertThatThrownBy(() -> scenario.worker.poll()).hasMessage("the retry budget is spent");
        server.join();
    }

    @Test
    @Timeout(60)
    void anInterruptedWaitKeepsTheInterruptAndReturns() {
        TaskScenario scenario =
                TaskScenario.tolerant(new Limits(1, 1_000_000, Duration.ofHours(1), Duration.ofSeconds(2)));
        scenario.cluster.append(P0, OK);
        scenario.worker.assign(P0);
        scenario.writer.interruptsWaiting();

        scenario.worker.poll();

        assertThat(Thread.interrupted())
                .as("the flag is kept, and cleared by this call")
                .isTrue();
        assertThat(scenario.worker.paused()).containsExactly(P0);
    }

    @Test
    void ifConnectRefusesToPauseTheTaskStopsAndCommitsNothing() {
        TaskScenario scenario = TaskScenario.tolerant(limitedTo(1));
        scenario.cluster.append(P0, OK);
        scenario.worker.assign(P0);
        scenario.worker.context().refusePauseWith(new IllegalWorkerStateException("not now"));

        assertThatThrownBy(() -> scenario.worker.poll()).hasMessage("not now");
        scenario.worker.stop();

        assertThat(scenario.committed(P0)).isZero();
    }
}
