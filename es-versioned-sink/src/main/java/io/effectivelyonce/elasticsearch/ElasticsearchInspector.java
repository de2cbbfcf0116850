package io.effectivelyonce.elasticsearch;

import io.effectivelyonce.elasticsearch.client.ConnectionConfig;
import io.effectivelyonce.elasticsearch.client.HttpTransport;
import io.effectivelyonce.elasticsearch.client.NodeResponse;
import io.effectivelyonce.elasticsearch.client.SecurityOptions;
import io.effectivelyonce.elasticsearch.config.ConnectionOptions;
import io.effectivelyonce.elasticsearch.config.ElasticsearchSinkConfig;
import io.effectivelyonce.elasticsearch.config.ElasticsearchSinkOptions;
import io.effectivelyonce.elasticsearch.document.BulkOperation;
import io.effectivelyonce.elasticsearch.document.DocumentAdapter;
import io.effectivelyonce.elasticsearch.document.DocumentConverter;
import io.effectivelyonce.elasticsearch.document.DocumentKey;
import io.effectivelyonce.elasticsearch.document.NumberScan;
import io.effectivelyonce.elasticsearch.index.IndexRegistry;
import io.effectivelyonce.httpcommon.HttpResult.Failure;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.config.TaskPurpose;
import io.effectivelyonce.sink.event.VersionedWrite;
import io.effectivelyonce.sink.inspect.Effect;
import io.effectivelyonce.sink.inspect.Evidence;
import io.effectivelyonce.sink.inspect.IndexDefinition;
import io.effectivelyonce.sink.inspect.InspectorProvider;
import io.effectivelyonce.sink.inspect.SearchCluster;
import io.effectivelyonce.sink.inspect.SinkInspector;
import io.effectivelyonce.sink.inspect.TestTarget;
import io.effectivelyonce.sink.inspect.WriteSet;
import io.effectivelyonce.sink.json.JsonObjects;
import io.effectivelyonce.sink.redrive.RestampedRecord;
import io.effectivelyonce.sink.replay.TooOldBehavior;
import io.effectivelyonce.sink.task.DetachedTask;
import io.effectivelyonce.sink.task.SinkOptions;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkConnector;

/**
 * Tells the CLI what the Elasticsearch sink would write for a record, and which version of the document the index has.
 */
public final class ElasticsearchInspector extends SinkInspector<BulkOperation> {
    /** The CLI finds the Elasticsearch sink through this class, with a {@code ServiceLoader}. */
    public static final class Provider implements InspectorProvider {
        private static final Pattern CONNECTION_OPTIONS = Pattern.compile("(connection|elastic|proxy|aws)\\.");

        @Override
        public SinkConnector connector() {
            return new VersionedElasticsearchSinkConnector();
        }

        @Override
        public SinkOptions options() {
            return ElasticsearchSinkOptions.INSTANCE;
        }

        @Override
        public SinkInspector<?> inspect(Map<String, String> configured) {
            Map<String, String> props = ElasticsearchSinkOptions.INSTANCE.normalize(configured);
            ElasticsearchSinkConfig config = new ElasticsearchSinkConfig(props);
            ConnectionConfig connection = config.connection();
            HttpTransport transport =
                    new HttpTransport(config.nodes(), connection, config.connectTimeout(), config.readTimeout());
            return new ElasticsearchInspector(
                    props,
                    config,
                    transport,
                    new IndexRegistry(
                            transport, config.indexRules(), connection.credentialsKey(), config.compactMaps()));
        }

        @Override
        public Map<String, String> redirect(Map<String, String> configured, TestTarget target) {
            Map<String, String> props = target.replaceConnection(
                    ElasticsearchSinkOptions.INSTANCE.normalize(configured),
                    CONNECTION_OPTIONS,
                    SecurityOptions.USERNAME,
                    SecurityOptions.PASSWORD);
            props.put(ConnectionOptions.URL, target.url());
            return props;
        }
    }

    /** The definition of each index, or empty if the index may store other documents than it gets. */
    private final Map<String, Optional<IndexDefinition>> storingAsSent = new HashMap<>();

    private final ElasticsearchSinkConfig config;
    private final HttpTransport transport;
    private final IndexRegistry indices;
    private final VersionedDocuments versioned;

    private ElasticsearchInspector(
            Map<String, String> props, ElasticsearchSinkConfig config, HttpTransport transport, IndexRegistry indices) {
        super(props, new DocumentConverter(config, indices), Optional.empty());
        this.config = config;
        this.transport = transport;
        this.indices = indices;
        this.versioned = new VersionedDocuments(config, metadata());
    }

    @Override
    protected List<Effect> effects(ConvertedRecord<BulkOperation> read) {
        DocumentKey key = read.event().key();
        String remark = "";
        try {
            indices.readOnly(key.index(), this::ask);
        } catch (ConnectException e) {
            remark = "The document is not adapted to the index's mapping: " + e.getMessage();
        }
        BulkOperation operation =
                new DocumentAdapter(config, indices).newRequest().adapt(read.event(), read.record());
        Map<String, String> values = new LinkedHashMap<>();
        values.put("id", key.id());
        values.put("version", Long.toString(operation.version()));
        key.routing().ifPresent(routing -> values.put("routing", routing));
        config.pipeline().ifPresent(pipeline -> values.put("pipeline", pipeline));
        return List.of(new Effect(
                (operation.removes() ? "delete from " : "write to ") + key.index(),
                "",
                values,
                operation.document().strip(),
                remark));
    }

