package io.effectivelyonce.sink.task;

import static io.effectivelyonce.sink.testing.SinkRecords.PARTITION;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.core.metrics.TaskMetrics;
import io.effectivelyonce.sink.testing.FakeSinkTaskContext;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkRecords;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LostRecordDetectorTest {
    private final FakeSinkTaskContext context = new FakeSinkTaskContext(Map.of());
    private OptionalLong lead = OptionalLong.empty();
    private final LostRecordDetector lost = new LostRecordDetector(context, partition -> lead, TaskMetrics.of(context));

    @BeforeEach
    void open() {
        lost.open(List.of(PARTITION));
    }

    @Test
    void detectsRemovalAfterCommittedOffsets() {
        assertThat(context.commitRequested()).isTrue();
        commit(2);

        assertThat(LogCapture.during(() -> deliver(5, 7, 5)))
                .contains("partition 0: Kafka removed offsets 2 to 4", "another Kafka cluster");
        assertThat(lost.gaps(PARTITION)).containsExactly(new CommitMetadata.Gap(2, 5));
        assertThat(count()).isEqualTo(3);
    }

    @Test
    void aNewSinkThatStartsAtTheBeginningHasLostNothing() {
        commit(5);
        deliver(5, 7, 5);

        assertThat(lost.gaps(PARTITION)).isEmpty();
    }

    @Test
    void aFirstBatchFromTheMiddleIsTakenAtOnceAndALaterLossIsSeen() {
        deliver(100, 109, 50);
        deliver(200, 201, 200);

        assertThat(lost.gaps(PARTITION)).containsExactly(new CommitMetadata.Gap(110, 200));
    }

    @Test
    void gapsAfterTheBeginningAreCompactionOrTransactions() {
        deliver(0, 3, 0);
        deliver(50, 51, 4);

        assertThat(lost.gaps(PARTITION)).isEmpty();
    }

    @Test
    void oneOffsetIsReportedButRaisesNoAlert() {
        deliver(0, 3, 0);
        deliver(5, 5, 5);

        assertThat(lost.gaps(PARTITION)).containsExactly(new CommitMetadata.Gap(4, 5));
        assertThat(count()).isZero();
    }

    @Test
    void whatTheConsumerHasPassedWithoutARecordIsNoLoss() {
        deliver(0, 3, 0);
        lead = OptionalLong.of(9);
        lost.idle();
        deliver(9, 9, 9);

        assertThat(lost.gaps(PARTITION)).isEmpty();
    }

    @Test
    void aTaskThatIsNotToldItsOffsetSaysThatItCannotTell() {
        assertThat(LogCapture.during(() -> deliver(5, 7, 5))).contains("can't tell whether");

        assertThat(count()).isZero();
    }

    @Test
    void aReplayFromOffsetZeroHasLostNothing() {
        commit(0);

        assertThat(LogCapture.during(() -> deliver(100, 299, 100))).doesNotContain("Kafka removed");
        assertThat(lost.gaps(PARTITION)).isEmpty();
        assertThat(count()).isZero();
    }

    @Test
    void pollsAreShortOnlyWhileTheTaskHasNoPartition() {
        lost.keepPollsShortWhileUnassigned();
        assertThat(context.timeout()).isNegative();

        lost.close(List.of(PARTITION));
        lost.keepPollsShortWhileUnassigned();
        assertThat(context.timeout()).isPositive();
    }

    @Test
    void detectsRemovalOfRecordsForWhichTheTaskHadNoRoom() {
        ReadMonitor monitor = new ReadMonitor(lost, Optional.empty());
        List<SinkRecord> poll = LongStream.range(0, 100)
                .mapToObj(offset -> SinkRecords.row(offset, "key", "value"))
                .toList();
        monitor.delivered(poll, Map.of(PARTITION, 20L), true);

        deliver(60, 99, 60);

        assertThat(lost.gaps(PARTITION)).containsExactly(new CommitMetadata.Gap(20, 60));
    }

    @Test
    void survivesFailedDetection() {
        ReadMonitor monitor = new ReadMonitor(
                new LostRecordDetector(
                        context,
                        partition -> {
                            throw new IllegalStateException("the metric is broken");
                        },
                        TaskMetrics.detached()),
                Optional.empty());
        monitor.opened(List.of(PARTITION));
        SinkRecord record = new SinkRecord(PARTITION.topic(), PARTITION.partition(), null, null, null, "value", 5);
        Map<TopicPartition, OffsetAndMetadata> safe = Map.of(PARTITION, new OffsetAndMetadata(5));

        assertThat(LogCapture.during(() -> monitor.delivered(List.of(record), Map.of(), true)))
                .contains("stopped looking for lost records");
        assertThat(monitor.withMetadata(safe, Map.of(PARTITION, new OffsetAndMetadata(6))))
                .isEqualTo(safe);
    }

    private void deliver(long first, long last, long beginning) {
        lead = OptionalLong.of(last + 1 - beginning);
        lost.check(Map.of(PARTITION, new OffsetSpan(first, last)));
    }

    private void commit(long offset) {
        lost.committing(Map.of(PARTITION, new OffsetAndMetadata(offset)));
    }

    private long count() {
        return context.metrics().value("lost-records-total", "").orElseThrow().longValue();
    }
}
