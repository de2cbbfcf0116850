package io.effectivelyonce.elasticsearch.index;

import io.effectivelyonce.core.PrintableText;
import io.effectivelyonce.core.config.Risk;
import io.effectivelyonce.elasticsearch.client.ClusterClient;
import io.effectivelyonce.elasticsearch.client.ClusterErrors;
import io.effectivelyonce.elasticsearch.client.NodeResponse;
import io.effectivelyonce.elasticsearch.client.NodeResponse.NoResponse;
import io.effectivelyonce.elasticsearch.client.NodeResponse.Response;
import io.effectivelyonce.sink.EarlierRecords;
import io.effectivelyonce.sink.json.JsonObjects;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.kafka.connect.errors.ConnectException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Prepares an index for versioned writes: reads its state, makes any missing changes, and reads the state again. */
final class IndexInitializer {
    private static final Logger LOG = LoggerFactory.getLogger(IndexInitializer.class);

    /**
     * Creating the index and recording its version source takes three attempts; the others are for concurrent changes
     * by others.
     */
    private static final int ATTEMPTS = 5;

    /** No server creates an index with this mapping. */
    private static final String INVALID_INDEX = """
            {"mappings":{"properties":{"probe":{"type":"effectively-once-probe"}}}}""";

    private final ClusterClient server;
    private final IndexHistory history;
    private final IndexRequirements rules;
    private final String credentialsKey;

    /** The index that each name had at its last check, unless that index may be deleted on purpose. */
    private final Map<String, IndexState.Concrete> lastSeen = new ConcurrentHashMap<>();

    /** Missing indices without earlier records. That search can be long, so it isn't repeated after an outage. */
    private final Set<String> knownAsNew = ConcurrentHashMap.newKeySet();

    /** Indices whose {@code _meta} can't be written, which the user has accepted. */
    private final Set<String> withUnwritableMapping = ConcurrentHashMap.newKeySet();

    /** @param credentialsKey the option to check if the credentials are refused or lack a privilege */
    IndexInitializer(ClusterClient server, IndexRequirements rules, String credentialsKey, IndexHistory history) {
        this.history = history;
        this.server = server;
        this.rules = rules;
        this.credentialsKey = credentialsKey;
    }

    /** Whether the index is ready; if not, {@link NotReady}. */
    sealed interface Result permits Ready, LeftToServer, NotReady {}

    /**
     * The index is ready for writes.
     *
     * @param recordedVersionSource whether the version source was written just now
     */
    record Ready(IndexState state, boolean recordedVersionSource) implements Result {}

    /** There is no index; the server creates it with the first write. */
    record LeftToServer() implements Result {}

