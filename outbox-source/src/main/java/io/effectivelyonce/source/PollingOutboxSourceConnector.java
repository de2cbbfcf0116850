package io.effectivelyonce.source;

import io.effectivelyonce.core.PluginVersion;
import io.effectivelyonce.source.config.SourceOptions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.config.Config;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.source.ExactlyOnceSupport;
import org.apache.kafka.connect.source.SourceConnector;

/** Publishes the unmarked rows of an outbox table as change events for outbox-smt, and marks each row when Kafka has it. */
public final class PollingOutboxSourceConnector extends SourceConnector {
    private Map<String, String> taskConfig = Map.of();

    @Override
    public String version() {
        return PluginVersion.of(getClass());
    }

    @Override
    public ConfigDef config() {
        return SourceOptions.INSTANCE.definitions(Map.of());
    }

    @Override
    public Config validate(Map<String, String> configured) {
        return OutboxValidator.validate(configured);
    }

    @Override
    public ExactlyOnceSupport exactlyOnceSupport(Map<String, String> configured) {
        return ExactlyOnceSupport.SUPPORTED;
    }

    @Override
    public void start(Map<String, String> configured) {
        taskConfig = new HashMap<>(configured);
        taskConfig.values().removeIf(Objects::isNull);
    }

    @Override
    public Class<? extends Task> taskClass() {
        return PollingOutboxSourceTask.class;
    }

    /** Always one task, because several would not keep the order. */
    @Override
    public List<Map<String, String>> taskConfigs(int maxTasks) {
        return List.of(Map.copyOf(taskConfig));
    }

    @Override
    public void stop() {
        taskConfig = Map.of();
    }
}
