package io.effectivelyonce.jdbc;

import io.effectivelyonce.core.config.ValidatedConfig;
import io.effectivelyonce.jdbc.config.ConfigValidator;
import io.effectivelyonce.jdbc.config.ConnectionOptions;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.config.JdbcSinkOptions;
import io.effectivelyonce.jdbc.config.MergedTopicsValidator;
import io.effectivelyonce.jdbc.config.PastedConfig;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.Config;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigValue;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkConnector;

/**
 * Writes events to PostgreSQL so that each is applied exactly once: the event id is claimed in the same transaction that
 * runs the event's statements. If an event is redelivered, its claim already exists, and it is counted as a duplicate.
 */
public final class DedupeJdbcSinkConnector extends SinkConnector {
    /**
     * The definitions that Connect received last. Connect gets them, validates a configuration on the same thread, and then returns the
     * definitions to the user. So those of the repeated options are added during validation.
     */
    private static final ThreadLocal<ConfigDef> SHOWN = new ThreadLocal<>();

    private Map<String, String> props = Map.of();

    @Override
    public String version() {
        return manifestVersion();
    }

    static String manifestVersion() {
        return Optional.ofNullable(DedupeJdbcSinkConnector.class.getPackage().getImplementationVersion())
                .orElse("unpackaged");
    }

    @Override
    public void start(Map<String, String> config) {
        props = JdbcSinkOptions.set(config);
    }

    @Override
    public Class<? extends Task> taskClass() {
        return DedupeJdbcSinkTask.class;
    }

    @Override
    public List<Map<String, String>> taskConfigs(int maxTasks) {
        return Collections.nCopies(maxTasks, props);
    }

    @Override
    public void stop() {
        props = Map.of();
    }

    /**
     * Also writes the offsets that an operator sets to the offsets table. Otherwise the tasks would return to the old ones.
     *
     * @throws ConnectException if the database can't be reached; nothing is changed then
     */
    @Override
    public boolean alterOffsets(Map<String, String> requested, Map<TopicPartition, Long> offsets) {
        JdbcSinkConfig config = JdbcSinkConfig.of(JdbcSinkOptions.set(requested));
        config.offsets().ifPresent(table -> OffsetAlteration.alter(config, table, offsets));
        return true;
    }

    @Override
    public ConfigDef config() {
        ConfigDef options = JdbcSinkOptions.fixed();
        SHOWN.set(options);
        return options;
    }

    /** Checks each option, their combination and, unless that is disabled, the database. */
    @Override
    public Config validate(Map<String, String> requested) {
        Map<String, String> config = JdbcSinkOptions.set(requested);
        Optional.ofNullable(SHOWN.get()).ifPresent(options -> JdbcSinkOptions.addRepeated(options, config));
        SHOWN.remove();
        List<ConfigValue> values = JdbcSinkOptions.of(config).validate(config);
        Map<String, String> problems = ConfigValidator.problems(config);
        if (problems.containsKey(ConnectionOptions.URL)) {
            values.stream()
                    .filter(value -> value.name().equals(ConnectionOptions.URL))
                    .forEach(value -> value.value(null));
        }
        ValidatedConfig validated = new ValidatedConfig(values);
        validated.problems(problems);
        validated.problems(PastedConfig.problems(config));
        validated.problems(MergedTopicsValidator.problems(config));
        if (!validated.hasProblems() && DatabaseValidator.wanted(config)) {
            validated.problems(DatabaseValidator.problems(JdbcSinkConfig.of(config)));
        }
        return validated.config();
    }
}
