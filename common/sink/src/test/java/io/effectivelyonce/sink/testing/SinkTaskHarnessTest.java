package io.effectivelyonce.sink.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;
import org.junit.jupiter.api.Test;

class SinkTaskHarnessTest {
    private static final TopicPartition PARTITION = SinkRecords.PARTITION;

    private final List<Long> delivered = new ArrayList<>();
    private final FakeCluster cluster = new FakeCluster();
    private long done = Long.MAX_VALUE;
    private RuntimeException failure;

    /** A task whose records below {@code done} have an outcome. */
    private final class RecordingTask extends SinkTask {
        @Override
        public void start(Map<String, String> props) {}

        @Override
        public void put(Collection<SinkRecord> records) {
            if (failure != null) {
                throw failure;
            }
            records.forEach(record -> delivered.add(record.kafkaOffset()));
        }

        @Override
        public Map<TopicPartition, OffsetAndMetadata> preCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {
            offsets.replaceAll((partition, next) -> new OffsetAndMetadata(Math.min(done, next.offset())));
            return offsets;
        }

        @Override
        public void stop() {}

        @Override
        public String version() {
            return "test";
        }

        void requestRewind(long offset) {
            context.offset(PARTITION, offset);
        }
    }

    private SinkTaskHarness start() {
        return SinkTaskHarness.start(RecordingTask::new, new FakeSinkTaskContext(Map.of(), cluster));
    }

    @Test
    void aRestartedTaskGetsUncommittedRecordsAgain() {
        cluster.append(PARTITION, "a", "b", "c");
        done = 1;
        SinkTaskHarness task = start().assign(PARTITION).poll();
        task.restart().assign(PARTITION).poll().close();
        assertThat(delivered).containsExactly(0L, 1L, 2L, 1L, 2L);
    }

    @Test
    void onlyAClusterCanDeliverRecordsAgain() {
        cluster.append(PARTITION, "a", "b");
        SinkTaskHarness task = start().assign(PARTITION).poll();
        ((RecordingTask) task.task()).requestRewind(1);
        task.poll();
        assertThat(delivered).containsExactly(0L, 1L, 1L);
        assertThat(task.rewinds()).isEqualTo(1);

        SinkTaskHarness other = SinkTaskHarness.start(RecordingTask::new, Map.of());
        other.put(SinkRecords.topic("orders").value("a"));
        ((RecordingTask) other.task()).requestRewind(0);
        assertThatThrownBy(other::poll)
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("only a cluster can deliver");
    }

    @Test
    void putAssignsThePartitionOfARecordAtItsOffset() {
        SinkTaskHarness task = start();
        task.write(SinkRecords.topic("orders").offset(7).value("a"));
        assertThat(task.context().assignment()).containsExactly(PARTITION);
        assertThat(task.committable()).isEqualTo(8);
    }

    @Test
    void aRetriableExceptionFailsTheTest() {
        failure = new RetriableException("later");
        assertThatThrownBy(() -> start().put(SinkRecords.topic("orders").value("a")))
                .isInstanceOf(AssertionError.class);
    }
}
