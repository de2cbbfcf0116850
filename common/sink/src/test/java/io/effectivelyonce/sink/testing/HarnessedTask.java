package io.effectivelyonce.sink.testing;

import java.util.Collection;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.runtime.WorkerSinkTaskContext;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;
import org.apache.kafka.connect.sink.SinkTaskContext;

/**
 * The task of a {@link SinkTaskHarness}. It gets the test's context, and the test gets its exceptions as they were
 * thrown.
 */
final class HarnessedTask extends ObservedTask {
    private final FakeSinkTaskContext ofTest;
    private Throwable thrown;
    private boolean hidesFailure;
    private boolean putFailed;

    HarnessedTask(SinkTask task, FakeSinkTaskContext ofTest) {
        super(task, ofTest.configs());
        this.ofTest = ofTest;
    }

    @Override
    public void initialize(SinkTaskContext ofConnect) {
        ofTest.attach((WorkerSinkTaskContext) ofConnect);
        super.initialize(ofTest);
    }

    @Override
    public void put(Collection<SinkRecord> records) {
        ofTest.clearTimeout();
        try {
            super.put(records);
        } catch (RuntimeException e) {
            if (e instanceof RetriableException) {
                thrown =
                        new AssertionError("Connect would deliver records again that the task has already accepted", e);
            }
            if (!hidesFailure) {
                putFailed = true;
                throw e;
            }
        }
    }

    @Override
    protected boolean mayLookBack() {
        return ofTest.cluster().hasHistory();
    }

    @Override
    protected void threw(Throwable error) {
        thrown = thrown == null ? error : thrown;
    }

    /** Whether Connect has seen {@code put} fail. It then keeps the records, and must get no others. */
    boolean putFailed() {
        return putFailed;
    }

    /**
     * Lets Connect take a step on the caller's thread, and throws what the task has thrown in it.
     *
     * @param hideFailure whether Connect goes on as if {@code put} had succeeded
     */
    void step(boolean hideFailure, Runnable ofConnect) {
        ofTest.enter();
        hidesFailure = hideFailure;
        thrown = null;
        try {
            ofConnect.run();
        } catch (RuntimeException e) {
            threw(e);
        }
        if (thrown instanceof Error error) {
            throw error;
        }
        if (thrown instanceof RuntimeException exception) {
            throw exception;
        }
    }
}
