package io.effectivelyonce.sink.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;

/**
 * Takes a sink's real task, with its own threads and its real server, through steps that a seed chooses. After each
 * step, the invalid records below the committed offsets must be in the dead letter queue, and the server must have an
 * effect for each of the others.
 */
final class RandomSteps implements AutoCloseable {
    /** The sink under test, with its server. */
    interface Sink {
        /** A record that has an effect of its own, or that the sink rejects. */
        SinkRecord record(TopicPartition partition, long offset, boolean valid);

        long effects();

        void setConnected(boolean connected);
    }

    private enum Step {
        POLL,
        COMMIT,
        REBALANCE_EAGERLY,
        REBALANCE_COOPERATIVELY,
        LOSE,
        PAUSE_OR_RESUME,
        RESTART,
        FAIL_NEXT_COMMIT,
        DISCONNECT_OR_RECONNECT,
        END_DEAD_LETTER
    }

    private static final int FIRST_OFFSET = 100;

    private final Supplier<SinkTask> task;
    private final Map<String, String> config;
    private final List<TopicPartition> partitions;
    private final Sink sink;
    private final SplittableRandom random;
    private final FakeCluster cluster = new FakeCluster();
    private final FakeDeadLetterQueue queue = new FakeDeadLetterQueue();
    private final Set<SinkRecord> invalid = new HashSet<>();
    private final List<Step> taken = new ArrayList<>();
    private SinkTaskHarness running;
    private boolean connected = true;
    private boolean queueMayFail = true;
    private long knownEffects;

    RandomSteps(Supplier<SinkTask> task, Map<String, String> config, Sink sink, long seed) {
        this.task = task;
        this.config = config;
        this.sink = sink;
        this.random = new SplittableRandom(seed);
        this.partitions =
                List.of(new TopicPartition(config.get("topics"), 0), new TopicPartition(config.get("topics"), 1));
        partitions.forEach(partition -> cluster.beginAt(partition, FIRST_OFFSET));
        queue.whenAwaited(this::end);
        start();
    }

    private void start() {
        running = SinkTaskHarness.start(task, new FakeSinkTaskContext(config, cluster).withReporter(queue));
        running.assign(partitions.toArray(TopicPartition[]::new));
    }

    /** Appends a record and polls before each of this many steps. */
    void take(int steps) {
        for (int i = 0; i < steps; i++) {
            TopicPartition partition = partitions.get(random.nextInt(partitions.size()));
            boolean valid = random.nextInt(6) > 0;
            SinkRecord record = sink.record(partition, cluster.end(partition), valid);
            cluster.append(record);
            if (!valid) {
                invalid.add(record);
            }
            takeAndCheck(Step.POLL);
            takeAndCheck(Step.values()[random.nextInt(Step.values().length)]);
        }
    }

    /** Ends all faults. The sink must then commit all records, and each valid one must have exactly one effect. */
    void finish() {
        queueMayFail = false;
        if (!connected) {
            takeAndCheck(Step.DISCONNECT_OR_RECONNECT);
        }
        takeAndCheck(Step.RESTART);
        Waiting.await().pollInSameThread().until(() -> {
            takeAndCheck(Step.POLL);
            takeAndCheck(Step.COMMIT);
            return partitions.stream().allMatch(partition -> cluster.committed(partition) == cluster.end(partition));
        });
        assertThat(sink.effects()).isEqualTo(committed().size() - invalid.size());
    }

    private void takeAndCheck(Step step) {
        taken.add(step);
        try {
            perform(step, partitions.get(random.nextInt(partitions.size())));
        } catch (ConnectException e) {
            restartAfter(e);
        }
        List<SinkRecord> committed = committed();
        assertThat(committed.stream().filter(invalid::contains))
                .as("the invalid records below the committed offsets after %s", taken)
                .allMatch(this::isInQueue);
        long valid =
                committed.stream().filter(record -> !invalid.contains(record)).count();
        if (valid > knownEffects) {
            knownEffects = sink.effects();
            assertThat(knownEffects).as("the effects after %s", taken).isGreaterThanOrEqualTo(valid);
        }
    }

    private void perform(Step step, TopicPartition partition) {
        TopicPartition[] assigned = running.context().assignment().toArray(TopicPartition[]::new);
        switch (step) {
            case POLL -> running.poll(random.nextInt(1, 6));
            case COMMIT -> running.commit();
            case REBALANCE_EAGERLY -> running.revokeAndAssignAgain(assigned);
            case REBALANCE_COOPERATIVELY -> {
                if (List.of(assigned).contains(partition)) {
                    running.revoke(partition);
                } else {
                    running.assign(partition);
                }
            }
            case LOSE -> {
                running.lose(assigned);
                running.assign(partitions.toArray(TopicPartition[]::new));
            }
            case PAUSE_OR_RESUME -> running.setPaused(random.nextInt(3) == 0);
            case RESTART -> {
                running.stop();
                start();
            }
            case FAIL_NEXT_COMMIT -> running.failNextCommit();
            case DISCONNECT_OR_RECONNECT -> {
                connected = !connected;
                sink.setConnected(connected);
            }
            case END_DEAD_LETTER ->
                queue.reports().stream()
                        .filter(report -> !report.future().isDone())
                        .findFirst()
                        .ifPresent(this::end);
        }
    }

    private void end(FakeDeadLetterQueue.Report report) {
        if (queueMayFail && random.nextInt(4) == 0) {
            report.fails(new TimeoutException("the queue is unavailable"));
        } else {
            report.completes();
        }
    }

    /**
     * Only the dead letter queue may make a task fail. Connect may meet a failed report again while it stops the task.
     */
    private void restartAfter(ConnectException failure) {
        assertThat(failure).hasRootCauseMessage("the queue is unavailable");
        try {
            running.stop();
        } catch (ConnectException again) {
            assertThat(again).hasRootCauseMessage("the queue is unavailable");
        }
        start();
    }

    private boolean isInQueue(SinkRecord record) {
        return queue.reports().stream()
                .anyMatch(report -> report.record().equals(record)
                        && report.future().isDone()
                        && !report.future().isCompletedExceptionally());
    }

    private List<SinkRecord> committed() {
        List<SinkRecord> records = new ArrayList<>();
        for (TopicPartition partition : partitions) {
            records.addAll(cluster.log(partition).subList(FIRST_OFFSET, (int) cluster.committed(partition)));
        }
        return records;
    }

    @Override
    public void close() {
        queueMayFail = false;
        running.stop();
    }
}
