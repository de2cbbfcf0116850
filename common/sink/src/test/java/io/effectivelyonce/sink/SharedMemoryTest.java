package io.effectivelyonce.sink;

import static io.effectivelyonce.sink.testing.TaskScenario.P0;
import static io.effectivelyonce.sink.testing.TaskScenario.P1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.core.memory.MemoryPool;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.TaskScenario;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.runtime.InternalSinkRecord;
import org.apache.kafka.connect.runtime.SinkTaskRuntime;
import org.apache.kafka.connect.runtime.SinkTaskRuntime.FetchedRecord;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.storage.StringConverter;
import org.junit.jupiter.api.Test;

/** Tests how tasks share a pool that has room for 80 records, and what they keep of a record. */
class SharedMemoryTest {
    /** A scenario's task counts a text four times, and so a little more than 100 kB for this one. */
    private static final String VALUE = "x".repeat(25_000);

    private static final long RECORD = 100_000;

    private final MemoryPool pool = new MemoryPool(80 * RECORD);

    @Test
    void sharesPoolEqually() {
        TaskScenario first = start(Long.MAX_VALUE);
        TaskScenario second = start(Long.MAX_VALUE);

        assertThat(fill(first, VALUE)).isEqualTo(40);
        assertThat(fill(second, VALUE)).isEqualTo(40);
    }

    @Test
    void keepsOwnLimitAsCeiling() {
        assertThat(fill(start(5 * RECORD), VALUE)).isEqualTo(5);
    }

    @Test
    void givesLateTasksWhatIsFreeOrAQuarterOfTheirShare() {
        assertThat(fill(start(60 * RECORD), VALUE)).isEqualTo(60);
        assertThat(fill(start(60 * RECORD), VALUE)).isEqualTo(20);
        assertThat(fill(start(60 * RECORD), VALUE)).isEqualTo(7);
    }

    @Test
    void freesShareOfStoppedTask() {
        TaskScenario first = start(Long.MAX_VALUE);
        fill(first, VALUE);
        TaskScenario second = start(Long.MAX_VALUE);
        assertThat(fill(second, VALUE)).isEqualTo(10);

        first.worker.stop();
        second.worker.poll();

        assertThat(fill(second, VALUE)).isEqualTo(70);
    }

    @Test
    void takesOnePollAtATimeFromExhaustedPool() {
        IntStream.range(0, 1_000).forEach(other -> pool.join().update(RECORD));
        TaskScenario task = start(Long.MAX_VALUE);
        task.cluster.append(P0, VALUE, VALUE, VALUE, VALUE);

        for (int offset = 0; offset < 4; offset += 2) {
            assertThat(task.worker.poll(2).paused()).containsExactly(P0);
            task.applies(P0, offset, offset + 1);
            assertThat(task.worker.poll().paused()).isEmpty();
        }

        assertThat(task.outcomes.of(Outcome.APPLIED)).isEqualTo(4);
    }

    @Test
    void takesOnlyPartOfHugePollAndReadsTheRestLater() {
        TaskScenario task = start(Long.MAX_VALUE);
        IntStream.range(0, 100).forEach(offset -> task.cluster.append(P0, VALUE));

        assertThat(task.worker.poll().paused()).containsExactly(P0);
        int taken = task.writer.accepted().size();
        assertThat(taken).isBetween(75, 80);
        task.applies(P0, LongStream.range(0, taken).toArray());
        task.worker.commit();
        assertThat(task.committed(P0)).as("before Connect has sought").isEqualTo(taken);

        task.worker.poll().poll();
        assertThat(task.writer.accepted())
                .extracting(PendingRecord::offset)
                .containsExactlyElementsOf(LongStream.range(0, 100).boxed().toList());
    }

    @Test
    void limitsHeldUpRecordsOfManyPartitionsAndContinuesWithOthers() {
        TaskScenario task = start(Long.MAX_VALUE);
        for (TopicPartition failing : assignThirtyMore(task)) {
            IntStream.range(0, 20).forEach(offset -> task.cluster.append(failing, VALUE));
            task.worker.poll();
            task.writer.holdUp(task.writer.accepted());
            task.worker.poll();
        }
        assertThat(task.writer.accepted()).as("of 600 records").hasSizeLessThan(140);

        for (int offset = 0; offset < 50; offset++) {
            task.cluster.append(P0, VALUE);
            task.worker.poll();
            task.applies(P0, offset);
            task.worker.poll();
        }
        task.worker.commit();
        assertThat(task.committed(P0)).isEqualTo(50);
        assertThat(task.reporter.reports()).isEmpty();
    }