    /**
     * Prepares an index. Each attempt reads the index and makes at most one change: it creates the index, or records
     * the version source.
     *
     * @throws ConnectException if it can't be written to until the index or the configuration is changed
     */
    Result prepare(String index) throws InterruptedException {
        boolean recordedVersionSource = false;
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            NodeResponse reply = server.ask("GET", IndexState.path(index), "");
            if (reply instanceof NoResponse none) {
                return NotReady.of(none);
            }
            Response response = (Response) reply;
            if (saysMissing(response)) {
                boolean seemsLost = seemsLost(index);
                if (!seemsLost && rules.creation().isEmpty()) {
                    return new LeftToServer();
                }
                Optional<NotReady> wait = seemsLost ? refuseIfLost(index) : create(index);
                if (wait.isPresent()) {
                    return wait.get();
                }
                continue;
            }
            if (response.status() != 200) {
                return unreadable(index, response);
            }
            knownAsNew.remove(index);
            IndexState state = IndexState.of(index, response.json());
            if (rules.namedByRecords()
                    && state.indices().stream().anyMatch(found -> IndexMeta.isIncomplete(found.meta()))) {
                return NotReady.rejecting(IndexRequirements.whyIncomplete(index));
            }
            Collection<String> problems = rules.problems(state).values();
            if (!problems.isEmpty()) {
                throw new ConnectException(problems.stream()
                        .flatMap(String::lines)
                        .map(PrintableText::of)
                        .collect(Collectors.joining("\n")));
            }
            if (hasReplacedDeletedIndex(state)) {
                return markAsIncomplete(state.indices().get(0));
            }
            Optional<IndexState.Concrete> withoutVersionSource = state.indices().stream()
                    .filter(concrete -> rules.missingMeta(concrete).isPresent())
                    .filter(concrete -> !withUnwritableMapping.contains(concrete.name()))
                    .findFirst();
            if (withoutVersionSource.isEmpty()) {
                state.writeIndex()
                        .filter(concrete -> !rules.indicesExpire() && !concrete.ofDataStream())
                        .ifPresent(concrete -> lastSeen.put(index, concrete));

                return new Ready(state, recordedVersionSource);
            }
            NodeResponse recording = recordVersionSource(withoutVersionSource.get());
            if (recording instanceof NoResponse none) {
                return NotReady.of(none);
            }
            if (((Response) recording).isOutage()) {
                return NotReady.outage("the mapping of index " + index + " can't be written: " + recording);
            }
            recordedVersionSource = ((Response) recording).status() == 200;
            if (!recordedVersionSource) {
                String name = withoutVersionSource.get().name();
                Optional<NotReady> wait = afterRefusedMeta((Response) recording, name);
                if (wait.isPresent()) {
                    return wait.get();
                }
                withUnwritableMapping.add(name);
            }
        }
        return NotReady.outage("index " + index + " is repeatedly created, changed or deleted by another client");
    }

    private boolean seemsLost(String index) throws InterruptedException {
        if (lastSeen.containsKey(index) || knownAsNew.contains(index)) {
            return false;
        }
        if (history.hasEarlierRecords(index)) {
            return true;
        }
        knownAsNew.add(index);
        return false;
    }

    private static boolean saysMissing(NodeResponse reply) {
        return reply instanceof Response response
                && response.status() == 404
                && response.errorType().equals("index_not_found_exception");
    }

    Optional<NotReady> createIfMissing(String index) throws InterruptedException {
        NodeResponse reply = server.ask("GET", IndexState.path(index), "");
        if (reply instanceof NoResponse none) {
            return Optional.of(NotReady.of(none));
        }
        return rules.creation().isPresent() && saysMissing(reply) ? create(index) : Optional.empty();
    }

    /**
     * A server that has just started reports every index as missing, but judges no request to create one until it has
     * loaded the cluster state. So the index counts as lost only after the server has rejected an invalid request.
     */
    private Optional<NotReady> refuseIfLost(String index) throws InterruptedException {
        NodeResponse reply = server.ask("PUT", "/" + IndexState.encoded(index), INVALID_INDEX);
        // A role without create_index can't make this probe, and the refusal must not hide the loss.
        if (!(reply instanceof Response response)
                || response.isOutage()
                || (response.status() != 400 && response.status() != 403)) {
            return unlessCreated(index, reply);
        }
        if (saysMissing(server.ask("GET", IndexState.path(index), ""))) {
            throw new ConnectException(EarlierRecords.refusal(
                    "index '" + PrintableText.of(index) + "' is missing",
                    "restore the index, or replay the topic from its beginning (docs/runbook/topics-and-indices.md#after-a-restore-of-an-index)",
                    IndexOptions.CREATE));
        }
        return Optional.empty();
    }

    private Optional<NotReady> create(String index) throws InterruptedException {
        return rules.target() == WriteTarget.DATA_STREAM
                ? createDataStream(index)
                : create(index, rules.creation().orElseThrow(), rules.gcDeletes());
    }

    /** An alias that names another index was moved on purpose. */
    private boolean hasReplacedDeletedIndex(IndexState state) {
        IndexState.Concrete earlier = lastSeen.get(state.name());
        return earlier != null
                && !state.isAliasOrDataStream()
                && state.writeIndex()
                        .filter(present -> !present.continues(earlier))
                        .isPresent();
    }

    /** Rejects the index. Only this task knows the earlier one, so a mark in the present one tells the later tasks. */
    private NotReady markAsIncomplete(IndexState.Concrete index) throws InterruptedException {
        NodeResponse reply = writeMeta(index, IndexMeta.asIncomplete(index.meta()));
        if (reply instanceof Response response && !response.isOutage()) {
            warnUnlessDone(response, index.name(), "a restarted task would not know that the index lacks documents");
            if (rules.namedByRecords()) {
                return NotReady.rejecting(IndexRequirements.whyIncomplete(index.name()));
            }
            throw new ConnectException(PrintableText.of(IndexRequirements.whyIncomplete(index.name())));
        }
        return NotReady.outage("the mapping of index " + index.name() + " can't be written: " + reply);
    }

    private Result unreadable(String index, Response response) {
        if (response.isOutage()) {
            return NotReady.outage("index " + index + " can't be read: " + response);
        }
        if (response.status() == 401 || response.status() == 403) {
            return NotReady.forbidden(
                    response.status(),
                    "index " + index + " can't be read (" + response
                            + "): the credentials are rejected, or lack the privilege view_index_metadata on it; check "
                            + credentialsKey);
        }
        Optional<String> denial = response.whyGatewayDenies();
        if (denial.isPresent()) {
            return NotReady.misconfigured("index " + index + " can't be read (" + response + "): " + denial.get());
        }
        return NotReady.misconfigured("index " + index + " can't be read: " + response + " from "
                + response.node() + ", which is not a response of Elasticsearch or OpenSearch; check"
                + " connection.url and any proxy between this worker and the server");
    }

    private Optional<NotReady> create(String index, CreateIndexRequest creation, Optional<Duration> gcDeletes)
            throws InterruptedException {
        // A server that has just started also reports an index as missing, so only its creation shows that it was
        // deleted.
        UnaryOperator<Map<String, Object>> addEntries = configured -> {
            Map<String, Object> meta = rules.metaOfNewIndex(index, configured);
            return lastSeen.containsKey(index) ? IndexMeta.asIncomplete(meta) : meta;
        };
        NodeResponse reply = server.ask("PUT", "/" + IndexState.encoded(index), creation.body(addEntries, gcDeletes));
        if (reply instanceof Response response && response.reason().contains("creates data streams only")) {
            return rules.target().writesOnce()
                    ? createDataStream(index)
                    : Optional.of(NotReady.misconfigured(IndexRequirements.whyDataStreamIsRefused(index)));
        }
        if (reply instanceof Response response
                && gcDeletes.isPresent()
                && response.reason().matches(".*index\\.gc_deletes.* serverless .*")) {
            return create(index, creation, Optional.empty());
        }
        return unlessCreated(index, reply);
    }

    /** Its settings and mapping come from its template. */
    private Optional<NotReady> createDataStream(String name) throws InterruptedException {
        if (!rules.acceptsRollover()) {
            throw new ConnectException(PrintableText.of(IndexRequirements.whyRolloverIsRefused(name)));
        }
        return unlessCreated(name, server.ask("PUT", "/_data_stream/" + IndexState.encoded(name), ""));
    }

    /** Returns empty if the index exists after this reply to its creation, and otherwise why it doesn't. */
    private Optional<NotReady> unlessCreated(String index, NodeResponse reply) {
        if (reply instanceof NoResponse none) {
            return Optional.of(NotReady.of(none));
        }
        Response response = (Response) reply;
        if (response.status() == 200 || exists(response)) {
            return Optional.empty();
        }
        if (response.isOutage() || ClusterErrors.isShardLimit(response.errorType(), response.reason())) {
            return Optional.of(
                    NotReady.outage("index " + index + " can't be created: " + response + ", " + response.reason()));
        }
        if (response.status() == 401 || response.status() == 403) {
            return Optional.of(NotReady.forbidden(
                    response.status(),
                    "index " + index + " can't be created (" + response
                            + "): the credentials are rejected, or lack the privilege create_index; check "
                            + credentialsKey + ", grant it, or create the index"));
        }
        return Optional.of(NotReady.misconfigured(
                "index " + index + " can't be created: " + response + ", " + response.reason() + ". Correct "
                        + IndexOptions.INDEX + ", the index options or the template, or create the index"));
    }

    /**
     * The name may also be an alias. A server that has just started reports it as missing until it has loaded the
     * cluster state, and only then processes the request to create the index.
     */
    private static boolean exists(Response response) {
        return response.errorType().equals("resource_already_exists_exception")
                || response.reason().contains("already exists as alias");
    }

    private NodeResponse recordVersionSource(IndexState.Concrete index) throws InterruptedException {
        LOG.info(
                "Recording in the mapping of index {} that its versions come from {}",
                PrintableText.of(index.name()),
                rules.versionSource());
        return writeMeta(index, rules.missingMeta(index).orElseThrow());
    }

    private NodeResponse writeMeta(IndexState.Concrete index, Map<String, Object> meta) throws InterruptedException {
        return server.ask(
                "PUT", "/" + IndexState.encoded(index.name()) + "/_mapping", JsonObjects.text(Map.of("_meta", meta)));
    }

    /**
     * Judges a write of {@code _meta} that has failed without an outage. Returns empty if the user has accepted that.
     *
     * @throws ConnectException if the sink would have to go on without its guards
     */
    Optional<NotReady> afterRefusedMeta(Response response, String index) {
        String refusal = "the _meta of index " + PrintableText.of(index) + " can't be written (" + response + ")";
        if (response.status() == 404) {
            return Optional.of(NotReady.outage(refusal));
        }
        if (response.status() == 401) {
            return Optional.of(
                    NotReady.forbidden(401, refusal + ": the credentials are rejected; check " + credentialsKey));
        }
        if (!rules.acceptsUnguarded()) {
            throw new ConnectException(refusal + ". Without it, the sink notices neither edited IDs or versions, nor a"
                    + " recreated topic, nor the loss of its stored deletes. Grant the privilege manage on the index"
                    + " (indices:admin/mapping/put on OpenSearch), or " + Risk.UNGUARDED_INDICES.howToAccept());
        }
        return Optional.empty();
    }

    static void warnUnlessDone(Response response, String index, String consequence) {
        if (response.status() != 200) {
            LOG.warn(
                    "The mapping of index {} can't be changed ({}): {}",
                    PrintableText.of(index),
                    response,
                    consequence);
        }
    }
}
