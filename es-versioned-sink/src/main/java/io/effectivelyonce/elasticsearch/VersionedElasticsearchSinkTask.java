package io.effectivelyonce.elasticsearch;

import io.effectivelyonce.core.memory.MemoryPool;
import io.effectivelyonce.core.metrics.TaskMetrics;
import io.effectivelyonce.elasticsearch.bulk.BulkMetrics;
import io.effectivelyonce.elasticsearch.bulk.ElasticsearchSinkWriter;
import io.effectivelyonce.elasticsearch.client.ConnectionConfig;
import io.effectivelyonce.elasticsearch.client.HttpTransport;
import io.effectivelyonce.elasticsearch.config.ElasticsearchSinkConfig;
import io.effectivelyonce.elasticsearch.config.ElasticsearchSinkOptions;
import io.effectivelyonce.elasticsearch.document.BulkOperation;
import io.effectivelyonce.elasticsearch.document.DocumentConverter;
import io.effectivelyonce.elasticsearch.index.IndexOptions;
import io.effectivelyonce.elasticsearch.index.IndexRegistry;
import io.effectivelyonce.sink.EarlierRecords;
import io.effectivelyonce.sink.ErrorTolerance;
import io.effectivelyonce.sink.OutcomeCheck;
import io.effectivelyonce.sink.RecordConverter;
import io.effectivelyonce.sink.event.ConflictCheck;
import io.effectivelyonce.sink.event.MetadataFields;
import io.effectivelyonce.sink.task.AbstractSinkTask;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Converts records to operations, and sends them in bulk requests. */
public final class VersionedElasticsearchSinkTask extends AbstractSinkTask<BulkOperation> {
    private static final MemoryPool MEMORY = MemoryPool.forPlugin();

    private ConnectionConfig connection;

    public VersionedElasticsearchSinkTask() {
        super(ElasticsearchSinkOptions.INSTANCE);
    }

    @Override
    protected Parts<BulkOperation> startParts(
            Map<String, String> props, ErrorTolerance tolerance, TaskMetrics metrics) {
        ElasticsearchSinkConfig config = new ElasticsearchSinkConfig(props, purpose());
        connection = config.connection();
        HttpTransport transport =
                new HttpTransport(config.nodes(), connection, config.connectTimeout(), config.readTimeout());
        EarlierRecords earlier = earlierRecords(props, IndexOptions.CREATE);
        IndexRegistry indices = new IndexRegistry(
                transport,
                config.indexRules(),
                connection.credentialsKey(),
                config.compactMaps(),
                index -> earlier.exist(topic -> config.fixedIndexOf(topic).equals(Optional.of(index))));
        RecordConverter<BulkOperation> converter = new DocumentConverter(config, indices);
        OutcomeCheck<BulkOperation> versions = ConflictCheck.ofVersions(
                new VersionedDocuments(config, new MetadataFields(props))::strictWriteOf,
                operation -> Optional.empty(),
                props,
                metrics);
        ElasticsearchSinkWriter writer =
                new ElasticsearchSinkWriter(transport, indices, config, tolerance, new BulkMetrics(metrics));
        return new Parts<>(converter, writer, config.limits().sharing(MEMORY), List.of(versions));
    }

    @Override
    protected void refreshIfRefused(Supplier<Map<String, String>> props) {
        connection.refreshIfRefused(props);
    }
}
