package io.effectivelyonce.sink;

import io.effectivelyonce.core.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * Hands results from the threads of a writer to the task thread. This class is thread-safe.
 *
 * @param <E> what a record is converted to
 */
public final class ResultQueue<E> {
    private final Scheduler scheduler;
    private List<WriteResult<E>> results = new ArrayList<>();
    private ConnectException failure;

    public ResultQueue(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    /** Adds results that the server has confirmed. */
    public synchronized void put(Collection<? extends WriteResult<E>> confirmed) {
        results.addAll(confirmed);
        notifyAll();
    }

    /**
     * Reports that no further work is possible. Only the first reason is kept, because later failures follow from the
     * first.
     */
    public synchronized void fail(ConnectException why) {
        if (failure == null) {
            failure = why;
            notifyAll();
        }
    }

    /** See {@link SinkWriter#takeResults()}. */
    public synchronized List<WriteResult<E>> takeResults() {
        List<WriteResult<E>> taken = results;
        results = new ArrayList<>();
        return taken;
    }

    /** See {@link SinkWriter#failure()}. */
    public synchronized Optional<ConnectException> failure() {
        return Optional.ofNullable(failure);
    }

    /** See {@link SinkWriter#awaitResults(Duration)}. */
    public boolean awaitResults(Duration atMost) throws InterruptedException {
        return scheduler.await(this, () -> !results.isEmpty() || failure != null, atMost);
    }
}
