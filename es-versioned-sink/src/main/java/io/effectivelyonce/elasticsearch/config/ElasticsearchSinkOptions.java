package io.effectivelyonce.elasticsearch.config;

import io.effectivelyonce.core.RetryConfig;
import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.elasticsearch.client.AwsOptions;
import io.effectivelyonce.elasticsearch.client.SecurityOptions;
import io.effectivelyonce.elasticsearch.index.IndexOptions;
import io.effectivelyonce.sink.config.RedriveOptions;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigDef;

/** All options, in the order of forms and of the reference page. An option that Confluent also has keeps its name and meaning. */
public final class ElasticsearchSinkOptions {
    private static final ConfigDef DEFINITIONS = new ConfigDef();

    static {
        ConnectionOptions.addTo(DEFINITIONS);
        SecurityOptions.addTo(DEFINITIONS);
        AwsOptions.addTo(DEFINITIONS);
        DocumentOptions.addTo(DEFINITIONS);
        IndexOptions.addTo(DEFINITIONS);
        BatchOptions.addTo(DEFINITIONS);
        RetryConfig.define(new OptionGroup(DEFINITIONS, "Retries"));
        RedriveOptions.define(new OptionGroup(DEFINITIONS, "Dead letters"));
    }

    private ElasticsearchSinkOptions() {}

    public static ConfigDef definitions() {
        return new ConfigDef(DEFINITIONS);
    }

    public static Set<String> keys() {
        return DEFINITIONS.names();
    }

    /** The first words of the options. An unknown key that begins with one of them is a mistake. */
    public static Set<String> families() {
        return keys().stream()
                .filter(key -> key.indexOf('.') > 0)
                .map(key -> key.substring(0, key.indexOf('.')))
                .collect(Collectors.toSet());
    }
}
