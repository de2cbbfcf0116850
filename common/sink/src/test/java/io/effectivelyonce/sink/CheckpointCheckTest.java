package io.effectivelyonce.sink;

import static io.effectivelyonce.sink.testing.TaskScenario.OK;
import static io.effectivelyonce.sink.testing.TaskScenario.P0;
import static io.effectivelyonce.sink.testing.TaskScenario.P1;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.TaskScenario;
import java.util.List;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how the task reads ahead when the writer suspects that the record at offset 1 is from another log. */
class CheckpointCheckTest {
    private static final long OLD = 1_000;
    private static final long NEW = 2_000;
    private static final ReadPosition MARK = new ReadPosition(4, OLD);

    private final TaskScenario scenario = TaskScenario.strict();

    @ParameterizedTest
    @CsvSource({
        "1000, 4, true", // The marked record is still there.
        "1000, 3, true", // Compaction has removed the marked record.
        "2000, 4, false",
        "2000, 3, false"
    })
    void judgesLastRecordOfCheckpoint(long timestamp, long offset, boolean confirmed) {
        scenario.cluster.append(record(0, OLD), record(1, NEW), record(2, OLD));
        scenario.cluster.append(record(offset, timestamp), record(5, NEW));
        beginCheck();

        for (int poll = 0; poll < 3; poll++) {
            scenario.worker.poll();
        }

        assertThat(scenario.writer.entry(P0, 1).assignment().confirmsCheckpointAt(MARK.offset()))
                .contains(confirmed);
        assertThat(writtenOffsets()).containsExactly(0L, 1L, 2L, offset, 5L, 1L, 2L, offset, 5L);
    }

    @Test
    void commitsOnlyOtherPartitions() {
        scenario.cluster.append(record(0, OLD), record(1, NEW), record(2, NEW));
        beginCheck();
        scenario.cluster.append(P1, OK);
        scenario.worker.assign(P1).poll().poll();
        scenario.applies(P1, 0);

        scenario.worker.commit();

        assertThat(scenario.committed(P0)).isEqualTo(1);
        assertThat(scenario.committed(P1)).isEqualTo(1);
    }

    @Test
    void endsWithRevocation() {
        scenario.cluster.append(record(0, OLD), record(1, NEW), record(2, NEW));
        beginCheck();
        scenario.worker.poll().revoke(P0);

        scenario.worker.assign(P0).poll();

        assertThat(writtenOffsets()).containsExactly(0L, 1L, 2L, 1L, 2L);
    }

    @Test
    void countsOnlyTimeOfReading() {
        long limit = CheckpointCheck.TIME_LIMIT.toNanos();
        CheckpointCheck check = new CheckpointCheck(MARK, 0);
        check.polled(limit, false);
        check.read(record(1, OLD));
        check.polled(2 * limit, true);
        check.polled(3 * limit - 1, false);
        assertThat(check.hasEnded()).isFalse();

        check.polled(3 * limit, false);

        assertThat(check.hasEnded()).isTrue();
        assertThat(check.confirmsCheckpoint()).isFalse();
        assertThat(LogCapture.during(() -> check.logResult(P0))).contains("not reached offset 4", "restart the task");
    }

    private void beginCheck() {
        scenario.worker.assign(P0).poll();
        scenario.applies(P0, 0);
        scenario.worker.commit();
        scenario.writer.entry(P0, 1).assignment().requestRewind(Rewind.toCheck(MARK));
        scenario.worker.poll();
    }

    private List<Long> writtenOffsets() {
        return scenario.writer.accepted().stream().map(PendingRecord::offset).toList();
    }

    private static SinkRecord record(long offset, long timestamp) {
        return SinkRecords.timestamped(
                timestamp, new SinkRecord(P0.topic(), P0.partition(), null, null, null, OK, offset));
    }
}
