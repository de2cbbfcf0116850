package io.effectivelyonce.source;

import io.effectivelyonce.core.PluginVersion;
import io.effectivelyonce.core.TaskThread;
import io.effectivelyonce.core.connector.ServerCheck;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes the pending rows of an outbox table as change events for outbox-smt, and marks each row as published once
 * Kafka has acknowledged it.
 */
public final class PollingOutboxSourceConnector extends SourceConnector {
    private static final Logger LOG = LoggerFactory.getLogger(PollingOutboxSourceConnector.class);

    private volatile Map<String, String> taskConfig = Map.of();
    private TaskThread restarter;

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
        return OutboxValidator.validate(configured, ServerCheck.STEP_TIMEOUT);
    }

    @Override
    public ExactlyOnceSupport exactlyOnceSupport(Map<String, String> configured) {
        return ExactlyOnceSupport.SUPPORTED;
    }

    @Override
    public void start(Map<String, String> configured) {
        PluginVersion.logStart(getClass());
        Map<String, String> given = new HashMap<>(configured);
        given.values().removeIf(Objects::isNull);
        taskConfig = given;
        restarter = new TaskThread(
                "outbox-source-restarter",
                () -> TaskRestarter.run(given, this::restartTask),
                end -> LOG.debug("The restarter has ended: {}", end.getMessage()));
        restarter.start();
    }

    /** Connect restarts a task, also a failed one, when its configuration changes. */
    private void restartTask(String request) {
        Map<String, String> changed = new HashMap<>(taskConfig);
        if (!request.equals(changed.put(SourceOptions.RESTART, request))) {
            LOG.info("Restarting the task, so that its producer registers its transactional ID again");
            taskConfig = changed;
            context.requestTaskReconfiguration();
        }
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
        if (restarter != null) {
            restarter.interrupt();
        }
    }
}
