package io.effectivelyonce.elasticsearch.bulk;

import io.effectivelyonce.core.ConfigRefresher;
import io.effectivelyonce.core.metrics.WaitCause;
import io.effectivelyonce.elasticsearch.bulk.BulkReply.Cause;
import io.effectivelyonce.elasticsearch.bulk.BulkResponse.Item;
import io.effectivelyonce.elasticsearch.client.ClusterErrors;
import io.effectivelyonce.elasticsearch.client.HttpTransport;
import io.effectivelyonce.elasticsearch.client.NodeResponse;
import io.effectivelyonce.elasticsearch.client.NodeResponse.Response;
import io.effectivelyonce.elasticsearch.config.ConnectionOptions;
import io.effectivelyonce.elasticsearch.document.BulkOperation;
import io.effectivelyonce.elasticsearch.document.DocumentAdapter;
import io.effectivelyonce.elasticsearch.index.DeleteEntryClient.UnavailableException;
import io.effectivelyonce.elasticsearch.index.IndexRegistry;
import io.effectivelyonce.elasticsearch.index.NotReady;
import io.effectivelyonce.elasticsearch.queue.QueuedOperation;
import io.effectivelyonce.httpcommon.HttpResult.Failure;
import io.effectivelyonce.httpcommon.RequestBody;
import io.effectivelyonce.sink.PartitionAssignment;
import io.effectivelyonce.sink.limit.InFlightLimit;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.errors.ConnectException;

/** Sends bulk requests and interprets each response for the request as a whole. Thread-safe. */
final class BulkClient {
    /** Servers don't refuse smaller bodies because of their size, so a lost connection has another cause. */
    private static final int LARGE_BODY = 256 * 1024;

    private final HttpTransport transport;
    private final IndexRegistry indices;
    private final DocumentAdapter documents;
    private final DeleteGuard deletes;
    private final SoftDeleteGuard softDeletes;
    private final NumberGuard numbers;
    private final String path;
    private final Optional<String> pipeline;
    private final String credentialsOption;
    private final boolean compresses;
    private final InFlightRequests inFlight;
    private final BulkMetrics metrics;

    /**
     * @param pipeline the ingest pipeline that the connector's options name
     * @param readTimeout how long to wait for an answer
     * @param credentialsOption the option to check if the credentials are refused or lack a privilege
     * @param compresses whether to compress bodies with gzip
     */
    BulkClient(
            HttpTransport transport,
            IndexRegistry indices,
            DocumentAdapter documents,
            DeleteGuard deletes,
            SoftDeleteGuard softDeletes,
            NumberGuard numbers,
            Optional<String> pipeline,
            Duration readTimeout,
            String credentialsOption,
            boolean compresses,
            InFlightRequests inFlight,
            BulkMetrics metrics) {
        this.transport = transport;
        this.indices = indices;
        this.documents = documents;
        this.deletes = deletes;
        this.softDeletes = softDeletes;
        this.numbers = numbers;
        this.pipeline = pipeline;
        this.path = BulkRequest.path(readTimeout, indices.writesOnce());
        this.credentialsOption = credentialsOption;
        this.compresses = compresses;
        this.inFlight = inFlight;
        this.metrics = metrics;
    }

    /** See {@link ConfigRefresher#staleCredentialsCheck}. */
    BooleanSupplier staleCredentialsCheck() {
        return transport.staleCredentialsCheck();
    }

    /** Prepares an index before its first write. Returns why it can't be written to at the moment; empty if it can. */
    Optional<NotReady> ensureReady(String index, Set<Schema> schemas) throws InterruptedException {
        return indices.ensureReady(index, schemas);
    }

    /** Prepares an index again before its next write, because it has refused one. */
    void recheck(String index) {
        indices.recheck(index);
    }

    /** See {@link NumberGuard#beforeSending}. */
    NumberGuard.Result checkNumbers(List<QueuedOperation> operations) throws InterruptedException {
        return numbers.beforeSending(operations);
    }

    /**
     * Makes the checks that are possible only after a request, and withdraws the outcomes that they disprove.
     *
     * @return the operations to send again at once
     * @throws ConnectException if the request has made the server create an index that was deleted
     */
    List<QueuedOperation> checkCompleted(ItemResults items) throws InterruptedException {
        Optional<NotReady> problem = readNewIndices(items);
        if (problem.isEmpty()) {
            try {
                List<QueuedOperation> stopped = deletes.afterSending(items);
                NumberGuard.Result checked = numbers.afterSending(items.applied());
                problem = checked.problem();
                if (problem.isEmpty()) {
                    items.withdraw(stopped);
                    items.withdraw(checked.invalid().keySet());
                    checked.invalid().forEach(items::reject);
                    return stopped;
                }
            } catch (UnavailableException e) {
                problem = Optional.of(e.problem());
            }
        }
        items.checkFailed(problem.orElseThrow().reason());
        return List.of();
    }

