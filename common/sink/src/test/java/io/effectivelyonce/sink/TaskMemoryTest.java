package io.effectivelyonce.sink;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.sink.testing.FakeSinkTaskContext;
import io.effectivelyonce.sink.testing.LiveHeap;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTaskContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that the memory of a task doesn't grow with the number of processed records. */
@Tag("system")
class TaskMemoryTest {
    private static final int PARTITIONS = 1_000;
    private static final int RECORDS_A_SECOND = 10;
    private static final int SECONDS_OF_AN_HOUR = 3_600;
    private static final int POLL_EVERY = 5;
    private static final int COMMIT_EVERY = 60;

    /** The tolerance. One long for each record of the day would be fourteen times as much. */
    private static final long NOISE = 1 << 20;

    @Test
    void aDayWithAThousandPartitionsNeedsNoMoreMemoryThanAnHour() {
        Day day = new Day(Long.getLong("seed", 22));
        day.passHours(1);
        long afterAnHour = LiveHeap.bytes();

        day.passHours(23);

        assertThat(LiveHeap.bytes() - afterAnHour).as("bytes added in 23 hours").isLessThan(NOISE);
        day.end();
        assertThat(day.task.preCommit(day.delivered)).isEqualTo(day.delivered);
        assertThat(day.records).isEqualTo(24L * SECONDS_OF_AN_HOUR * RECORDS_A_SECOND);
    }

    /**
     * A stream of records with every outcome, completed out of order. Each hour a rebalance revokes some partitions and
     * assigns them again.
     */
    private static final class Day {
        private final Random random;
        private final List<TopicPartition> partitions = IntStream.range(0, PARTITIONS)
                .mapToObj(number -> new TopicPartition("orders", number))
                .toList();
        private final long[] next = new long[PARTITIONS];
        private final Map<TopicPartition, OffsetAndMetadata> delivered = new HashMap<>();
        private final SlowWriter writer;
        private final StartedSinkTask<String> task;
        private long records;

        Day(long seed) {
            random = new Random(seed);
            writer = new SlowWriter(random);
            SinkTaskContext context = new FakeSinkTaskContext(Map.of("errors.tolerance", "all"))
                    .assign(partitions)
                    .withReporter((record, error) -> CompletableFuture.completedFuture(null));
            task = new StartedSinkTask<>(
                    context,
                    record -> random.nextInt(10) == 0
                            ? new RecordConverter.Filtered<>()
                            : new RecordConverter.Converted<>((String) record.value(), 100),
                    writer,
                    ErrorTolerance.of(context.configs(), context),
                    new Limits(100_000, Long.MAX_VALUE, Duration.ZERO, Duration.ZERO),
                    new OutcomeMetrics());
            task.open(partitions);
        }

        void passHours(int hours) {
            for (int hour = 0; hour < hours; hour++) {
                for (int second = 0; second < SECONDS_OF_AN_HOUR; second += POLL_EVERY) {
                    task.put(coming());
                    if (second % COMMIT_EVERY == 0) {
                        task.preCommit(Map.copyOf(delivered));
                    }
                }
                rebalance();
            }
        }

        private List<SinkRecord> coming() {
            List<SinkRecord> coming = new ArrayList<>();
            for (int i = 0; i < POLL_EVERY * RECORDS_A_SECOND; i++) {
                int number = random.nextInt(PARTITIONS);
                long offset = next[number]++;
                TopicPartition partition = partitions.get(number);
                delivered.put(partition, new OffsetAndMetadata(offset + 1));
                records++;
                coming.add(new SinkRecord(
                        partition.topic(),
                        number,
                        null,
                        "key",
                        null,
                        "value " + offset,
                        offset,
                        0L,
                        TimestampType.CREATE_TIME));
            }
            return coming;
        }

        private void rebalance() {
            writer.settleAll();
            task.put(List.of());
            List<TopicPartition> moved = partitions.subList(0, PARTITIONS / 2);
            task.preCommit(Map.copyOf(delivered));
            task.close(moved);
            task.open(moved);
        }

        void end() {
            writer.settleAll();
            task.put(List.of());
        }
    }

    /** Completes records after some time, in random order. */
    private static final class SlowWriter implements SinkWriter<String> {
        private static final int HELD = 50;
        private static final Outcome[] OUTCOMES = {Outcome.APPLIED, Outcome.DUPLICATE, Outcome.STALE};

        private final Random random;
        private List<PendingRecord<String>> held = new ArrayList<>();
        private List<WriteResult<String>> results = new ArrayList<>();

        SlowWriter(Random random) {
            this.random = random;
        }

        @Override
        public void write(List<PendingRecord<String>> entries) {
            held.addAll(entries);
            Collections.shuffle(held, random);
            settleDownTo(HELD);
        }

        void settleAll() {
            settleDownTo(0);
        }

        private void settleDownTo(int size) {
            while (held.size() > size) {
                PendingRecord<String> entry = held.remove(held.size() - 1);
                results.add(
                        random.nextInt(10) == 0
                                ? new WriteResult.Rejected<>(entry, new RecordException("a column is missing"))
                                : new WriteResult.Done<>(entry, OUTCOMES[random.nextInt(OUTCOMES.length)]));
            }
        }

        @Override
        public List<WriteResult<String>> takeResults() {
            List<WriteResult<String>> taken = results;
            results = new ArrayList<>();
            return taken;
        }

        @Override
        public boolean awaitResults(Duration atMost) {
            return !results.isEmpty();
        }

        @Override
        public Optional<ConnectException> failure() {
            return Optional.empty();
        }

        @Override
        public void revoke(Set<PartitionAssignment> ended, Duration atMost) {
            held.removeIf(entry -> ended.contains(entry.assignment()));
        }

        @Override
        public void close(Duration atMost) {}
    }
}
