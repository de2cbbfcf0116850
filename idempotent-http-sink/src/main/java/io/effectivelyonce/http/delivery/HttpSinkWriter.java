package io.effectivelyonce.http.delivery;

import io.effectivelyonce.core.Scheduler;
import io.effectivelyonce.http.config.HttpSinkConfig;
import io.effectivelyonce.http.credentials.ConfiguredCredentials;
import io.effectivelyonce.http.request.DeliveryRequest;
import io.effectivelyonce.http.table.DeliveryTableThread;
import io.effectivelyonce.http.table.NoRequestLog;
import io.effectivelyonce.http.table.RequestLog;
import io.effectivelyonce.http.table.TableConnection;
import io.effectivelyonce.httpcommon.AsyncSender;
import io.effectivelyonce.sink.ErrorTolerance;
import io.effectivelyonce.sink.PartitionAssignment;
import io.effectivelyonce.sink.PendingRecord;
import io.effectivelyonce.sink.QueuedSinkWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Sends the records of a task. {@link Deliveries} has the steps for each record. It runs on one thread, while the HTTP
 * client has many requests in flight.
 */
public final class HttpSinkWriter extends QueuedSinkWriter<DeliveryRequest> {
    private final String name;
    private final Duration requestTimeout;

    /** Whether there is a delivery table. */
    private final boolean recorded;

    private final DeliveryThread thread;
    private final Deliveries deliveries;
    private final RequestLog log;
    private final ReceiverClient client;

    /**
     * Starts the threads, without contacting the receiver or the database.
     *
     * @param http sends to the receiver; closed with the writer
     * @param database the connection to the delivery table, if there is one
     */
    public HttpSinkWriter(
            HttpSinkConfig config,
            AsyncSender http,
            ConfiguredCredentials credentials,
            Optional<TableConnection> database,
            Scheduler scheduler,
            ErrorTolerance tolerance,
            DeliveryMetrics metrics) {
        super(scheduler);
        this.name = config.name();
        this.requestTimeout = config.receiver().requestTimeout();
        this.recorded = database.isPresent();
        this.thread = new DeliveryThread(scheduler);
        this.client = new ReceiverClient(http, credentials, thread);
        DeliveryResults outcomes = new DeliveryResults(results, tolerance);
        this.log = recorded
                ? new DeliveryTableThread(
                        config, database.get(), scheduler, metrics.ofTask().waiting(), thread, outcomes::fail)
                : new NoRequestLog(config.ageLimits(), scheduler);
        this.deliveries = new Deliveries(
                config,
                log,
                new RequestSender(config, client, metrics, scheduler),
                outcomes,
                metrics,
                scheduler::nanoTime,
                scheduler.random());
        thread.start(name + "-delivery", deliveries, outcomes);
    }

    @Override
    public void write(List<PendingRecord<DeliveryRequest>> entries) {
        thread.execute(() -> deliveries.add(entries));
    }

    @Override
    public List<PendingRecord<DeliveryRequest>> heldUp() {
        return thread.heldUp();
    }

    /**
     * Requests that are still in flight after {@code atMost} may be processed later. The partition's new task then
     * sends the same idempotency key, or finds the claim in the delivery table.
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
     * A receiver may take longer to respond than a stop may last. With a delivery table, the results of its requests
     * are then recorded after the stop, as long as the worker runs. Otherwise each stop would leave some requests
     * unknown.
     */
    @Override
    public void close(Duration atMost) {
        boolean settled = stopSending(atMost.multipliedBy(3).dividedBy(4));
        if (settled || !recorded) {
            end(atMost.dividedBy(4));
            return;
        }
        scheduler()
                .start(
                        name + "-ending",
                        () -> {
                            stopSending(requestTimeout);
                            end(requestTimeout);
                        },
                        results::fail);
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
        client.close();
        stopSending(atMost.dividedBy(2));
        log.close(atMost.dividedBy(2));
        thread.end();
    }
}
