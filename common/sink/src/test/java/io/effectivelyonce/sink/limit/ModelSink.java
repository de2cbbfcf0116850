package io.effectivelyonce.sink.limit;

import io.effectivelyonce.core.Backoff;
import io.effectivelyonce.core.metrics.TaskMetrics;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.SplittableRandom;

/**
 * Tasks with an endless backlog, whose threads use their limits as those of the sinks do. Times are seconds on a
 * virtual clock.
 */
final class ModelSink {
    /** The time for a request and its response on the network. */
    private static final double ROUND_TRIP = 0.001;

    /**
     * The options of a sink.
     *
     * @param waitsForRoom whether a thread waits until its request fits; otherwise the threads share the limit evenly
     */
    record Options(int tasks, int threads, int batch, double timeout, boolean waitsForRoom) {
        Options withTasks(int count) {
            return new Options(count, threads, batch, timeout, waitsForRoom);
        }

        int ceiling() {
            return threads * batch;
        }
    }

    private record Event(double at, long number, Runnable action) {}

    private record Task(InFlightLimit limit, Deque<Backoff> waiting) {}

    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingDouble(Event::at).thenComparingLong(Event::number));
    private final List<Task> tasks = new ArrayList<>();
    private final Options options;
    private final ServerModel server;
    private final SplittableRandom random;
    private double now;
    private long eventCount;
    private long confirmed;

    ModelSink(Options options, ServerModel server, long seed) {
        this.options = options;
        this.server = server;
        this.random = new SplittableRandom(seed);
        for (int i = 0; i < options.tasks(); i++) {
            Task task = new Task(
                    new InFlightLimit(
                            options.threads(), options.batch(), TaskMetrics.detached(), () -> (long) (now * 1e9)),
                    new ArrayDeque<>());
            tasks.add(task);
            for (int thread = 0; thread < options.threads(); thread++) {
                ready(task, new Backoff(Duration.ofMillis(100), Duration.ofSeconds(30), random), random.nextDouble());
            }
        }
    }

    boolean isAtCeiling() {
        return tasks.stream().allMatch(task -> task.limit().current() == options.ceiling());
    }

    /** Runs until this time, and returns the records that were confirmed in each second of the run. */
    double runUntil(double end) {
        double start = now;
        confirmed = 0;
        while (events.element().at() <= end) {
            Event event = events.remove();
            now = event.at();
            event.action().run();
        }
        now = end;
        return (double) confirmed / (end - start);
    }

    private void after(double seconds, Runnable action) {
        events.add(new Event(now + seconds, eventCount++, action));
    }

    /** A thread, which is known by its pauses, has its next request after this time. */
    private void ready(Task task, Backoff thread, double seconds) {
        after(seconds, () -> {
            task.waiting().add(thread);
            sendWaiting(task);
        });
    }

    private void sendWaiting(Task task) {
        InFlightLimit limit = task.limit();
        while (!task.waiting().isEmpty()) {
            Optional<InFlightLimit.Work> work = options.waitsForRoom()
                    ? limit.tryAcquire(options.batch())
                    : Optional.of(limit.begin(Math.max(1, limit.current() / options.threads())));
            if (work.isEmpty()) {
                return;
            }
            send(task, task.waiting().remove(), work.get());
        }
    }

    private void send(Task task, Backoff thread, InFlightLimit.Work work) {
        double seconds = server.respond(now, work.records(), random);
        after(ROUND_TRIP + Math.max(0, Math.min(seconds, options.timeout())), () -> {
            if (seconds >= 0 && seconds <= options.timeout()) {
                work.succeeded();
                confirmed += work.records();
                thread.reset();
                ready(task, thread, 0);
            } else {
                if (seconds < 0) {
                    work.tooBusy();
                } else {
                    work.timedOut();
                }
                ready(task, thread, (double) thread.next().toNanos() / 1e9);
            }
            sendWaiting(task);
        });
    }
}
