package io.effectivelyonce.sink.testing;

import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * A report to a dead letter queue that is in progress when the task first checks it, and complete at the next check.
 */
final class SentReport implements Future<Void> {
    private boolean returned;
    private boolean done;

    /** To be called when Connect, which checks the report too, has returned it to the task. */
    void returnedToTask() {
        returned = true;
    }

    @Override
    public boolean isDone() {
        boolean before = done;
        done |= returned;
        return before;
    }

    @Override
    public Void get() {
        done = true;
        return null;
    }

    @Override
    public Void get(long timeout, TimeUnit unit) {
        return get();
    }

    @Override
    public boolean cancel(boolean mayInterruptIfRunning) {
        return false;
    }

    @Override
    public boolean isCancelled() {
        return false;
    }
}
