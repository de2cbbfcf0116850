package io.effectivelyonce.delivery;

import io.effectivelyonce.core.Scheduler;
import io.effectivelyonce.delivery.config.DeliveryConfig;
import io.effectivelyonce.delivery.table.DeliveryTableThread;
import io.effectivelyonce.delivery.table.LateClaimStore;
import io.effectivelyonce.delivery.table.NoRequestStore;
import io.effectivelyonce.delivery.table.Request;
import io.effectivelyonce.delivery.table.RequestStore;
import io.effectivelyonce.delivery.table.TableConnection;
import io.effectivelyonce.sink.ErrorTolerance;
import io.effectivelyonce.sink.OutcomeCheck;
import io.effectivelyonce.sink.PartitionAssignment;
import io.effectivelyonce.sink.PendingRecord;
import io.effectivelyonce.sink.QueuedSinkWriter;
import io.effectivelyonce.sink.event.ConflictCheck;
import io.effectivelyonce.sink.event.EventId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;

/**
 * Sends the records of a task. {@link Deliveries} has the steps for each record. It runs on one thread, while the
 * sender has many requests in flight.
 */
public final class DeliveryWriter<R extends Request> extends QueuedSinkWriter<R> {
    /** How long the JVM's exit waits for results. Kubernetes kills a worker after 30 seconds by default. */
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(25);

    private static final Duration STORE_CHECK_INTERVAL = Duration.ofMillis(500);

    private final String name;
    private final Duration maxAttempt;

    private final DeliveryThread<R> thread;
    private final Deliveries<R> deliveries;
    private final RequestStore store;
    private final Sender<R> sender;
    private final Runnable removeShutdownHook;

    /**
     * Starts the threads, without contacting the endpoint or the database.
     *
     * @param senders creates the sender from the thread on which it must run its callbacks, and the request store; the
     *     sender is closed with the writer
     * @param database the connection to the delivery table, if there is one
     */
    public DeliveryWriter(
            DeliveryConfig config,
            BiFunction<Executor, RequestStore, Sender<R>> senders,
            Optional<TableConnection> database,
            Scheduler scheduler,
            ErrorTolerance tolerance,
            DeliveryMetrics metrics) {
        super(scheduler);
        this.name = config.name();
        this.maxAttempt = config.maxAttempt();
        boolean hasTable = database.isPresent();
        this.thread = new DeliveryThread<>(scheduler);

        DeliveryResults<R> outcomes = new DeliveryResults<>(results, tolerance);
        if (hasTable) {
            DeliveryTableThread table = new DeliveryTableThread(
                    config, database.get(), scheduler, metrics.ofTask().waiting(), thread, outcomes::fail);
            this.store = config.claimsLate() ? new LateClaimStore(table) : table;
        } else {
            this.store = new NoRequestStore(config.ageLimits(), scheduler);
        }
        this.sender = senders.apply(thread, store);
        this.deliveries =
                new Deliveries<>(config, store, sender, outcomes, metrics, scheduler::nanoTime, scheduler.random());
        thread.start(name + "-delivery", deliveries, outcomes);
        // Connect stops its tasks in a shutdown hook, and by then no further hook can be added.
        this.removeShutdownHook = hasTable ? scheduler.beforeExit(name + "-exit", this::prepareExit) : () -> {};
    }

    private void prepareExit() {
        try {
            thread.prepareExit(EXIT_TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns the check for two events with one ID, if the delivery table or the endpoint compares IDs. */
    public static <R extends Request> List<OutcomeCheck<R>> checks(DeliveryConfig config, Map<String, String> props) {
        if ((config.deliveryTable().isEmpty() && !config.reliesOnKeys())
                || config.eventId().isOfCoordinates()) {
            return List.of();
        }
        return List.of(ConflictCheck.ofIds(
                request -> Optional.of(request.eventId())
                        .filter(id -> !id.isEmpty())
                        .map(EventId.OfText::new),
                (record, request) -> request.fingerprint(),
                props));
    }

    @Override
    public void write(List<PendingRecord<R>> entries) {
        thread.execute(() -> deliveries.add(entries));
    }

    @Override
    public List<PendingRecord<R>> heldUp() {
        return thread.heldUp();
    }

    /**
     * Requests that are still in flight after {@code atMost} may be processed later. The partition's new task then
     * sends the same idempotency key, or finds the attempt in the delivery table.
     */
    @Override
    public void revoke(Set<PartitionAssignment> ended, Duration atMost) {
        try {
            thread.revoke(ended, atMost);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Ends the writer within {@code atMost}, unless a working delivery table still awaits the result of an attempt. An
     * endpoint may take longer to respond than a stop may last, so that result is recorded in the background, and the
     * worker's exit waits for it. Otherwise each stop would leave requests in doubt.
     */
    @Override
    public void close(Duration atMost) {
        if (stopSending(atMost.multipliedBy(3).dividedBy(4)) || !store.isWritable()) {
            end(atMost.dividedBy(4));
            return;
        }
        scheduler()
                .start(
                        name + "-ending",
                        () -> {
                            awaitResultsWhileWritable();
                            end(atMost);
                        },
                        results::fail);
    }

    /**
     * A stopped task doesn't wait out a long outage or an authentication failure, because its retries could lock the
     * account.
     */
    private void awaitResultsWhileWritable() {
        long deadline = scheduler().nanoTime() + maxAttempt.toNanos();
        boolean finished = false;
        while (!finished && store.isWritable() && scheduler().nanoTime() - deadline < 0) {
            finished =
                    stopSending(STORE_CHECK_INTERVAL) || Thread.currentThread().isInterrupted();
        }
    }

    private boolean stopSending(Duration atMost) {
        try {
            return thread.stopSending(atMost);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Cancels the requests in flight, and records them as unknown. */
    private void end(Duration atMost) {
        sender.close();
        stopSending(atMost.dividedBy(2));
        store.close(atMost.dividedBy(2));
        thread.end();
        removeShutdownHook.run();
    }
}
