package io.effectivelyonce.elasticsearch.bulk;

import io.effectivelyonce.core.Outage;
import io.effectivelyonce.core.PrintableText;
import io.effectivelyonce.elasticsearch.bulk.BulkReply.Cause;
import io.effectivelyonce.elasticsearch.config.ConnectionOptions;
import io.effectivelyonce.elasticsearch.document.DocumentAdapter;
import io.effectivelyonce.elasticsearch.index.NotReady;
import io.effectivelyonce.elasticsearch.queue.OperationQueue;
import io.effectivelyonce.elasticsearch.queue.QueuedOperation;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.limit.InFlightLimit;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * One attempt to send a batch: as one request, or in parts if the whole fails. Afterwards each operation is completed,
 * rejected, deferred because its index is unavailable, or left for a retry.
 *
 * <p>Records must not go to the dead letter queue because a server or proxy rejects every request. So when a whole
 * request fails, a {@link NoOpBulkRequest} is sent as a probe to the node where it failed, and the request is split
 * only if the node accepts the probe. A single operation is sent twice in a row before the probe. If requests and
 * probes alternated, a load balancer with one broken server could send all requests there and all probes to another
 * server. If the operation fails again, {@link PoisonPillDetector} decides whether to reject the record.
 */
final class BulkAttempt {
    private final BulkClient client;
    private final BulkResultHandler resultHandler;
    private final OperationQueue queue;
    private final LastSuccess lastSuccess;
    private final Outage outage;
    private final InFlightLimit limit;
    private final PoisonPillDetector poisonPills;
    private final ShardSync sync;
    /** Whether to search for the record that causes a server error; otherwise the error counts as an outage. */
    private final boolean searchesServerErrors;

    private final BooleanSupplier staleCredentials;

    /** The parts that are still to be sent, in this order. */
    private final Deque<List<QueuedOperation>> parts = new ArrayDeque<>();

    private final List<QueuedOperation> toRetry = new ArrayList<>();
    private final UnavailableIndexOperations forUnavailableIndices = new UnavailableIndexOperations();

    /** Keeps the mappings that the latest request was written for. */
    private DocumentAdapter.Request adapter;

    private String retryReason = "";
    /** Whether the attempt sends no further parts, because the server is unavailable or too busy. */
    private boolean stopped;

    private boolean anyOutcome;
    private boolean serverError;
    /** The last index that wasn't ready because the configuration seems to be wrong. */
    private Optional<NotReady> misconfiguredIndex = Optional.empty();
    /** The error that fails the task. It is thrown only after the results of this attempt have been reported. */
    private Optional<ConnectException> failure = Optional.empty();

    /** @param limit decides how many operations a request may have */
    BulkAttempt(
            BulkClient client,
            BulkResultHandler resultHandler,
            OperationQueue queue,
            LastSuccess lastSuccess,
            Outage outage,
            InFlightLimit limit,
            ShardSync sync,
            boolean searchesServerErrors) {
        this.client = client;
        this.resultHandler = resultHandler;
        this.queue = queue;
        this.lastSuccess = lastSuccess;
        this.outage = outage;
        this.limit = limit;
        this.poisonPills = new PoisonPillDetector(client, resultHandler);
        this.sync = sync;
        this.staleCredentials = client.staleCredentialsCheck();
        this.searchesServerErrors = searchesServerErrors;
    }

    /**
     * Says what the attempt has left to do. The task has already been told of the completed and rejected operations.
     *
     * @param retryReason why operations have to be retried; the last reason if there are several
     * @param forUnavailableIndices the operations for indices that take no writes at the moment
     * @param hasAnyOutcome whether any operation was completed or rejected
     * @param hasServerError whether a whole request failed with a server error
     */
    record Result(
            List<QueuedOperation> toRetry,
            String retryReason,
            List<UnavailableIndexOperations.OfIndex> forUnavailableIndices,
            boolean hasAnyOutcome,
            boolean hasServerError) {}

    /**
     * Sends the operations. An attempt runs only once.
     *
     * @throws ConnectException if a mistake in the configuration has to fail the task
     */
    Result run(List<QueuedOperation> operations) throws InterruptedException {
        parts.add(operations);
        while (!parts.isEmpty() && !stopped && !queue.isClosed()) {
            List<QueuedOperation> part = withReadyIndex(nextPart());
            if (!part.isEmpty()) {
                send(part, /* repeated= */ false);
            }
        }
        parts.forEach(toRetry::addAll);
        // This is checked last, because the configuration is right if other operations have succeeded.
        misconfiguredIndex.ifPresent(
                index -> failIfNeverSucceeded(index.reason(), index.failsAfter().orElseThrow()));
        if (failure.isPresent()) {
            throw failure.get();
        }
        return new Result(toRetry, retryReason, forUnavailableIndices.all(), anyOutcome, serverError);
    }

