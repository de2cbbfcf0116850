package io.effectivelyonce.sink;

import static io.effectivelyonce.sink.testing.TaskScenario.FATAL;
import static io.effectivelyonce.sink.testing.TaskScenario.OK;
import static io.effectivelyonce.sink.testing.TaskScenario.P0;
import static io.effectivelyonce.sink.testing.TaskScenario.UNREADABLE;
import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.sink.testing.FakeDeadLetterQueue;
import io.effectivelyonce.sink.testing.FakeSinkTaskContext;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import io.effectivelyonce.sink.testing.TaskScenario;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what happens to invalid records. */
@Tag("system")
class DeadLetterReporterTest {
    private static final String ODD_ID = "7\nERROR \033[2J";
    private static final String PRINTED_ID = "7\\nERROR \\u001b[2J";

    private final TaskScenario scenario = TaskScenario.tolerant();

    @Test
    void aRecordIsRejectedOnlyWhenItsReportHasCompleted() {
        scenario.cluster.append(P0, OK, OK);
        scenario.worker.assign(P0);
        scenario.worker.poll();
        scenario.findsFault(P0, 0);
        scenario.applies(P0, 1);
        scenario.worker.poll();

        assertThat(scenario.worker.preCommit().get(P0).offset())
                .as("the report is in progress")
                .isZero();
        assertThat(scenario.outcomes.of(Outcome.REJECTED)).isZero();

        scenario.reporter.only().completes();
        scenario.worker.commit();
        assertThat(scenario.committed(P0)).isEqualTo(2);
        assertThat(scenario.outcomes.of(Outcome.REJECTED)).isEqualTo(1);
    }

    @Test
    void escapesIdInLogAndKeepsItInDeadLetter() {
        String log = LogCapture.during(() -> rejectEventWithOddId(scenario));

        Throwable reported = scenario.reporter.only().error();
        assertThat(log).contains(PRINTED_ID);
        assertThat(reported.toString()).as("as Connect logs it").contains(PRINTED_ID);
        assertThat(reported.getMessage()).contains(ODD_ID);
    }

    @Test
    void escapesIdInFailureOfTask() {
        assertThatThrownBy(() -> rejectEventWithOddId(TaskScenario.strict())).hasMessageContaining(PRINTED_ID);
    }

    private static void rejectEventWithOddId(TaskScenario task) {
        task.cluster.append(P0, OK);
        task.worker.assign(P0);
        task.worker.poll();
        task.writer.findsFault(task.writer.entry(P0, 0), new RecordException("invalid").withContext("event " + ODD_ID));
        task.worker.poll();
    }

    @Test
    void aReportFromPreCommitMustCompleteToo() {
        scenario.cluster.append(P0, OK);
        scenario.worker.assign(P0);
        scenario.worker.poll();
        scenario.findsFault(P0, 0);

        scenario.worker.commit();

        assertThat(scenario.reporter.reports()).hasSize(1);
        assertThat(scenario.committed(P0)).isZero();
    }

    @Test
    void connectPollsSoonWhileAReportIsInProgress() {
        scenario.cluster.append(P0, UNREADABLE);
        scenario.worker.assign(P0);
        scenario.worker.poll();

        assertThat(scenario.worker.context().timeout()).isBetween(1L, 1000L);
    }

    @Test
    void anUnreadableRecordIsReportedAndTheOthersAreApplied() {
        scenario.cluster.append(P0, OK, UNREADABLE, OK);
        scenario.worker.assign(P0);
        scenario.worker.poll();
        scenario.applies(P0, 0, 2);
        assertThat(scenario.worker.preCommit().get(P0).offset()).isEqualTo(1);
        assertThat(scenario.writer.accepted()).extracting(PendingRecord::offset).containsExactly(0L, 2L);

        scenario.reporter.only().completes();
        scenario.worker.commit();

        assertThat(scenario.committed(P0)).isEqualTo(3);
        assertThat(scenario.reporter.only().record())
                .isSameAs(scenario.cluster.log(P0).get(1));
        assertThat(scenario.reporter.only().error())
                .isInstanceOf(RecordException.class)
                .hasMessage("topic orders, partition 0, offset 1: can't be read")
                .hasNoCause();
    }

    @ParameterizedTest
    @ValueSource(strings = {TaskScenario.TOO_DEEP, TaskScenario.TOO_LARGE})
    void reportsRecordThatExhaustsStackOrMemory(String excessive) {
        scenario.cluster.append(P0, OK, excessive, OK);
        scenario.worker.assign(P0);
        scenario.worker.poll();
        scenario.applies(P0, 0, 2);
        scenario.reporter.only().completes();

        scenario.worker.commit();

        assertThat(scenario.committed(P0)).isEqualTo(3);
    }

