package io.effectivelyonce.elasticsearch.bulk;

import io.effectivelyonce.core.Outage;
import io.effectivelyonce.core.RepeatedWarning;
import io.effectivelyonce.core.TaskThread;
import io.effectivelyonce.core.metrics.WaitCause;
import io.effectivelyonce.elasticsearch.client.HttpTransport;
import io.effectivelyonce.elasticsearch.config.ElasticsearchSinkConfig;
import io.effectivelyonce.elasticsearch.document.BulkOperation;
import io.effectivelyonce.elasticsearch.document.DocumentAdapter;
import io.effectivelyonce.elasticsearch.index.DeleteEntryClient;
import io.effectivelyonce.elasticsearch.index.IndexCheckpoints;
import io.effectivelyonce.elasticsearch.index.IndexRegistry;
import io.effectivelyonce.elasticsearch.queue.OperationQueue;
import io.effectivelyonce.elasticsearch.queue.VersionPrecedence;
import io.effectivelyonce.sink.ErrorTolerance;
import io.effectivelyonce.sink.PartitionAssignment;
import io.effectivelyonce.sink.PendingRecord;
import io.effectivelyonce.sink.QueuedSinkWriter;
import io.effectivelyonce.sink.limit.InFlightLimit;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * Writes operations to the server with several {@link BulkWorker}s in parallel. That is safe because each write has a
 * version, and the queue never has two operations on the same document in flight.
 *
 * <p>When the task fails on an invalid record, later records may already have been sent, but no more are sent. That is
 * harmless: after a restart they are sent again, and the server rejects them as duplicates because of their versions.
 */
public final class ElasticsearchSinkWriter extends QueuedSinkWriter<BulkOperation> {
    private final HttpTransport transport;

    private final OperationQueue queue;
    private final InFlightRequests inFlight = new InFlightRequests();
    private final List<TaskThread> threads = new ArrayList<>();
    /** Present if IDs or versions consist of offsets, so that a recreated topic has to be noticed. */
    private final Optional<IndexCheckpoints> checkpoints;

    /** Starts the workers. The server isn't contacted before there is a record. */
    public ElasticsearchSinkWriter(
            HttpTransport transport,
            IndexRegistry indices,
            ElasticsearchSinkConfig config,
            ErrorTolerance tolerance,
            BulkMetrics metrics) {
        this.transport = transport;

        this.queue = new OperationQueue(
                config.batching(), VersionPrecedence.of(config.versionType()), config.bulksInFlight());
        metrics.registerInFlight(inFlight::size);
        metrics.ofTask().waiting().add(queue::pausedSince, () -> WaitCause.TARGET);
        BulkClient client = new BulkClient(
                transport,
                indices,
                new DocumentAdapter(config, indices),
                new DeleteGuard(
                        indices,
                        new DeleteEntryClient(transport, config.connection().credentialsKey()),
                        config.versionType(),
                        config.deletesWinTies()),
                new SoftDeleteGuard(transport, config.softDeleteField().filter(field -> config.deletesWinTies())),
                new NumberGuard(indices, config.acceptsRoundedNumbers()),
                config.pipeline(),
                config.readTimeout(),
                config.connection().credentialsKey(),
                config.compression(),
                inFlight,
                metrics);
        ShardClient shards = new ShardClient(transport, config.readTimeout());
        RecreatedTopics recreatedTopics =
                new RecreatedTopics(indices, metrics.ofTask(), config.onTooOld(), config.hasOffsetsAsVersions());
        BulkResultHandler resultHandler = new BulkResultHandler(results, queue, tolerance, metrics, recreatedTopics);
        LastSuccess lastSuccess = new LastSuccess();
        RepeatedWarning warning = new RepeatedWarning(InstantSource.system());
        UnavailableIndices unavailableIndices = new UnavailableIndices(
                queue, resultHandler, config.retry(), warning, lastSuccess, config.unavailableIndexTimeout());
        InFlightLimit limit = new InFlightLimit(
                config.bulksInFlight(), config.batching().operations(), metrics.ofTask(), System::nanoTime);
        IntStream.range(0, config.bulksInFlight())
                .mapToObj(number -> new TaskThread(
                        config.name() + "-bulks-" + number,
                        new BulkWorker(
                                client,
                                new ShardSync(indices, shards, queue),
                                resultHandler,
                                queue,
                                metrics,
                                lastSuccess,
                                new Outage("Writing to the cluster", config.retry(), warning, InstantSource.system()),
                                unavailableIndices,
                                limit)::run,
                        this::fail))
                .forEach(threads::add);
        this.checkpoints = config.dependsOnOffsets() ? Optional.of(indices.checkpoints()) : Optional.empty();
        checkpoints.ifPresent(known -> threads.add(
                new TaskThread(config.name() + "-checkpoints", () -> known.storeUntilClosed(indices), this::fail)));
        threads.forEach(TaskThread::start);
    }

    /** Stops all workers, and with them the task. */
    private void fail(ConnectException cause) {
        results.fail(cause);
        queue.close();
    }

    @Override
    public void write(List<PendingRecord<BulkOperation>> records) {
        checkpoints.ifPresent(known ->
                records.forEach(record -> known.writes(record.event().key().index(), record)));
        queue.add(records);
    }

    @Override
    public List<PendingRecord<BulkOperation>> heldUp() {
        return queue.pausedRecords();
    }

    /**
     * The server may still process requests that are in flight after {@code atMost}. That is harmless, because the
     * partition's new task writes the same or a newer version.
     */
    @Override
    public void revoke(Set<PartitionAssignment> revoked, Duration atMost) {
        queue.dropRevoked();
        try {
            inFlight.awaitEnd(revoked, atMost);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close(Duration atMost) {
        checkpoints.ifPresent(IndexCheckpoints::close);
        queue.close();
        long until = System.nanoTime() + atMost.toNanos();
        threads.forEach(thread -> thread.join(Duration.ofNanos(until - System.nanoTime())));
        transport.close();
        threads.forEach(TaskThread::interrupt);
    }
}
