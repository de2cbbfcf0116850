package io.effectivelyonce.elasticsearch.bulk;

import io.effectivelyonce.elasticsearch.bulk.BulkResponse.Item;
import io.effectivelyonce.elasticsearch.client.ClusterErrors;
import io.effectivelyonce.elasticsearch.config.DocumentOptions;
import io.effectivelyonce.elasticsearch.document.BulkOperation;
import io.effectivelyonce.elasticsearch.index.IndexOptions;
import io.effectivelyonce.elasticsearch.index.RefusedField;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.RecordException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Classifies the server's result for one operation, primarily by its status, because error types differ between server
 * versions.
 *
 * <p>A version conflict counts as success. If the versions are equal, the document may not be on disk or on the
 * replicas yet, because the server waits for both only when an operation succeeds. {@link ShardSync} confirms that it
 * is durable. A newer version belongs to another record, which has its own result. Not every status 409 is a version
 * conflict: a pipeline whose model isn't deployed also causes it.
 */
final class BulkItemClassifier {
    /** Finds the last match, because the message contains the ID before it, and the ID may contain anything. */
    private static final Pattern CURRENT_VERSION = Pattern.compile(".*current version \\[(\\d{1,19})]", Pattern.DOTALL);

    /** Parts of error types that are caused by disks, shards, nodes or the network, not by a document. */
    private static final Pattern INFRASTRUCTURE_ERRORS = Pattern.compile(
            "i_o_|io_exception|mapper_exception|translog|corrupt|closed|engine|shard|node|transport|timeout|memory"
                    + "|interrupted|cluster|recovery");

    /** A processor of an ingest pipeline that lacks a field, or can't convert it, also causes status 400. */
    private static final String CHECK_INDEX =
            "compare the record with the mapping of the index, and with its ingest pipeline if it has one";

    private BulkItemClassifier() {}

    static ItemResult classify(BulkOperation operation, Item item) {
        if (item.equals(Item.IN_FAILURE_STORE)) {
            return inFailureStore(operation.key().index());
        }
        int status = item.status();
        if (status / 100 == 2 || isDeleteOfMissing(operation, item)) {
            return new ItemResult.Completed(Outcome.APPLIED, "");
        }
        if (status == 409 && item.errorType().equals("version_conflict_engine_exception")) {
            return conflict(operation, item);
        }
        String error = item + ", index " + operation.key().index();
        // A shard that has just failed, as on a full disk, has the status of a missing index.
        if (status >= 500 || (status == 404 && item.errorType().contains("shard"))) {
            return serverError(item, error);
        }
        if (status == 409 || status == 429 || status == 408) {
            // With one of these statuses, an index is blocked because its disk is full.
            return new ItemResult.Unavailable(error, ClusterErrors.isBlock(item.errorType()));
        }
        return switch (status) {
            case 400 -> badRequest(operation, item, error);
            case 401, 403 -> forbidden(item, error);
            case 404 ->
                new ItemResult.Misconfigured(error
                        + ": there is no such index and the server doesn't create it; create it, or allow it in the cluster's"
                        + " action.auto_create_index, or change " + DocumentOptions.INDEX);
            default -> invalid(operation, item);
        };
    }

    /**
     * A missing shard is an outage. Any other error may be caused by the document, most often in a processor of an
     * ingest pipeline, unless its type indicates an infrastructure problem.
     */
    private static ItemResult serverError(Item item, String error) {
        boolean shardMissing = item.status() >= 502 && item.status() <= 504;
        return shardMissing || INFRASTRUCTURE_ERRORS.matcher(item.errorType()).find()
                ? new ItemResult.Unavailable(error, true)
                : new ItemResult.ServerError(error);
    }

    /** The server records the version of a delete even if there is no document. */
    static boolean isDeleteOfMissing(BulkOperation operation, Item item) {
        return item.status() == 404 && operation.removes() && !item.isError();
    }