    private List<QueuedOperation> nextPart() {
        Map<Boolean, List<QueuedOperation>> byActive =
                parts.removeFirst().stream().collect(Collectors.partitioningBy(QueuedOperation::isActive));
        // returned to the queue; otherwise later operations on their documents would wait for them forever
        queue.stillNeeded(byActive.get(false));
        return byActive.get(true);
    }

    /** Sends as many operations as the limit allows. The others are the next part. */
    private void send(List<QueuedOperation> part, boolean repeated) throws InterruptedException {
        adapter = client.newRequest();
        if (rejectUnfit(part)) {
            return;
        }
        List<QueuedOperation> sent;
        BulkReply reply;
        try (InFlightLimit.Work work = limit.acquire(part.size())) {
            // the wait may have been long
            if (queue.isClosed() || !part.stream().allMatch(QueuedOperation::isActive)) {
                parts.addFirst(part);
                return;
            }
            sent = part.subList(0, work.records());
            if (sent.size() < part.size()) {
                BulkLog.splitting(part, "the in-flight limit allows fewer records in a request");
                parts.addFirst(part.subList(sent.size(), part.size()));
            }
            reply = client.send(sent, adapter, work);
        }
        handleReply(sent, reply, repeated);
    }

    /**
     * Rejects the documents that must not be sent. If there are any, the others are the next part. Returns whether the
     * part can't be sent as it is.
     */
    private boolean rejectUnfit(List<QueuedOperation> part) throws InterruptedException {
        NumberGuard.Result numbers = client.checkNumbers(part);
        if (numbers.problem().isPresent()) {
            stop(part, numbers.problem().get().reason());
            return true;
        }
        Map<QueuedOperation, RecordException> faults = new LinkedHashMap<>();
        part.forEach(queued -> adapter.fault(queued.operation()).ifPresent(fault -> faults.put(queued, fault)));
        if (faults.isEmpty() && numbers.invalid().isEmpty()) {
            return false;
        }
        client.withOutdatedDocument(faults.keySet(), adapter).forEach(faults::remove);
        faults.putAll(numbers.invalid());
        faults.forEach(resultHandler::rejected);
        anyOutcome |= !faults.isEmpty();
        parts.addFirst(
                part.stream().filter(queued -> !faults.containsKey(queued)).toList());
        return true;
    }

    /** Leaves out the operations whose index can't be written to at the moment. */
    private List<QueuedOperation> withReadyIndex(List<QueuedOperation> part) throws InterruptedException {
        Map<String, NotReady> notReady = new HashMap<>();
        for (Map.Entry<String, Set<Schema>> index : schemasByIndex(part).entrySet()) {
            Optional<NotReady> problem = client.ensureReady(index.getKey(), index.getValue());
            if (problem.isPresent()) {
                notReady.put(index.getKey(), problem.get());
                misconfiguredIndex =
                        problem.filter(it -> it.failsAfter().isPresent()).or(() -> misconfiguredIndex);
            }
        }
        if (notReady.isEmpty()) {
            return part;
        }
        List<QueuedOperation> ready = new ArrayList<>();
        for (QueuedOperation queued : part) {
            NotReady problem = notReady.get(queued.operation().key().index());
            if (problem == null) {
                ready.add(queued);
            } else if (problem.rejectsRecords()) {
                resultHandler.rejected(queued, new RecordException(problem.reason()).withReason("index-unavailable"));
                anyOutcome = true;
            } else {
                forUnavailableIndices.add(queued, problem.reason());
            }
        }
        return ready;
    }

    private static Map<String, Set<Schema>> schemasByIndex(List<QueuedOperation> part) {
        Map<String, Set<Schema>> byIndex = new HashMap<>();
        for (QueuedOperation queued : part) {
            Set<Schema> schemas =
                    byIndex.computeIfAbsent(queued.operation().key().index(), absent -> new LinkedHashSet<>());
            queued.operation().struct().ifPresent(struct -> schemas.add(struct.schema()));
        }
        return byIndex;
    }

    /** @param repeated whether this is a single operation that was sent for the second time */
    private void handleReply(List<QueuedOperation> part, BulkReply reply, boolean repeated)
            throws InterruptedException {
        if (reply instanceof BulkReply.Accepted accepted) {
            handleItems(part, accepted);
        } else if (reply instanceof BulkReply.Failed failed) {
            part.forEach(QueuedOperation::setUnacknowledged);
            findCause(part, failed, repeated);
        } else if (reply instanceof BulkReply.NotSent notSent) {
            stop(part, notSent.reason());
        } else if (reply instanceof BulkReply.Misconfigured wrong) {
            failIfNeverSucceeded(wrong.message(), wrong.failsAfter());
            stop(part, wrong.message());
        } else if (reply instanceof BulkReply.Unavailable unavailable) {
            part.forEach(QueuedOperation::setUnacknowledged);
            stop(part, unavailable.reason());
        }
    }

