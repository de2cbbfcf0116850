package io.effectivelyonce.sink.task;

import io.effectivelyonce.core.PluginVersion;
import io.effectivelyonce.core.connector.AcceptedOptions;
import io.effectivelyonce.core.connector.ServerCheck;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.Config;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkConnector;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The base class for a sink's connector. It validates the configuration, and passes all of it to each task. */
public abstract class AbstractSinkConnector extends SinkConnector {
    private static final Logger LOG = LoggerFactory.getLogger(AbstractSinkConnector.class);

    /**
     * Holds the definitions that this thread last returned to Connect. Connect gets the definitions, validates a
     * configuration on the same thread, and then shows the definitions to the user. So validation adds the options
     * whose names depend on the configuration to the same object.
     */
    private static final ThreadLocal<ConfigDef> SHOWN = new ThreadLocal<>();

    private final SinkOptions options;
    private final Class<? extends Task> taskClass;
    private Map<String, String> taskConfig = Map.of();

    protected AbstractSinkConnector(SinkOptions options, Class<? extends Task> taskClass) {
        this.options = options;
        this.taskClass = taskClass;
    }

    /** Checks the accepted options against the servers, with {@link ServerCheck#run}. */
    protected abstract Map<String, String> serverProblems(AcceptedOptions accepted);

    @Override
    public final String version() {
        return PluginVersion.of(getClass());
    }

    @Override
    public final ConfigDef config() {
        SHOWN.set(options.definitions(Map.of()));
        return SHOWN.get();
    }

    @Override
    public final Config validate(Map<String, String> configured) {
        ConfigDef shown = SHOWN.get();
        SHOWN.remove();
        if (shown != null) {
            options.definitions(options.normalize(configured)).configKeys().values().stream()
                    .filter(key -> !shown.names().contains(key.name))
                    .forEach(shown::define);
        }
        return options.validate(configured, this::serverProblems);
    }

    /**
     * Keeps the keys without resolving aliases, because Connect restores the references to secrets by key before it
     * stores the configuration of the tasks.
     */
    @Override
    public final void start(Map<String, String> configured) {
        PluginVersion.logStart(getClass());
        taskConfig = new HashMap<>(configured);
        taskConfig.values().removeIf(Objects::isNull);
    }

    /**
     * Creates the sink's missing tables or indices for these topics, which an operator has told the sink to start
     * reading mid-topic. A task would otherwise treat their absence as lost state.
     *
     * @throws ConnectException if that isn't possible
     */
    protected abstract void createState(Map<String, String> props, Set<String> topics);

    /** Offsets can be set while the sink's server is down, because a task that finds no state says what to do. */
    @Override
    public boolean alterOffsets(Map<String, String> configured, Map<TopicPartition, Long> offsets) {
        Set<String> topics = offsets.entrySet().stream()
                .filter(offset -> offset.getValue() != null && offset.getValue() > 0)
                .map(offset -> offset.getKey().topic())
                .collect(Collectors.toSet());
        try {
            if (!topics.isEmpty()) {
                createState(options.normalize(configured), topics);
            }
        } catch (ConnectException | ConfigException e) {
            LOG.info("The sink's state could not be prepared for the new offsets: {}", e.getMessage());
        }
        return false;
    }

    @Override
    public final Class<? extends Task> taskClass() {
        return taskClass;
    }

    @Override
    public final List<Map<String, String>> taskConfigs(int maxTasks) {
        return Collections.nCopies(maxTasks, Map.copyOf(taskConfig));
    }

    @Override
    public final void stop() {
        taskConfig = Map.of();
    }
}
