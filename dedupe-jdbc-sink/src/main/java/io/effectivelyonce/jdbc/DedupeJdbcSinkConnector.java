package io.effectivelyonce.jdbc;

import io.effectivelyonce.core.config.RawOptions;
import io.effectivelyonce.core.connector.AcceptedOptions;
import io.effectivelyonce.core.connector.ServerCheck;
import io.effectivelyonce.jdbc.config.DependentFindings;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.config.JdbcSinkOptions;
import io.effectivelyonce.sink.task.AbstractSinkConnector;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * Writes events to a database so that each is applied exactly once: the event ID is claimed in the same transaction
 * that runs the event's statements. If an event is redelivered, its claim already exists, and it is counted as a
 * duplicate.
 */
public final class DedupeJdbcSinkConnector extends AbstractSinkConnector {
    private final Duration stepTimeout;

    public DedupeJdbcSinkConnector() {
        this(ServerCheck.STEP_TIMEOUT);
    }

    /** @param stepTimeout how long a validation waits for each response of the database */
    DedupeJdbcSinkConnector(Duration stepTimeout) {
        super(JdbcSinkOptions.INSTANCE, DedupeJdbcSinkTask.class);
        this.stepTimeout = stepTimeout;
    }

    @Override
    protected Map<String, String> serverProblems(AcceptedOptions accepted) {
        Map<String, String> props = accepted.values().configured();
        Predicate<String> readsTopic = topic -> RawOptions.list(props, "topics").contains(topic)
                || topic.matches(RawOptions.text(props, "topics.regex"));
        return DependentFindings.removeFrom(
                DatabaseValidator.problems(JdbcSinkConfig.of(accepted.values()), readsTopic, stepTimeout), accepted);
    }

    /**
     * Also writes the offsets that an operator sets to the offsets table. Otherwise the tasks would return to the
     * offsets that the table had before.
     *
     * @throws ConnectException if the database can't be reached; nothing is changed then
     */
    @Override
    public boolean alterOffsets(Map<String, String> requested, Map<TopicPartition, Long> offsets) {
        super.alterOffsets(requested, offsets);
        JdbcSinkConfig config = JdbcSinkConfig.of(requested);
        config.offsets().ifPresent(table -> OffsetAlteration.alter(config, table, offsets));
        return true;
    }

    @Override
    protected void createState(Map<String, String> props, Set<String> topics) {
        OffsetAlteration.prepareTables(JdbcSinkConfig.of(props));
    }
}