    private static ItemResult conflict(BulkOperation operation, Item item) {
        Matcher current = CURRENT_VERSION.matcher(item.reason());
        String existing = current.lookingAt() ? current.group(1) : "";
        boolean equal = existing.equals(Long.toString(operation.version()));
        ItemResult.Completed completed = new ItemResult.Completed(equal ? Outcome.DUPLICATE : Outcome.STALE, existing);
        Shard shard = new Shard(item.index().isEmpty() ? operation.key().index() : item.index(), item.shard());
        return equal || existing.isEmpty() ? new ItemResult.Unsynced(completed, shard) : completed;
    }

    private static ItemResult forbidden(Item item, String error) {
        if (ClusterErrors.isBlock(item.errorType())) {
            return new ItemResult.Unavailable(error + ": " + ClusterErrors.BLOCKED, true);
        }
        return new ItemResult.Misconfigured(
                error + ": the user or API key needs the privilege to write to the index (and to"
                        + " create it, unless it exists)");
    }

    private static ItemResult badRequest(BulkOperation operation, Item item, String error) {
        if (item.errorType().equals("index_closed_exception")) {
            return new ItemResult.Unavailable(error + ": the index is closed; open it", true);
        }
        if (ClusterErrors.isShardLimit(item.errorType(), item.reason())) {
            return new ItemResult.Unavailable(
                    error
                            + ": the index can't be created; most often the cluster has reached its limit of shards"
                            + " (cluster.max_shards_per_node)",
                    true);
        }
        if (item.errorType().equals("routing_missing_exception")
                && operation.key().routing().isEmpty()) {
            return new ItemResult.Misconfigured(
                    error + ": the mapping of the index requires a routing value (_routing.required); set "
                            + DocumentOptions.ROUTING_FROM + " to the selector of that value");
        }
        String reason = item.reason();
        if (item.errorType().equals("invalid_index_name_exception") && reason.contains("already exists as alias")) {
            // OpenSearch accepts writes before it has loaded the cluster state, and then tries to create an index
            // with the alias's name
            return new ItemResult.Unavailable(
                    error + ": the server has just started and doesn't know its aliases yet", true);
        }
        if (reason.startsWith("Number of documents in ")) {
            return new ItemResult.Unavailable(error + ": a shard has the maximum number of documents", true);
        }
        if (reason.startsWith("pipeline with id [")) {
            return new ItemResult.Misconfigured(
                    error + ": the request or the index specifies an ingest pipeline that doesn't exist ("
                            + DocumentOptions.PIPELINE + ", or index.default_pipeline of the index)");
        }
        if (reason.startsWith("no write index is defined for alias [")) {
            return new ItemResult.Misconfigured(
                    error + ": this is an alias without a write index; specify one index in " + DocumentOptions.INDEX
                            + ", because a version protects a document within one index only");
        }
        if (reason.startsWith("index/alias [") || (reason.startsWith("Alias [") && reason.contains("index routing"))) {
            return new ItemResult.Misconfigured(
                    error + ": the alias has a routing of its own; specify the index instead in "
                            + DocumentOptions.INDEX + ", or remove " + DocumentOptions.ROUTING_FROM);
        }
        if (reason.startsWith("only write ops with an op_type of create are allowed in data streams")) {
            return new ItemResult.Misconfigured(error
                    + ": this is a data stream, which accepts no writes with versions; specify an index in "
                    + DocumentOptions.INDEX + IndexOptions.WRITE_ONCE_FIX);
        }
        return invalid(operation, item);
    }

    /** The response doesn't say why the data stream has refused the document. */
    private static ItemResult inFailureStore(String index) {
        return new ItemResult.Invalid(new RecordException("the server rejected the document (index " + index
                        + ") and put it into the data stream's failure store; read the reason with GET /"
                        + URLEncoder.encode(index, StandardCharsets.UTF_8)
                        + "::failures/_search, correct the mapping, the ingest pipeline or the record, and redrive it")
                .withReason("failure-store"));
    }

    private static ItemResult invalid(BulkOperation operation, Item item) {
        String problem = RefusedField.in(item.reason());
        return new ItemResult.Invalid(new RecordException("the server rejected the document (" + item + ", index "
                        + operation.key().index() + "): "
                        + (problem.isEmpty() ? CHECK_INDEX : problem)
                        + ". The server's own message is left out because it may quote the document")
                .withReason(item.isError() ? item.errorType() : "status " + item.status()));
    }
}
