package io.effectivelyonce.elasticsearch;

import io.effectivelyonce.core.metrics.TaskMetrics;
import io.effectivelyonce.elasticsearch.bulk.BulkMetrics;
import io.effectivelyonce.elasticsearch.bulk.ElasticsearchSinkWriter;
import io.effectivelyonce.elasticsearch.client.ConnectionConfig;
import io.effectivelyonce.elasticsearch.client.HttpTransport;
import io.effectivelyonce.elasticsearch.config.ConfluentKeys;
import io.effectivelyonce.elasticsearch.config.ElasticsearchSinkConfig;
import io.effectivelyonce.elasticsearch.document.BulkOperation;
import io.effectivelyonce.elasticsearch.document.DocumentConverter;
import io.effectivelyonce.elasticsearch.index.IndexRegistry;
import io.effectivelyonce.sink.DeadLetterConverter;
import io.effectivelyonce.sink.ErrorTolerance;
import io.effectivelyonce.sink.OutcomeMetrics;
import io.effectivelyonce.sink.RecordConverter;
import io.effectivelyonce.sink.StartedSinkTask;
import io.effectivelyonce.sink.config.RedriveOptions;
import java.util.Collection;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;

/** Passes Connect's calls to a {@link StartedSinkTask}. The server doesn't have to be available at the start. */
public final class VersionedElasticsearchSinkTask extends SinkTask {
    private ConnectionConfig connection;
    private StartedSinkTask<BulkOperation> started;

    @Override
    public void start(Map<String, String> props) {
        ElasticsearchSinkConfig config = new ElasticsearchSinkConfig(props);
        ConfluentKeys.warnAboutIgnored(props);
        ErrorTolerance tolerance = ErrorTolerance.of(props, context);
        OutcomeMetrics outcomes = new OutcomeMetrics();
        TaskMetrics metrics = TaskMetrics.of(context);
        outcomes.showIn(metrics);
        connection = config.connection();
        HttpTransport transport =
                new HttpTransport(config.nodes(), connection, config.connectTimeout(), config.readTimeout());
        IndexRegistry indices =
                new IndexRegistry(transport, config.indexRules(), connection.credentialsKey(), config.compactMaps());
        RecordConverter<BulkOperation> converter = new DocumentConverter(config, indices);
        if (RedriveOptions.isEnabled(props)) {
            converter = new DeadLetterConverter<>(converter);
        }
        ElasticsearchSinkWriter writer =
                ElasticsearchSinkWriter.start(transport, indices, config, tolerance, new BulkMetrics(metrics));
        started = new StartedSinkTask<>(context, converter, writer, tolerance, config.limits(), outcomes);
    }

    @Override
    public void open(Collection<TopicPartition> partitions) {
        started.open(partitions);
    }

    @Override
    public void put(Collection<SinkRecord> records) {
        connection.refreshIfRefused(context::configs);
        started.put(records);
    }

    @Override
    public Map<TopicPartition, OffsetAndMetadata> preCommit(Map<TopicPartition, OffsetAndMetadata> delivered) {
        return started.preCommit(delivered);
    }

    @Override
    public void close(Collection<TopicPartition> partitions) {
        started.close(partitions);
    }

    @Override
    public void stop() {
        if (started != null) { // Connect also stops a task that failed to start
            started.stop();
        }
    }

    @Override
    public String version() {
        return PluginVersion.get();
    }
}