    @Test
    void aReportThatFailsLaterStopsTheTaskAndNothingIsCommitted() {
        scenario.cluster.append(P0, UNREADABLE, OK);
        scenario.worker.assign(P0);
        scenario.worker.poll();
        scenario.applies(P0, 1);
        scenario.reporter.only().fails(new TimeoutException("60000 ms have passed"));

        assertThat(scenario.worker.preCommit().get(P0).offset()).isZero();
        assertThatThrownBy(() -> scenario.worker.poll())
                .isInstanceOf(ConnectException.class)
                .hasMessageContaining("topic orders, partition 0, offset 0")
                .hasMessageContaining("errors.deadletterqueue.topic.name")
                .hasCauseInstanceOf(TimeoutException.class);
        assertThatThrownBy(() -> scenario.worker.stop())
                .as("Connect has kept the report too")
                .hasRootCauseInstanceOf(TimeoutException.class);

        assertThat(scenario.committed(P0)).isZero();
        assertThat(scenario.outcomes.of(Outcome.REJECTED)).isZero();
    }

    @Test
    void aReportThatHasAlreadyFailedStopsTheTaskInTheSamePut() {
        scenario.reporter.failsAtOnceWith(new TimeoutException("topic not present"));
        scenario.cluster.append(P0, UNREADABLE);
        scenario.worker.assign(P0);

        assertThatThrownBy(() -> scenario.worker.poll()).hasMessageContaining("could not be written");
        scenario.worker.stop();

        assertThat(scenario.committed(P0)).isZero();
    }

    /** If the producer refuses a record at once, Connect drops the failed future and returns a completed one. */
    @Test
    void aReportThatWasNeverSentStopsTheTaskAndNothingIsCommitted() {
        TaskScenario queued = TaskScenario.withDeadLetterQueue();
        queued.reporter.failsAtOnceWith(new RecordTooLargeException("2 MB"));
        queued.cluster.append(P0, UNREADABLE, OK);
        queued.worker.assign(P0);

        assertThatThrownBy(() -> pollUntil(queued, () -> false))
                .isInstanceOf(ConnectException.class)
                .hasMessageContaining("topic orders, partition 0, offset 0")
                .hasMessageContaining("producer.override.max.request.size");
        queued.worker.stop();

        assertThat(queued.committed(P0)).isZero();
        assertThat(queued.outcomes.of(Outcome.REJECTED)).isZero();
    }

    @Test
    void doesNotBlameWaitingRecordThatQueueRefuses() {
        scenario.reporter.failsAtOnceWith(new RecordTooLargeException("2 MB"));
        scenario.cluster.append(P0, OK);
        scenario.worker.assign(P0);
        scenario.worker.poll();
        scenario.writer.findsFault(
                scenario.writer.entry(P0, 0), new RecordException(RecordException.FOLLOWS + "orders:1:7"));

        assertThatThrownBy(() -> scenario.worker.poll())
                .hasMessageContainingAll("the record only waits", "producer.override.max.request.size")
                .hasMessageNotContaining("invalid");
    }

    @Test
    void reportsThatCompleteAtOnceAreSentAgainWithoutStoppingTheTask() {
        TaskScenario queued = TaskScenario.withDeadLetterQueue();
        queued.reporter.sendsAtOnce(4);
        queued.cluster.append(P0, UNREADABLE);
        queued.worker.assign(P0);
        pollUntil(queued, () -> queued.reporter.reports().size() == 5);
        assertThat(queued.worker.preCommit().get(P0).offset()).isZero();

        queued.reporter.reports().get(4).completes();
        queued.worker.commit();

        assertThat(queued.committed(P0)).isEqualTo(1);
    }

    @Test
    void aReportThatThrowsStopsTheTaskInPutAndNeverInPreCommit() {
        scenario.cluster.append(P0, OK, OK);
        scenario.worker.assign(P0);
        scenario.worker.poll();
        scenario.reporter.refusesWith(new IllegalStateException("the producer is closed"));
        scenario.findsFault(P0, 0);
        scenario.applies(P0, 1);

        scenario.worker.commit();
        assertThat(scenario.committed(P0)).isZero();
        assertThat(scenario.outcomes.of(Outcome.APPLIED))
                .as("the other results")
                .isEqualTo(1);
        assertThatThrownBy(() -> scenario.worker.poll())
                .isInstanceOf(ConnectException.class)
                .hasMessageContaining("topic orders, partition 0, offset 0")
                .hasRootCauseMessage("the producer is closed");
    }

    /** The harness refuses a RetriableException from put. */
    @Test
    void aReportWithARetriableExceptionStopsTheTaskToo() {
        scenario.cluster.append(P0, UNREADABLE);
        scenario.worker.assign(P0);
        scenario.reporter.refusesWith(new RetriableException("the schema registry is unavailable"));

        assertThatThrownBy(() -> scenario.worker.poll()).hasMessageContaining("could not be written");
    }

