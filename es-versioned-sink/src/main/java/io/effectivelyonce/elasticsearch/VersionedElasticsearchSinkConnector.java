package io.effectivelyonce.elasticsearch;

import io.effectivelyonce.core.config.Misspellings;
import io.effectivelyonce.core.config.UnresolvedReferences;
import io.effectivelyonce.core.config.ValidatedConfig;
import io.effectivelyonce.elasticsearch.client.SecurityOptions;
import io.effectivelyonce.elasticsearch.config.ConfigValidator;
import io.effectivelyonce.elasticsearch.config.ConfluentKeys;
import io.effectivelyonce.elasticsearch.config.ConnectionOptions;
import io.effectivelyonce.elasticsearch.config.ElasticsearchSinkConfig;
import io.effectivelyonce.elasticsearch.config.ElasticsearchSinkOptions;
import io.effectivelyonce.elasticsearch.config.NodeUrlsValidator;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.config.Config;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.sink.SinkConnector;

/**
 * Writes records as documents to Elasticsearch or OpenSearch, each with an external version from the record. So a record that arrives twice, late or
 * out of order never restores an older state of its document: the server refuses it with a version conflict, which counts as success.
 *
 * <p>An offset is committed only after its record has an outcome. While the server is unavailable, writes are retried. An invalid record doesn't affect
 * others and is handled by Connect's {@code errors.tolerance}.
 */
public final class VersionedElasticsearchSinkConnector extends SinkConnector {
    private Map<String, String> props = Map.of();

    @Override
    public void start(Map<String, String> props) {
        this.props = Map.copyOf(props);
    }

    @Override
    public Class<? extends Task> taskClass() {
        return VersionedElasticsearchSinkTask.class;
    }

    @Override
    public List<Map<String, String>> taskConfigs(int maxTasks) {
        return Collections.nCopies(maxTasks, props);
    }

    @Override
    public void stop() {
        // nothing runs here: the tasks do the work
    }

    @Override
    public ConfigDef config() {
        return ElasticsearchSinkOptions.definitions();
    }

    @Override
    public Config validate(Map<String, String> configured) {
        Map<String, String> props = new HashMap<>(configured);
        props.values().removeIf(Objects::isNull); // null in JSON means that the option isn't set
        ValidatedConfig validated =
                new ValidatedConfig(ElasticsearchSinkOptions.definitions().validate(props));
        validated.problems(new Misspellings(
                        ElasticsearchSinkOptions.keys(),
                        VersionedElasticsearchSinkConnector::isOtherSinksOption,
                        ElasticsearchSinkOptions.families())
                .in(props));
        validated.problems(ConfluentKeys.refusals(props));
        UnresolvedReferences.in(props, ElasticsearchSinkOptions.keys()::contains)
                .forEach(validated::problemInstead);
        if (NodeUrlsValidator.holdCredentials(props.get(ConnectionOptions.URL))) {
            validated.conceal(ConnectionOptions.URL);
        }
        ConfigValidator.problems(props).forEach(problem -> {
            if (!validated.hasProblem(problem.key())) {
                validated.problem(problem.key(), problem.message());
            }
        });
        if (!validated.hasProblems()) {
            ElasticsearchSinkConfig config = new ElasticsearchSinkConfig(props);
            if (config.connectionValidate()) {
                validated.problems(new ClusterValidator(config).problems(ConfigValidator.topics(props)));
            }
        }
        return validated.config();
    }

    private static boolean isOtherSinksOption(String key) {
        return ConfluentKeys.known(key) || key.startsWith(SecurityOptions.HEADER_PREFIX);
    }

    @Override
    public String version() {
        return PluginVersion.get();
    }
}