    private void handleItems(List<QueuedOperation> part, BulkReply.Accepted accepted) throws InterruptedException {
        ItemResults items = new ItemResults(part, accepted.items());
        resolveConflicts(items);
        repeatOutdated(items);
        repeatStopped(client.checkCompleted(items));
        if (!items.completed().isEmpty() || !items.invalid().isEmpty()) {
            lastSuccess.update();
            anyOutcome = true;
        }
        stopped |= accepted.isTooBusyForAny();
        resultHandler.completed(items);
        items.misconfiguration().ifPresent(message -> failIfNeverSucceeded(message, Duration.ZERO));
        toRetry.addAll(items.toRetry());
        items.forUnavailableIndices().all().forEach(waiting -> client.recheck(waiting.index()));
        forUnavailableIndices.addAll(items.forUnavailableIndices());
        retryReason = items.retryReason().orElse(retryReason);
        toRetry.addAll(poisonPills.checkItems(items.serverErrors(), accepted.node()));
    }

    private void repeatOutdated(ItemResults items) throws InterruptedException {
        List<QueuedOperation> outdated =
                client.withOutdatedDocument(items.invalid().keySet(), adapter);
        if (!outdated.isEmpty()) {
            BulkLog.repeating(outdated, "their index has new fields, which take their values in another form");
            outdated.forEach(items.invalid()::remove);
            parts.addFirst(outdated);
        }
    }

    private void repeatStopped(List<QueuedOperation> stopped) {
        if (!stopped.isEmpty()) {
            BulkLog.repeating(stopped, "another task has deleted their documents meanwhile");
            parts.addFirst(stopped);
        }
    }

    /** Completes the conflicts whose documents are durable, and has the other operations sent again. */
    private void resolveConflicts(ItemResults items) throws InterruptedException {
        ShardSync.Result conflicts = sync.syncConflicts(items.unsynced());
        items.synced(conflicts.durable());
        conflicts.postponed().forEach(each -> items.syncFailed(each.operations(), each.reason()));
        if (!conflicts.toRepeat().isEmpty()) {
            BulkLog.repeating(
                    conflicts.toRepeat(), "the documents behind their version conflicts may not be on disk yet");
            parts.addFirst(conflicts.toRepeat());
        }
    }

    /**
     * Finds the operation that makes the request fail, if there is one, by splitting the request until that operation
     * is alone.
     */
    private void findCause(List<QueuedOperation> part, BulkReply.Failed failed, boolean repeated)
            throws InterruptedException {
        if (failed.cause() == Cause.SERVER_ERROR) {
            serverError = true;
            if (!searchesServerErrors) {
                stop(part, failed.reason());
                return;
            }
        }
        boolean tooLarge = failed.cause() == Cause.TOO_LARGE;
        if (tooLarge && split(part, failed)) {
            return;
        }
        if (part.size() == 1 && !tooLarge && !repeated) {
            BulkLog.repeating(part, failed.reason());
            send(part, /* repeated= */ true);
            return;
        }
        BulkReply probe =
                client.probe(failed.node(), part.get(0).operation().key().index());
        if (!(probe instanceof BulkReply.Accepted)) {
            if (probe instanceof BulkReply.Failed failedProbe && failedProbe.cause() == Cause.BAD_REQUEST) {
                failIfNeverSucceeded(
                        failedProbe.reason() + ": the server rejects all bulk requests; check " + ConnectionOptions.URL,
                        Duration.ZERO);
            }
            stop(part, failed.reason());
            return;
        }
        outage.restartTimeout(Duration.ZERO);
        if (!split(part, failed) && !poisonPills.checkSingle(part.get(0), failed)) {
            toRetry.add(part.get(0));
            retryReason = failed.reason();
        }
    }

    /** Puts the two halves of a part before the other parts. Returns false if the part has only one operation. */
    private boolean split(List<QueuedOperation> part, BulkReply.Failed failed) {
        if (part.size() == 1) {
            return false;
        }
        BulkLog.splitting(part, failed.reason());
        int middle = part.size() / 2;
        parts.addFirst(part.subList(middle, part.size()));
        parts.addFirst(part.subList(0, middle));
        return true;
    }

    /** Ends the attempt: this part and all later ones are left to retry. */
    private void stop(List<QueuedOperation> part, String reason) {
        toRetry.addAll(part);
        retryReason = reason;
        stopped = true;
    }

    /**
     * Once a write has succeeded, the configuration is right and the problem is an outage, so the operations are
     * retried instead.
     */
    private void failIfNeverSucceeded(String message, Duration failsAfter) {
        if (!lastSuccess.hasEverSucceeded()
                && !staleCredentials.getAsBoolean()
                && lastSuccess.sinceStart().compareTo(failsAfter) >= 0) {
            failure = failure.or(() -> Optional.of(new ConnectException(PrintableText.of(message))));
        }
    }
}
