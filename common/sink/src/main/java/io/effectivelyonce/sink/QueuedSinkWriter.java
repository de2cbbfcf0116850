package io.effectivelyonce.sink;

import io.effectivelyonce.core.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * A writer whose threads report to the task through a {@link ResultQueue}.
 *
 * @param <E> what a record is converted to
 */
public abstract class QueuedSinkWriter<E> implements SinkWriter<E> {
    protected final ResultQueue<E> results;
    private final Scheduler scheduler;

    protected QueuedSinkWriter() {
        this(Scheduler.system());
    }

    protected QueuedSinkWriter(Scheduler scheduler) {
        this.results = new ResultQueue<>(scheduler);
        this.scheduler = scheduler;
    }

    @Override
    public final Scheduler scheduler() {
        return scheduler;
    }

    @Override
    public List<WriteResult<E>> takeResults() {
        return results.takeResults();
    }

    @Override
    public final boolean awaitResults(Duration atMost) throws InterruptedException {
        return results.awaitResults(atMost);
    }

    @Override
    public final Optional<ConnectException> failure() {
        return results.failure();
    }
}