    @Test
    void pausesAllPartitionsAtTwiceThePool() {
        TaskScenario task = start(Long.MAX_VALUE);
        for (TopicPartition failing : assignThirtyMore(task)) {
            task.cluster.append(failing, VALUE.repeat(10));
            task.worker.poll();
            task.writer.holdUp(task.writer.accepted());
            task.worker.poll();
        }

        assertThat(task.writer.accepted()).hasSize(16);
        assertThat(task.worker.paused()).hasSize(31);
    }

    /** Connect regards the offset of a seek as committed, and commits it again together with other partitions. */
    @Test
    void commitsNoOffsetOfSeekPastPendingRecords() {
        TaskScenario task = start(Long.MAX_VALUE);
        task.writer.keepsBySteps();
        task.worker.assign(P1);
        IntStream.range(0, 100).forEach(offset -> task.cluster.append(P0, VALUE));
        task.cluster.append(P1, TaskScenario.OK);
        task.worker.poll().poll();
        task.applies(P0, LongStream.range(1, task.writer.accepted().size()).toArray());
        task.worker.poll().poll();
        task.applies(P1, 0);
        task.worker.poll();
        task.writer.keeps(P1, 1);

        task.worker.commit();

        assertThat(task.committed(P1)).isEqualTo(1);
        assertThat(task.committed(P0)).isZero();
    }

    /** A lack of memory can fail {@code preCommit}, and Connect then goes back only to the offset of the seek. */
    @Test
    void readsPendingRecordsAgainWhenConnectGoesBackToSeek() {
        TaskScenario task = start(Long.MAX_VALUE);
        IntStream.range(0, 100).forEach(offset -> task.cluster.append(P0, VALUE));
        task.worker.poll();
        task.applies(P0, LongStream.range(1, task.writer.accepted().size()).toArray());
        task.worker.poll().poll();
        assertThat(task.writer.accepted()).hasSize(100);

        task.worker.goBackToLastCommitted();
        task.worker.poll().poll().commit();

        assertThat(task.committed(P0)).isZero();
        assertThat(task.writer.accepted().get(100).offset()).isZero();
    }

    @Test
    void countsUnconfirmedDeadLetters() {
        assertThat(fill(start(RECORD), TaskScenario.UNREADABLE)).isBetween(20, 35);
    }

    @Test
    void dropsParsedValueAndKeepsBytesForDeadLetter() {
        FetchedRecord fetched = new FetchedRecord(P0, 7, null, VALUE.getBytes(StandardCharsets.UTF_8));

        SinkRecord kept = keepEncoded(SinkTaskRuntime.convert(fetched, new StringConverter()));

        assertThat(kept.value()).isNull();
        assertThat(kept.originalKafkaOffset()).isEqualTo(7);
        assertThat(((InternalSinkRecord) kept).context().original()).isSameAs(fetched);
    }

    @Test
    void keepsValueOfRecordWithoutBytes() {
        assertThat(keepEncoded(SinkRecords.newTopic().value(VALUE)).value()).isEqualTo(VALUE);
    }

    @Test
    void blamesNoRecordForOtherLackOfMemory() {
        OutOfMemoryError error = new OutOfMemoryError("Metaspace");

        assertThatThrownBy(() -> MemoryErrorClassifier.exception(error)).isSameAs(error);
    }

    private static SinkRecord keepEncoded(SinkRecord record) {
        return new RecordMemory()
                .keep(record, new RecordConverter.Converted<>("encoded", 0, false))
                .record();
    }

    private TaskScenario start(long ceiling) {
        TaskScenario task = TaskScenario.tolerant(new Limits(1_000, ceiling, Duration.ZERO, Duration.ZERO, pool));
        task.worker.assign(P0);
        return task;
    }

    private static TopicPartition[] assignThirtyMore(TaskScenario task) {
        TopicPartition[] more = IntStream.range(0, 30)
                .mapToObj(partition -> new TopicPartition("failing", partition))
                .toArray(TopicPartition[]::new);
        task.worker.assign(more);
        return more;
    }

    /** Returns how many more records the task takes before it pauses its partition. */
    private static int fill(TaskScenario task, String value) {
        int taken = 0;
        while (task.worker.paused().isEmpty()) {
            task.cluster.append(P0, value);
            task.worker.poll();
            taken++;
        }
        return taken;
    }
}
