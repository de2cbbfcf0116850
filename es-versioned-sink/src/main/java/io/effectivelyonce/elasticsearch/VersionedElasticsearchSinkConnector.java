package io.effectivelyonce.elasticsearch;

import io.effectivelyonce.core.connector.AcceptedOptions;
import io.effectivelyonce.core.connector.ServerCheck;
import io.effectivelyonce.elasticsearch.client.HttpTransport;
import io.effectivelyonce.elasticsearch.config.ElasticsearchSinkConfig;
import io.effectivelyonce.elasticsearch.config.ElasticsearchSinkOptions;
import io.effectivelyonce.elasticsearch.index.IndexRegistry;
import io.effectivelyonce.elasticsearch.index.NotReady;
import io.effectivelyonce.sink.task.AbstractSinkConnector;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * Writes records as documents to Elasticsearch or OpenSearch, each with an external version from the record. A record
 * that arrives twice, late or out of order therefore never restores an older state of its document: the server rejects
 * it with a version conflict, which counts as success.
 *
 * <p>An offset is committed only after its record has an outcome. While the server is unavailable, writes are retried.
 * An invalid record doesn't affect others and is handled by Connect's {@code errors.tolerance}.
 */
public final class VersionedElasticsearchSinkConnector extends AbstractSinkConnector {
    private final Duration stepTimeout;

    public VersionedElasticsearchSinkConnector() {
        this(ServerCheck.STEP_TIMEOUT);
    }

    /** @param stepTimeout how long a validation waits for each response of a server */
    VersionedElasticsearchSinkConnector(Duration stepTimeout) {
        super(ElasticsearchSinkOptions.INSTANCE, VersionedElasticsearchSinkTask.class);
        this.stepTimeout = stepTimeout;
    }

    @Override
    protected Map<String, String> serverProblems(AcceptedOptions accepted) {
        return ClusterValidator.independentProblems(accepted, stepTimeout);
    }

    @Override
    protected void createState(Map<String, String> props, Set<String> topics) {
        ElasticsearchSinkConfig config = new ElasticsearchSinkConfig(props);
        HttpTransport transport = new HttpTransport(config.nodes(), config.connection(), stepTimeout, stepTimeout);
        try {
            IndexRegistry indices = new IndexRegistry(
                    transport, config.indexRules(), config.connection().credentialsKey(), config.compactMaps());
            for (String index : topics.stream()
                    .flatMap(topic -> config.fixedIndexOf(topic).stream())
                    .distinct()
                    .toList()) {
                Optional<NotReady> problem = indices.createIfMissing(index);
                if (problem.isPresent()) {
                    throw new ConnectException(problem.get().reason());
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            transport.close();
        }
    }
}
