package io.effectivelyonce.elasticsearch.index;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.effectivelyonce.core.config.Risk;
import io.effectivelyonce.elasticsearch.client.ClusterClient;
import io.effectivelyonce.elasticsearch.client.ClusterErrors;
import io.effectivelyonce.elasticsearch.client.NodeResponse;
import io.effectivelyonce.elasticsearch.client.NodeResponse.NoResponse;
import io.effectivelyonce.elasticsearch.client.NodeResponse.Response;
import io.effectivelyonce.sink.inspect.DeleteEntries;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads and stores {@link DeleteEntries}, and creates their index. Thread-safe. */
public final class DeleteEntryClient {
    static final List<String> PRIVILEGES = List.of("read", "write", "create_index");

    static final String FIX = "The sink stores the versions of its deletes in the hidden index "
            + DeleteEntries.INDEX + ", so that an older event can't restore a document. Grant "
            + String.join(", ", PRIVILEGES) + " on that index, and on OpenSearch also the cluster permissions"
            + " indices:data/read/mget and indices:data/write/bulk; or set " + IndexOptions.DELETE_MODE
            + "=soft and fill a new index; or " + Risk.RESTORED_DOCUMENTS.howToAccept();

    /** Wildcards and templates for all indices don't match a hidden index. */
    private static final String DEFINITION = """
            {"settings":{"index.hidden":true%s},"mappings":{"properties":{"life":{"type":"keyword"}}}}""";

    /**
     * The replica settings, in order of preference. The first keeps a single node green. OpenSearch with three balanced
     * zones requires three copies, and Elastic Cloud Serverless accepts no replica setting at all.
     */
    private static final List<String> REPLICAS =
            List.of(",\"index.auto_expand_replicas\":\"0-1\"", ",\"index.auto_expand_replicas\":\"0-2\"", "");

    private static final String STORE_PATH =
            "/" + DeleteEntries.INDEX + "/_bulk?filter_path=items.*.status,items.*.error.type";

    private final ClusterClient server;
    private final String credentialsKey;

    /**
     * The entry of one document, with the version of an operation on that document.
     *
     * @param ids the ID in the index's own life, followed by those in inherited lives, which are only read
     */
    public record Entry(String life, List<String> ids, long version) {}

    /** Says that the entries can't be read or stored at the moment. */
    public static final class UnavailableException extends Exception {
        private static final long serialVersionUID = 1L;

        private final transient NodeResponse response;
        private final transient NotReady problem;

        private UnavailableException(NodeResponse response, NotReady problem) {
            super(problem.reason());
            this.response = response;
            this.problem = problem;
        }

        public NodeResponse response() {
            return response;
        }

        public NotReady problem() {
            return problem;
        }
    }

    /** @param credentialsKey the option to check if the credentials are refused */
    public DeleteEntryClient(ClusterClient server, String credentialsKey) {
        this.server = server;
        this.credentialsKey = credentialsKey;
    }

    /**
     * Returns the versions of those entries that exist, by ID. A missing index is created and then read, because a
     * server that has just started reports every index as missing.
     */
    public Map<String, Long> read(List<String> ids) throws UnavailableException, InterruptedException {
        String request = DeleteEntries.lookUpBody(ids);
        Response response = post(DeleteEntries.LOOK_UP_PATH, request);
        Map<String, Object> found = response.json();
        if (DeleteEntries.error(found).equals(Optional.of("index_not_found_exception"))) {
            createIndex();
            response = post(DeleteEntries.LOOK_UP_PATH, request);
            found = response.json();
        }
        Optional<Map<String, Long>> versions = DeleteEntries.versions(ids, found);
        if (versions.isEmpty()) {
            throw ofEntry(response, DeleteEntries.error(found).orElse("an incomplete response"));
        }
        return versions.get();
    }

    /**
     * Stores entries durably. Call {@link #read} first. Otherwise the server would create their index without its
     * settings. An equal version is written again, because only a successful write shows that all copies have it on
     * disk.
     */
    public void store(List<Entry> entries) throws UnavailableException, InterruptedException {
        StringBuilder lines = new StringBuilder();
        for (Entry entry : entries) {
            lines.append("{\"index\":{\"_id\":\"")
                    .append(entry.ids().get(0))
                    .append("\",\"version\":")
                    .append(entry.version())
                    .append(",\"version_type\":\"external_gte\"}}\n{\"life\":\"")
                    .append(JsonStringEncoder.getInstance().quoteAsString(entry.life()))
                    .append("\"}\n");
        }
        Response response = post(STORE_PATH, lines.toString());
        if (!(response.json().get("items") instanceof List<?> items) || items.size() != entries.size()) {
            throw ofEntry(response, "an incomplete response");
        }
        for (Object item : items) {
            // A conflict is no success. The next attempt reads the newer entry, and repeats that delete.
            if (item instanceof Map<?, ?> actions
                    && actions.get("index") instanceof Map<?, ?> result
                    && result.get("error") instanceof Map<?, ?> error) {
                throw ofEntry(response, String.valueOf(error.get("type")));
            }
        }
    }

    private void createIndex() throws UnavailableException, InterruptedException {
        for (Iterator<String> replicas = REPLICAS.iterator(); ; ) {
            NodeResponse reply = server.ask("PUT", "/" + DeleteEntries.INDEX, DEFINITION.formatted(replicas.next()));
            if (!(reply instanceof Response response) || response.status() != 400) {
                requireSuccess(reply);
                return;
            }
            if (response.errorType().equals("resource_already_exists_exception")) {
                return;
            }
            if (!replicas.hasNext()) {
                throw notCreated(response);
            }
        }
    }

    private static UnavailableException notCreated(Response response) {
        String reason = "index " + DeleteEntries.INDEX + " can't be created: " + response + ", " + response.reason();
        return new UnavailableException(
                response,
                ClusterErrors.isShardLimit(response.errorType(), response.reason())
                        ? NotReady.outage(reason)
                        : NotReady.misconfigured(reason + ". Create it with the setting index.hidden=true"));
    }

    private Response post(String path, String body) throws UnavailableException, InterruptedException {
        return requireSuccess(server.ask("POST", path, body));
    }

    private Response requireSuccess(NodeResponse reply) throws UnavailableException {
        if (reply instanceof NoResponse none) {
            throw new UnavailableException(none, NotReady.of(none));
        }
        Response response = (Response) reply;
        if (response.status() == 200) {
            return response;
        }
        String reason = cannotBeUsed(response.toString());
        if (response.isOutage()) {
            throw new UnavailableException(response, NotReady.outage(reason));
        }
        String fix = response.status() == 401
                ? ": the credentials are rejected; check " + credentialsKey
                : ". " + response.whyGatewayDenies().orElse(FIX);
        throw new UnavailableException(response, NotReady.forbidden(response.status(), reason + fix));
    }

    /** Judges the error of a single entry in a response with status 200. */
    private static UnavailableException ofEntry(Response response, String error) {
        return new UnavailableException(
                response,
                error.equals("security_exception")
                        ? NotReady.misconfigured(cannotBeUsed(error) + ". " + FIX)
                        : NotReady.outage(cannotBeUsed(error)));
    }

    private static String cannotBeUsed(String error) {
        return "index " + DeleteEntries.INDEX + " can't be read or written (" + error + ")";
    }
}
