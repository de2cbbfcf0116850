package io.effectivelyonce.sink.task;

import io.effectivelyonce.core.config.ChoiceValidator;
import io.effectivelyonce.core.metrics.TaskMetrics;
import io.effectivelyonce.sink.Coordinates;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.OutcomeMetrics;
import io.effectivelyonce.sink.StartedSinkTask;
import io.effectivelyonce.sink.config.TaskPurpose;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Runs the task of a sink outside a worker, so that the CLI can write chosen records one at a time. For the connector's
 * running tasks this is like one more task that got the same record, so claims, versions and idempotency keys prevent a
 * duplicate side effect as usual. It commits no offsets.
 */
public final class DetachedTask implements AutoCloseable {
    /** The outcome of a record, with the reason if it was rejected, or the writer's remark if it was applied. */
    public record Result(Outcome outcome, String reason) {}

    private final AbstractSinkTask<?> task;
    private final DetachedContext context;
    private final OutcomeMetrics outcomes = new OutcomeMetrics();
    private final TaskMetrics metrics = TaskMetrics.detached();
    private final StartedSinkTask<?> started;

    /** Starts a new task for a repair, with a connector's normalized configuration. */
    public DetachedTask(AbstractSinkTask<?> task, Map<String, String> configured) {
        this(task, configured, TaskPurpose.REPAIR);
    }

    public DetachedTask(AbstractSinkTask<?> task, Map<String, String> configured, TaskPurpose purpose) {
        Map<String, String> props = new HashMap<>(configured);
        // The caller gets each rejection as a result, so none may fail the task or go to a dead letter queue.
        props.keySet().removeIf(key -> key.startsWith("errors."));
        props.put("errors.tolerance", "all");
        props.put("errors.log.enable", "true");
        this.task = task;
        this.context = new DetachedContext(props);
        task.initialize(context);
        task.runWithoutConsumer();
        this.started = task.startWith(props, purpose, metrics, outcomes);
    }

    /**
     * Writes a record and waits for its outcome.
     *
     * @throws ConnectException if the task fails at it, or there is no outcome in time; the task must be closed then
     */
    public Result write(SinkRecord record, Duration atMost) {
        TopicPartition partition = new TopicPartition(record.originalTopic(), record.originalKafkaPartition());
        if (context.assign(partition)) {
            task.open(List.of(partition));
        }
        Map<Outcome, Long> before = new EnumMap<>(Outcome.class);
        for (Outcome outcome : Outcome.values()) {
            before.put(outcome, outcomes.of(outcome));
        }
        long until = System.nanoTime() + atMost.toNanos();
        task.put(List.of(record));
        while (true) {
            for (Outcome outcome : Outcome.values()) {
                if (outcomes.of(outcome) > before.get(outcome)) {
                    return new Result(outcome, reasonFor(outcome));
                }
            }
            if (System.nanoTime() - until > 0) {
                throw timeout(record, atMost);
            }
            started.awaitResults(Duration.ofMillis(20));
            task.put(List.of());
        }
    }

    private String reasonFor(Outcome outcome) {
        return switch (outcome) {
            case REJECTED -> context.rejection();
            case APPLIED -> started.lastRemark();
            case DUPLICATE, STALE, FILTERED -> "";
        };
    }

    private ConnectException timeout(SinkRecord record, Duration waited) {
        return new ConnectException(
                Coordinates.of(record) + ": the record has no outcome after " + waited.toSeconds() + " s"
                        + metrics.waiting()
                                .longest()
                                .map(wait -> " (" + ChoiceValidator.word(wait.cause()) + ")")
                                .orElse("")
                        + "; try again with --verbose to see the server's responses");
    }

    @Override
    public void close() {
        task.close(context.assignment());
        task.stop();
    }
}