    /** Reads the indices that the request may have made the server create. */
    private Optional<NotReady> readNewIndices(ItemResults items) throws InterruptedException {
        Set<String> toRead = new HashSet<>(items.newIndices());
        items.completed().stream()
                .map(each -> each.operation().operation().key().index())
                .filter(index -> !indices.exists(index))
                .forEach(toRead::add);
        Optional<NotReady> problem = Optional.empty();
        for (String index : toRead) {
            Optional<NotReady> ofIndex = indices.readMappingAgain(index);
            problem = problem.or(() -> ofIndex);
        }
        return problem;
    }

    /** Begins to adapt the documents of a request to their indices, which must be ready. */
    DocumentAdapter.Request newRequest() {
        return documents.newRequest();
    }

    /**
     * Returns those of the refused operations that the current mappings give another document. The sink doesn't know of
     * a field that was mapped after its last look at the index, as by an earlier document of the same request.
     */
    List<QueuedOperation> withOutdatedDocument(Collection<QueuedOperation> refused, DocumentAdapter.Request adapter)
            throws InterruptedException {
        Set<String> read = new HashSet<>();
        List<QueuedOperation> outdated = new ArrayList<>();
        for (QueuedOperation queued : refused) {
            BulkOperation operation = queued.operation();
            if (operation.struct().isPresent() && read.add(operation.key().index())) {
                indices.readMappingAgain(operation.key().index());
            }
            if (adapter.isOutdatedFor(operation)) {
                outdated.add(queued);
            }
        }
        return outdated;
    }

    /** Sends operations whose indices are ready, and tells the limit what the response shows of the server's load. */
    BulkReply send(List<QueuedOperation> operations, DocumentAdapter.Request adapter, InFlightLimit.Work work)
            throws InterruptedException {
        try {
            deletes.beforeSending(operations);
        } catch (UnavailableException e) {
            return withoutEntries(e, operations.size(), work);
        }
        Optional<String> outage = softDeletes.beforeSending(operations);
        if (outage.isPresent()) {
            return new BulkReply.NotSent(outage.get());
        }
        List<byte[]> lines = BulkRequest.body(operations.stream()
                .map(queued -> adapter.adapt(queued.toSend(), queued.record().record()))
                .toList());
        RequestBody body = compresses ? RequestBody.compressed(lines) : RequestBody.plain(lines);
        Set<PartitionAssignment> assignments =
                operations.stream().map(queued -> queued.record().assignment()).collect(Collectors.toSet());
        Object request = inFlight.begin(assignments);
        try {
            // checked after the request is registered, so that either the revocation waits for the request, or the
            // request isn't sent
            if (!assignments.stream().allMatch(PartitionAssignment::isActive)) {
                return new BulkReply.NotSent("a partition was revoked just before its operations were sent");
            }
            return send(body, operations, work);
        } finally {
            inFlight.end(request);
        }
    }

    /** Treats a failed request for the entries of deletes like a failure of the bulk request, which wasn't sent. */
    private BulkReply withoutEntries(UnavailableException failure, int operations, InFlightLimit.Work work) {
        NodeResponse response = failure.response();
        BulkReply reply = failure.problem()
                .failsAfter()
                .<BulkReply>map(after -> new BulkReply.Misconfigured(failure.getMessage(), after))
                .orElseGet(() -> new BulkReply.NotSent(failure.getMessage()));
        countRetries(response, operations);
        reportLoad(work, response, reply);
        return response instanceof Response answered && answered.status() == 413 && operations > 1
                ? new BulkReply.Failed(Cause.TOO_LARGE, answered.node(), failure.getMessage())
                : reply;
    }

    private BulkReply send(RequestBody body, List<QueuedOperation> sent, InFlightLimit.Work work)
            throws InterruptedException {
        int operations = sent.size();
        long start = System.nanoTime();
        metrics.sending(body.length());
        NodeResponse response = transport.post(path, body);
        BulkReply reply = reply(response, operations, body.plainLength());
        Duration took = Duration.ofNanos(System.nanoTime() - start);
        BulkLog.ended(sent, body.length(), response, reply, took);
        if (reply instanceof BulkReply.Accepted) {
            metrics.accepted(operations, body.length(), took);
        } else {
            countRetries(response, operations);
        }
        if (isTimeout(response) && !indices.writesOnce()) {
            sent.forEach(QueuedOperation::setProbablyApplied);
        }
        reportLoad(work, response, reply);
        return reply;
    }

