package io.effectivelyonce.sink.simulation;

import static io.effectivelyonce.sink.simulation.SimulatedScheduler.SECOND;

import io.effectivelyonce.sink.testing.FakeCluster;
import io.effectivelyonce.sink.testing.ObservedTask;
import java.util.AbstractCollection;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.runtime.SinkTaskRuntime;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;

/** A worker with one task, which Kafka's own {@code WorkerSinkTask} runs on a simulated thread. */
final class SimulatedWorker {
    final SimulatedScheduler.Jvm jvm = new SimulatedScheduler.Jvm();
    final SimulatedConsumer consumer;

    /** The partitions that the task has opened and not closed yet. */
    final Set<TopicPartition> open = new HashSet<>();

    boolean ended;

    private final SimulatedConnect connect;
    private final SimulatedScheduler scheduler;
    private final String name;
    private Optional<SinkTaskRuntime> started = Optional.empty();
    private Optional<Throwable> thrown = Optional.empty();
    private boolean seeksBack;

    /** @param task the task's number, which its successors have too */
    SimulatedWorker(SimulatedConnect connect, int task, String name) {
        this.connect = connect;
        this.scheduler = connect.scheduler;
        this.name = name;
        this.consumer = new SimulatedConsumer(connect, task, name);
        jvm.skew = scheduler.random().nextBoolean() ? 0 : scheduler.random().nextLong(3 * SECOND);
    }

    void run() {
        if (!consumer.leaving) {
            Optional<Throwable> failure = new Task(connect.sink.newTask(name, jvm)).runtime.run();
            // Connect has caught the error with which the scheduler ends the thread of a dead process.
            scheduler.checkAlive();
            failure.ifPresent(error -> {
                connect.history.note(name, "fails", thrown.orElse(error).getMessage());
                connect.sink.taskFailed(thrown.orElse(error));
            });
        }
        connect.group.releaseAll(consumer);
        connect.history.note(name, "has stopped", "");
        ended = true;
    }

    void requestStop() {
        consumer.leaving = true;
        started.ifPresent(SinkTaskRuntime::requestStop);
    }

    void setPaused(boolean paused) {
        started.ifPresent(runtime -> runtime.setPaused(paused));
    }

    void seekBack() {
        seeksBack = true;
    }

    private Future<Void> report(SinkRecord transformed, Throwable error) {
        SinkRecord original =
                connect.cluster.log(FakeCluster.partitionOf(transformed)).get((int) transformed.originalKafkaOffset());
        return connect.deadLetters.send(name, jvm, original, error);
    }

    /** Lets other threads run now and then while the task converts these records. */
    private final class SlowRecords extends AbstractCollection<SinkRecord> {
        private final Collection<SinkRecord> records;

        SlowRecords(Collection<SinkRecord> records) {
            this.records = records;
        }

        @Override
        public Iterator<SinkRecord> iterator() {
            return records.stream().map(this::afterPause).iterator();
        }

        private SinkRecord afterPause(SinkRecord record) {
            if (scheduler.random().nextInt(16) == 0) {
                consumer.step(SECOND / 100);
            }
            return record;
        }

        @Override
        public int size() {
            return records.size();
        }
    }

    private final class Task extends ObservedTask {
        final SinkTaskRuntime runtime;

        Task(SinkTask task) {
            super(task, connect.config);
            runtime = new SinkTaskRuntime(
                    this, connect.config, consumer, SimulatedWorker.this::report, () -> scheduler.now() / 1_000_000);
        }

        @Override
        public void start(Map<String, String> ofConnect) {
            started = Optional.of(runtime);
            if (connect.isPaused()) {
                runtime.setPaused(true);
            }
            super.start(ofConnect);
        }

        @Override
        public void open(Collection<TopicPartition> partitions) {
            open.addAll(partitions);
            super.open(partitions);
        }

        @Override
        public void put(Collection<SinkRecord> records) {
            super.put(new SlowRecords(records));
        }

        @Override
        public void close(Collection<TopicPartition> partitions) {
            super.close(partitions);
            open.removeAll(partitions);
        }

        /**
         * The text of the task's notes follows the real clock, and Connect commits whenever it changes. So here the
         * seed decides that.
         */
        @Override
        public Map<TopicPartition, OffsetAndMetadata> preCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {
            if (seeksBack) {
                seeksBack = false;
                connect.history.note(name, "has its commit failed by Connect", "");
                offsets.keySet().forEach(connect.sink::begunAnew);
                failNextPreCommit();
            }
            Map<TopicPartition, OffsetAndMetadata> safe = new HashMap<>(super.preCommit(offsets));
            String note = scheduler.random().nextInt(8) == 0 ? "a note" : "";
            safe.replaceAll((partition, next) -> new OffsetAndMetadata(next.offset(), note));
            return safe;
        }

        /** Anything but a {@link ConnectException} is a bug, or a check that has failed. */
        @Override
        protected void threw(Throwable error) {
            if (!(error instanceof ConnectException)) {
                scheduler.fail(error);
            }
            thrown = Optional.of(error);
        }
    }
}
