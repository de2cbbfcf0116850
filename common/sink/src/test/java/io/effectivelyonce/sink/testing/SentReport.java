package io.effectivelyonce.sink.testing;

import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** A report to a dead letter queue as Connect returns it: in progress at first, and complete at the next check. */
public final class SentReport implements Future<Void> {
    private boolean checked;

    @Override
    public boolean isDone() {
        boolean done = checked;
        checked = true;
        return done;
    }

    @Override
    public Void get() {
        return null;
    }

    @Override
    public Void get(long timeout, TimeUnit unit) {
        return null;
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