    private void countRetries(NodeResponse response, int operations) {
        if (response instanceof Response refused && refused.refusesCertificate()) {
            metrics.retried(Integer.toString(refused.status()), operations, WaitCause.CREDENTIALS);
        } else {
            String status = response instanceof Response answered ? Integer.toString(answered.status()) : "none";
            metrics.retried(Map.of(status, operations));
        }
    }

    private static boolean isTimeout(NodeResponse response) {
        return response instanceof Response answered
                ? answered.status() == 408 || answered.status() == 504
                : ((NodeResponse.NoResponse) response).failure() == Failure.TOO_LATE;
    }

    /**
     * Tells the in-flight limit how the request has ended. A lost connection or the answer of a proxy may be that
     * proxy's time-out.
     */
    private static void reportLoad(InFlightLimit.Work work, NodeResponse response, BulkReply reply) {
        if (reply instanceof BulkReply.Accepted accepted) {
            if (accepted.isTooBusyForAll()) {
                work.tooBusy();
            } else {
                work.succeeded();
            }
        } else if (isTimeout(response)) {
            work.timedOut();
        } else if (response instanceof Response answered) {
            switch (answered.status()) {
                case 429 -> work.tooBusy();
                case 502, 503 -> work.cut();
                default -> work.close();
            }
        } else if (((NodeResponse.NoResponse) response).failure() == Failure.CUT) {
            work.cut();
        }
    }

    /**
     * Sends a {@link NoOpBulkRequest} to the node where a request failed. Another node's response would say nothing
     * about this one.
     */
    BulkReply probe(URI node, String index) throws InterruptedException {
        return reply(
                transport.postTo(node, path, RequestBody.plain(List.of(NoOpBulkRequest.body(index, pipeline)))), 1, 0);
    }

    private BulkReply reply(NodeResponse response, int operations, int bytes) {
        if (response instanceof Response answered) {
            return reply(answered, operations);
        }
        NodeResponse.NoResponse none = (NodeResponse.NoResponse) response;
        if (none.failure() == Failure.UNTRUSTED) {
            return new BulkReply.Misconfigured(none.message());
        }
        return none.failure() == Failure.CUT && bytes >= LARGE_BODY
                ? new BulkReply.Failed(Cause.CONNECTION_LOST, none.node(), none.message())
                : new BulkReply.Unavailable(none.message());
    }

    private BulkReply reply(Response response, int operations) {
        int status = response.status();
        if (status == 200) {
            return accepted(response, operations);
        }
        String reason = response.node() + ": " + response;
        Optional<String> denial = response.whyGatewayDenies();
        if (denial.isPresent()) {
            return new BulkReply.Misconfigured(reason + ": " + denial.get());
        }
        if (status == 403 && response.isOutage()) {
            return new BulkReply.Unavailable(reason + ": " + ClusterErrors.BLOCKED);
        }
        return switch (status) {
            case 408, 429, 502, 503, 504 -> new BulkReply.Unavailable(reason);
            case 400 -> new BulkReply.Failed(Cause.BAD_REQUEST, response.node(), reason);
            case 413 -> new BulkReply.Failed(Cause.TOO_LARGE, response.node(), reason);
            case 401 ->
                new BulkReply.Misconfigured(
                        reason + ": the credentials are rejected; check " + credentialsOption,
                        NotReady.UNTIL_USERS_ARE_KNOWN);
            case 403 -> // a user who may not write to any index, or a proxy that blocks the request
                new BulkReply.Misconfigured(reason
                        + ": the user or API key lacks the privilege write on the indices, or on OpenSearch the cluster permission indices:data/write/bulk; check "
                        + credentialsOption);
            default ->
                status >= 500
                        ? new BulkReply.Failed(Cause.SERVER_ERROR, response.node(), reason)
                        : new BulkReply.Misconfigured(
                                reason + ": this is not the bulk API of Elasticsearch or OpenSearch; check "
                                        + ConnectionOptions.URL);
        };
    }

    private static BulkReply accepted(Response response, int operations) {
        try {
            List<Item> items = BulkResponse.items(response.body());
            if (items.size() == operations) {
                return new BulkReply.Accepted(items, response.node());
            }
        } catch (IOException e) {
            // incomplete, or not a bulk response: whether the operations were applied is unknown
        }
        return new BulkReply.Unavailable(response.node() + ": status 200, but the response doesn't match the request");
    }
}
