package io.effectivelyonce.elasticsearch.config;

import io.effectivelyonce.core.config.ForeignOptions;
import io.effectivelyonce.elasticsearch.client.AwsOptions;
import io.effectivelyonce.elasticsearch.client.SecurityOptions;
import io.effectivelyonce.elasticsearch.index.IndexOptions;
import io.effectivelyonce.sink.task.SinkOptions;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.config.ConfigDef;

/** All options, in the order of forms and of the reference page. An option that Confluent also has keeps its name and meaning. */
public final class ElasticsearchSinkOptions extends SinkOptions {
    public static final ElasticsearchSinkOptions INSTANCE = new ElasticsearchSinkOptions();

    private static final ConfigDef DEFINITIONS = new ConfigDef();

    static {
        ConnectionOptions.addTo(DEFINITIONS);
        SecurityOptions.addTo(DEFINITIONS);
        AwsOptions.addTo(DEFINITIONS);
        DocumentOptions.addTo(DEFINITIONS);
        IndexOptions.addTo(DEFINITIONS);
        WriteOnceOptions.addTo(DEFINITIONS);
        BatchOptions.addTo(DEFINITIONS);
        defineShared(DEFINITIONS);
    }

    private ElasticsearchSinkOptions() {}

    public static ConfigDef definitions() {
        return new ConfigDef(DEFINITIONS);
    }

    public static Set<String> keys() {
        return DEFINITIONS.names();
    }

    @Override
    public ConfigDef definitions(Map<String, String> props) {
        return definitions();
    }

    @Override
    public ForeignOptions foreign() {
        return ConfluentKeys.TABLE;
    }

    @Override
    protected Map<String, String> ownProblems(Map<String, String> props) {
        return ConfigValidator.problems(props);
    }

    @Override
    protected boolean reads(String key) {
        return key.startsWith(SecurityOptions.HEADER_PREFIX);
    }
}
