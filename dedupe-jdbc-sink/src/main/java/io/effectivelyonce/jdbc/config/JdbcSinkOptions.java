package io.effectivelyonce.jdbc.config;

import io.effectivelyonce.core.RetryConfig;
import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.sink.config.RedriveOptions;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigDef;

/** All options, each with its default, validator and documentation. */
public final class JdbcSinkOptions {
    private JdbcSinkOptions() {}

    /** The configuration without options that are null in JSON, which has the same meaning as not setting them. */
    public static Map<String, String> set(Map<String, String> config) {
        return config.entrySet().stream()
                .filter(entry -> entry.getValue() != null)
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** The options of a configuration, including the repeated {@code statements.NAME.*} and {@code connection.*}. */
    public static ConfigDef of(Map<String, String> config) {
        ConfigDef options = fixed();
        addRepeated(options, config);
        return options;
    }

    /** Adds the options whose names depend on the configuration. */
    public static void addRepeated(ConfigDef options, Map<String, String> config) {
        StatementOptions.names(config).forEach(name -> StatementOptions.define(options, name));
        config.keySet().stream()
                .filter(key -> key.startsWith(ConnectionOptions.PREFIX)
                        && !options.names().contains(key))
                .forEach(key -> ConnectionOptions.defineDriverProperty(options, key));
    }

    /** The options that are in every configuration. */
    public static ConfigDef fixed() {
        ConfigDef options = new ConfigDef();
        ConnectionOptions.define(group(options, "Database"));
        DedupeOptions.define(group(options, "Deduplication"));
        RetentionOptions.define(group(options, "Retention"));
        OffsetOptions.define(group(options, "Offsets"));
        StatementOptions.define(group(options, "Statements"));
        TableModeOptions.define(group(options, "Table mode"));
        BatchOptions.define(group(options, "Batches"));
        RetryConfig.define(group(options, "Retries"));
        RedriveOptions.define(group(options, "Dead letters"));
        return options;
    }

    /** A heading under which options are shown, in the order in which they are added. */
    static OptionGroup group(ConfigDef options, String name) {
        return new OptionGroup(
                options,
                name,
                (type, validator) ->
                        validator instanceof ConfigDef.Recommender ? ConfigDef.Width.MEDIUM : ConfigDef.Width.LONG);
    }
}