    /**
     * Only the server knows the fields of an index, and whether it is a data stream, whose documents get a timestamp.
     */
    @Override
    protected void refuseIfUnfitForTarget(ConvertedRecord<BulkOperation> read) {
        if (read.event().needsTextField() || (indices.writesOnce() && read.record() instanceof RestampedRecord)) {
            storingAsSent.computeIfAbsent(read.event().key().index(), this::loadIndexIfItStoresAsSent);
            new DocumentAdapter(config, indices).newRequest().adapt(read.event(), read.record());
        }
        if (!read.event().deletes() && !config.acceptsRoundedNumbers()) {
            refuseRoundedNumber(read.event());
        }
    }

    /** The server is asked only for a document with a number that some types would change. */
    private void refuseRoundedNumber(BulkOperation write) {
        String index = write.key().index();
        NumberScan scan = new NumberScan(index, indices.mapping(index));
        Optional<RecordException> fault = scan.fault(write);
        if (scan.wasDoubtful() && !storingAsSent.containsKey(index)) {
            storingAsSent.put(index, loadIndexIfItStoresAsSent(index));
            refuseRoundedNumber(write);
        } else if (fault.isPresent()) {
            throw fault.get();
        }
    }

    @Override
    protected List<Evidence> examine(List<ConvertedRecord<BulkOperation>> events) {
        DocumentAdapter.Request request = new DocumentAdapter(config, indices).newRequest();
        List<DocumentVersionComparator.Write> writes = events.stream()
                .map(read -> new DocumentVersionComparator.Write(
                        read.event(),
                        () -> request.adapt(read.event(), read.record()).document()))
                .toList();
        return new DocumentVersionComparator(
                        this::ask,
                        indices,
                        config,
                        metadata(),
                        index -> storingAsSent.computeIfAbsent(index, this::loadIndexIfItStoresAsSent))
                .compare(writes);
    }

    /**
     * Loads the index's mapping into the registry, and returns the index's definition if it stores documents as they
     * are sent. Returns empty if an ingest pipeline or an unreadable mapping makes it unknown what the index would
     * store.
     */
    private Optional<IndexDefinition> loadIndexIfItStoresAsSent(String index) {
        try {
            indices.readOnly(index, this::ask);
            if (config.pipeline().isPresent()) {
                return Optional.empty();
            }
            return Optional.of(IndexDefinition.read(this::ask, index)).filter(found -> !found.rewritesDocuments());
        } catch (ConnectException e) {
            return Optional.empty();
        }
    }

    /**
     * A record counts as overwriting although versions protect documents, because the server soon forgets a deleted
     * document's version, and may accept an equal one.
     */
    @Override
    protected WriteSet writeSetOf(ConvertedRecord<BulkOperation> read) {
        return new WriteSet(
                Set.of(read.event().key()),
                WriteSet.Scope.ROW,
                OptionalLong.of(read.event().version()),
                versioned.deletes(read.record()));
    }

    @Override
    protected Optional<VersionedWrite> versionedWriteOf(ConvertedRecord<BulkOperation> read) {
        return versioned.writeOf(read.record(), read.event());
    }

    @Override
    protected Optional<String> indexOf(ConvertedRecord<BulkOperation> read) {
        return Optional.of(read.event().key().index());
    }

    @Override
    protected DetachedTask newTask(Map<String, String> props, TaskPurpose purpose) {
        // An index can't be made to take a version that it rejects, so this sink lacks the choice "apply".
        Map<String, String> taskProps = new LinkedHashMap<>(props);
        taskProps.replace(TooOldBehavior.OPTION, "apply", "reject");
        return new DetachedTask(new VersionedElasticsearchSinkTask(), taskProps, purpose);
    }

    @Override
    public Optional<SearchCluster> cluster() {
        return Optional.of(this::ask);
    }

    private Optional<Map<String, Object>> ask(String method, String path, String json) {
        NodeResponse reply;
        try {
            reply = transport.ask(method, path, json);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ConnectException("interrupted", e);
        }
        if (reply instanceof NodeResponse.NoResponse none) {
            throw none.failure() == Failure.TOO_LONG
                    ? new SearchCluster.TooLargeException(none.message())
                    : new ConnectException(
                            none.message() + "; check that connection.url can be reached from this machine");
        }
        NodeResponse.Response response = (NodeResponse.Response) reply;
        if (response.status() == 404) {
            return Optional.empty();
        }
        if (response.status() >= 300) {
            throw new SearchCluster.RefusedException(
                    path,
                    response.status(),
                    response.node() + " rejects " + method + " " + path + " (" + response + "): "
                            + (response.status() == 429 && response.reason().isEmpty()
                                    ? "the server throttles requests; run the command again later"
                                    : response.reason()));
        }
        try {
            return Optional.of(JsonObjects.lenientObject(response.body()));
        } catch (IOException e) {
            return Optional.of(Map.of());
        }
    }

    @Override
    public void close() {
        transport.close();
    }
}
