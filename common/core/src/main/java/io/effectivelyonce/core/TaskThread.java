package io.effectivelyonce.core;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;
import org.apache.kafka.connect.errors.ConnectException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/**
 * A background thread of a task. Its log lines name the connector and the task, and a callback tells the task if the
 * thread ends with a failure.
 */
public final class TaskThread {
    private static final Logger LOG = LoggerFactory.getLogger(TaskThread.class);

    /** The work of the thread. The work throws a {@link ConnectException} to fail the task with that message. */
    public interface Work {
        void run() throws InterruptedException;
    }

    private final Thread thread;

    /** Creates the thread without starting it. */
    public TaskThread(String name, Work work, Consumer<ConnectException> onFailure) {
        this.thread = factory(name).newThread(() -> run(name, work, onFailure));
    }

    /**
     * Makes daemon threads with the caller's log context, for pools and for work whose failure doesn't fail the task.
     */
    public static ThreadFactory factory(String name) {
        Optional<Map<String, String>> logContext = Optional.ofNullable(MDC.getCopyOfContextMap());
        return work -> {
            Thread thread = new Thread(
                    () -> {
                        logContext.ifPresent(MDC::setContextMap);
                        work.run();
                    },
                    name);
            thread.setDaemon(true);
            thread.setUncaughtExceptionHandler(TaskThread::logUnexpected);
            return thread;
        };
    }

    private static void run(String name, Work work, Consumer<ConnectException> onFailure) {
        try {
            work.run();
        } catch (ConnectException e) {
            onFailure.accept(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            onFailure.accept(new ConnectException("thread " + name + " was interrupted; restart the task"));
        } catch (RuntimeException | Error e) {
            logUnexpected(Thread.currentThread(), e);
            onFailure.accept(RedactedException.taskFailure(
                    "unexpected error in thread " + name + " (" + e.getClass().getName()
                            + "); restart the task; no records are skipped",
                    e));
        }
    }

    private static void logUnexpected(Thread thread, Throwable error) {
        LOG.error("Unexpected error in thread {}", thread.getName(), RedactedException.of(error));
    }

    public void start() {
        thread.start();
    }

    /** Waits for the end of the thread, unless the caller is interrupted. Returns whether it has ended. */
    public boolean join(Duration atMost) {
        try {
            thread.join(Math.max(1, atMost.toMillis()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return !thread.isAlive();
    }

    public void interrupt() {
        thread.interrupt();
    }
}
