package io.effectivelyonce.sink.testing;

import io.effectivelyonce.sink.task.WithoutConsumer;
import java.util.Collection;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;
import org.apache.kafka.connect.sink.SinkTaskContext;

/**
 * Passes Connect's calls on to a task. A subclass sees what the task throws, which Connect would wrap, postpone or only
 * log.
 */
public abstract class ObservedTask extends SinkTask {
    private final SinkTask task;
    private final Map<String, String> config;
    private boolean failsNextPreCommit;

    protected ObservedTask(SinkTask task, Map<String, String> config) {
        this.task = task;
        this.config = config;
    }

    /** Whether a task that finds no state may read the records before its start. */
    protected boolean mayLookBack() {
        return false;
    }

    /** Called before Connect gets the exception. */
    protected abstract void threw(Throwable error);

    /**
     * Makes Connect see an exception from the next {@code preCommit}, after which it goes back to the committed
     * offsets.
     */
    public final void failNextPreCommit() {
        failsNextPreCommit = true;
    }

    @Override
    public void initialize(SinkTaskContext given) {
        task.initialize(given);
    }

    @Override
    public void start(Map<String, String> ofConnect) {
        if (!mayLookBack()) {
            WithoutConsumer.run(task);
        }
        run(() -> task.start(ReadCommitted.addedTo(config)));
    }

    @Override
    public void open(Collection<TopicPartition> partitions) {
        run(() -> task.open(partitions));
    }

    @Override
    public void put(Collection<SinkRecord> records) {
        run(() -> task.put(records));
    }

    @Override
    public Map<TopicPartition, OffsetAndMetadata> preCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {
        Map<TopicPartition, OffsetAndMetadata> safe = call(() -> task.preCommit(offsets));
        if (failsNextPreCommit) {
            failsNextPreCommit = false;
            throw new IllegalStateException("the test fails this commit");
        }
        return safe;
    }

    @Override
    public void close(Collection<TopicPartition> partitions) {
        run(() -> task.close(partitions));
    }

    @Override
    public void stop() {
        run(task::stop);
    }

    @Override
    public String version() {
        return "test";
    }

    private void run(Runnable work) {
        call(() -> {
            work.run();
            return null;
        });
    }

    private <T> T call(Supplier<T> work) {
        try {
            return work.get();
        } catch (RuntimeException | Error e) {
            threw(e);
            throw e;
        }
    }
}
