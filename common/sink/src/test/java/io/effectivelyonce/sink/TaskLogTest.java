package io.effectivelyonce.sink;

import static io.effectivelyonce.sink.testing.TaskScenario.BUG;
import static io.effectivelyonce.sink.testing.TaskScenario.FILTERED;
import static io.effectivelyonce.sink.testing.TaskScenario.OK;
import static io.effectivelyonce.sink.testing.TaskScenario.P0;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.TaskScenario;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.event.Level;

/** Tests the lines that all sinks log at DEBUG and TRACE. */
class TaskLogTest {
    private final TaskScenario scenario = TaskScenario.tolerant(TaskScenario.limitedTo(2));
    private final LogCapture log = new LogCapture();

    @BeforeEach
    void raiseLevel() {
        List.of(StartedSinkTask.class, Backpressure.class, CommittableOffsets.class, Rewinder.class)
                .forEach(type -> log.withLevel(type.getName(), Level.TRACE));
        scenario.worker.assign(P0);
    }

    @AfterEach
    void restoreLevel() {
        log.close();
    }

    @Test
    void logsPauseCommitAndRewindWithReasons() {
        scenario.cluster.append(P0, OK, OK, FILTERED);
        scenario.worker.poll();
        scenario.applies(P0, 0);
        scenario.worker.poll();
        scenario.worker.commit();
        scenario.writer.forgetsFrom(P0, 0);
        scenario.worker.poll();

        assertThat(log.text())
                .containsSubsequence(
                        "Record orders-0@2: filtered",
                        "Handing 2 records [orders-0@0..1] to the writer, of 3 polled",
                        "Pausing [orders-0]: the task is full",
                        "Record orders-0@0: applied",
                        "Resuming [orders-0]",
                        "Committing offset 1 of orders-0, read up to 3: the record at that offset has no outcome yet",
                        "Rewinding orders-0 to offset 0: the server has lost commits");
    }

    @Test
    void blamesServerOnlyForLostCommits() {
        scenario.cluster.append(P0, OK);
        scenario.worker.poll();
        scenario.writer.entry(P0, 0).assignment().requestRewind(Rewind.toCheck(new ReadPosition(0, 0)));
        scenario.worker.poll();
        scenario.worker.poll();

        assertThat(log.text())
                .containsSubsequence(
                        "Rewinding orders-0 to offset 0: a checkpoint has to be checked",
                        "Rewinding orders-0 to offset 0: the checkpoint has been checked")
                .doesNotContain("lost commits");
    }

    @Test
    void keepsFramesOfUnexpectedException() {
        scenario.cluster.append(P0, BUG);

        assertThatThrownBy(scenario.worker::poll).hasNoCause().hasStackTraceContaining("TaskScenario.read");
    }
}