    @Test
    void anInterruptDoesNotTurnACompletedReportIntoAFailedOne() {
        scenario.cluster.append(P0, UNREADABLE);
        scenario.worker.assign(P0);
        scenario.worker.poll();
        FakeDeadLetterQueue.Report report = scenario.reporter.only();
        report.completes();

        Thread.currentThread().interrupt();
        scenario.worker.poll();
        assertThat(Thread.interrupted())
                .as("the flag is kept, and cleared by this call")
                .isTrue();
        assertThat(scenario.outcomes.of(Outcome.REJECTED)).isZero();
        scenario.worker.commit();

        assertThat(scenario.committed(P0)).isEqualTo(1);
    }

    @Test
    void aRecordWithAnOutcomeIsNotReported() {
        scenario.cluster.append(P0, OK);
        scenario.worker.assign(P0);
        scenario.worker.poll();
        scenario.applies(P0, 0);
        scenario.findsFault(P0, 0);

        scenario.worker.poll();

        assertThat(scenario.reporter.reports()).isEmpty();
    }

    @Test
    void aCancelledReportStopsTheTask() {
        scenario.cluster.append(P0, UNREADABLE);
        scenario.worker.assign(P0);
        scenario.worker.poll();
        scenario.reporter.only().future().cancel(true);

        assertThatThrownBy(() -> scenario.worker.poll()).hasMessageContaining("could not be written");
    }

    @Test
    void theFirstFailureIsReported() {
        scenario.cluster.append(P0, UNREADABLE, UNREADABLE);
        scenario.worker.assign(P0);
        scenario.worker.poll();
        scenario.reporter.reports().get(0).fails(new TimeoutException("first"));
        scenario.reporter.reports().get(1).fails(new TimeoutException("second"));

        scenario.worker.preCommit();
        scenario.worker.preCommit();

        assertThatThrownBy(() -> scenario.worker.poll()).rootCause().hasMessage("first");
        assertThatThrownBy(() -> scenario.worker.poll()).rootCause().hasMessage("first");
    }

    @Test
    void stopsAtErrorWithoutTolerance() {
        TaskScenario strict = TaskScenario.strict();
        strict.cluster.append(P0, OK, UNREADABLE, OK);
        strict.worker.assign(P0);

        assertThatThrownBy(() -> strict.worker.poll())
                .isInstanceOf(ConnectException.class)
                .hasMessageContaining("topic orders, partition 0, offset 1: can't be read")
                .hasMessageContaining("errors.tolerance is none");
        strict.applies(P0, 0);
        strict.worker.stop();

        assertThat(strict.writer.accepted()).extracting(PendingRecord::offset).containsExactly(0L);
        assertThat(strict.committed(P0)).as("put has failed").isZero();
    }

    @Test
    void theTaskWaitsForTheRecordsBeforeTheOneThatStopsIt() {
        TaskScenario strict = TaskScenario.strict(new Limits(1000, 1_000_000, Duration.ZERO, Duration.ofMinutes(1)));
        strict.cluster.append(P0, OK, UNREADABLE);
        strict.worker.assign(P0);
        CompletableFuture<Void> server = CompletableFuture.runAsync(() -> {
            await().until(() -> !strict.writer.accepted().isEmpty());
            strict.applies(P0, 0);
        });

        assertThatThrownBy(() -> strict.worker.poll()).hasMessageContaining("offset 1: can't be read");

        assertThat(strict.outcomes.of(Outcome.APPLIED)).isEqualTo(1);
        assertThat(server).succeedsWithin(Duration.ofMinutes(1));
    }

    @Test
    void aRecordThatTheWriterRejectsStopsTheTaskToo() {
        TaskScenario strict = TaskScenario.strict();
        strict.cluster.append(P0, OK, OK);
        strict.worker.assign(P0);
        strict.worker.poll();
        strict.applies(P0, 0);
        strict.findsFault(P0, 1);

        assertThatThrownBy(() -> strict.worker.poll()).hasMessageContaining("offset 1: a column is missing");
        strict.worker.stop();

        assertThat(strict.committed(P0)).isEqualTo(1);
    }

    @Test
    void anErrorThatMustStopTheTaskDoesSoWhateverIsTolerated() {
        scenario.cluster.append(P0, FATAL);
        scenario.worker.assign(P0);

        assertThatThrownBy(() -> scenario.worker.poll())
                .hasMessageContaining("must stop here")
                .hasMessageContaining("errors.tolerance does not cover this");
        assertThat(scenario.reporter.reports()).isEmpty();
    }

    @Test
    void toleranceWithoutADeadLetterQueueStopsTheTask() {
        SinkTaskHarness worker = scenario.start(
                new FakeSinkTaskContext(Map.of("errors.tolerance", "all"), scenario.cluster).withReporter(null));
        scenario.cluster.append(P0, UNREADABLE);
        worker.assign(P0);

        assertThatThrownBy(worker::poll).hasMessageContaining("errors.deadletterqueue.topic.name");
    }

    private static void pollUntil(TaskScenario scenario, BooleanSupplier condition) {
        await().pollInSameThread().until(() -> {
            scenario.worker.poll();
            return condition.getAsBoolean();
        });
    }
}
