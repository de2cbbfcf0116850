package io.effectivelyonce.sink.task;

import io.effectivelyonce.core.PluginVersion;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.core.config.RawOptions;
import io.effectivelyonce.core.metrics.TaskMetrics;
import io.effectivelyonce.sink.EarlierRecords;
import io.effectivelyonce.sink.ErrorTolerance;
import io.effectivelyonce.sink.Limits;
import io.effectivelyonce.sink.OutcomeCheck;
import io.effectivelyonce.sink.OutcomeMetrics;
import io.effectivelyonce.sink.RecordConverter;
import io.effectivelyonce.sink.SinkWriter;
import io.effectivelyonce.sink.StartedSinkTask;
import io.effectivelyonce.sink.config.RedriveOptions;
import io.effectivelyonce.sink.config.TaskPurpose;
import io.effectivelyonce.sink.filter.EventFilter;
import io.effectivelyonce.sink.json.MalformedValues;
import io.effectivelyonce.sink.redrive.DeadLetterConverter;
import io.effectivelyonce.sink.selector.DefaultedRecord;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;

/**
 * The base class for a sink's task. The sink supplies a converter and a writer, and {@link StartedSinkTask} runs them.
 *
 * @param <E> what a record is converted to
 */
public abstract class AbstractSinkTask<E> extends SinkTask {
    /** What a sink supplies for its task. */
    public record Parts<E>(
            RecordConverter<E> converter, SinkWriter<E> writer, Limits limits, List<OutcomeCheck<E>> checks) {}

    private final SinkOptions options;

    /** The partitions for which {@link #open} has been called; see {@link #openForgotten}. */
    private final Set<TopicPartition> opened = new HashSet<>();

    /** This field and the next three are null until {@link #startWith} has set them. */
    private TaskPurpose purpose;

    private StartedSinkTask<E> started;
    private ReadMonitor monitor;
    private FetchedRecordSize fetchedSize;

    private Runnable unsubscribeFromMalformedValues = () -> {};
    private boolean canReadAgain = true;

    protected AbstractSinkTask(SinkOptions options) {
        this.options = options;
    }

    /** Makes the converter and starts the writer. The server doesn't have to be available. */
    protected abstract Parts<E> startParts(Map<String, String> props, ErrorTolerance tolerance, TaskMetrics metrics);

    /**
     * Reads the configuration again if the server has rejected credentials. This method is called before each
     * {@link #put}.
     */
    protected abstract void refreshIfRefused(Supplier<Map<String, String>> props);

    /**
     * Returns the test for a start behind earlier records. It finds none if the user has chosen such a start, by
     * setting this option to true or by {@code auto.offset.reset}.
     */
    protected final EarlierRecords earlierRecords(Map<String, String> props, String createOption) {
        String reset = RawOptions.text(props, "consumer.override.auto.offset.reset");
        if (!canReadAgain || RawOptions.text(props, createOption).equalsIgnoreCase("true")) {
            return EarlierRecords.NONE;
        }
        return switch (reset.toLowerCase(Locale.ROOT)) {
            case "", "earliest" -> topics -> started.earlierRecords().exist(topics);
            // A seek to the beginning of a trimmed topic would fail this consumer.
            case "none" -> topics -> started.startsLate(topics);
            default -> EarlierRecords.NONE;
        };
    }

    /** Tells the task before its start that its records come from a caller that can't seek, and not from Kafka. */
    final void runWithoutConsumer() {
        canReadAgain = false;
    }

    /** Returns for what this task was started. */
    protected final TaskPurpose purpose() {
        return purpose;
    }

    @Override
    public final String version() {
        return PluginVersion.of(getClass());
    }

    @Override
    public final void start(Map<String, String> configured) {
        PluginVersion.logStart(getClass());
        OptionValues values = options.parseInWorker(configured);
        options.logWarnings(values);
        startWith(values.configured(), TaskPurpose.CONNECTOR, TaskMetrics.of(context), new OutcomeMetrics());
        // This changes the name of the thread, from which the parts above have read the ID of the task.
        if (MalformedValues.reachTask(configured)) {
            unsubscribeFromMalformedValues = MalformedValues.subscribe();
        }
    }

    /** Starts the task, for a worker through {@link #start}, and for the CLI through {@link DetachedTask}. */
    final StartedSinkTask<E> startWith(
            Map<String, String> props, TaskPurpose purpose, TaskMetrics metrics, OutcomeMetrics outcomes) {
        this.purpose = purpose;
        ErrorTolerance tolerance = ErrorTolerance.of(props, context);
        outcomes.registerIn(metrics);
        LostRecordDetector lost = new LostRecordDetector(context, new ConsumerLead(props), metrics);
        fetchedSize = new FetchedRecordSize(props);
        Parts<E> parts = startParts(props, tolerance, metrics);
        RecordConverter<E> converter = DefaultedRecord.markingFor(props, EventFilter.around(props, parts.converter()));
        converter = MalformedValues.rejectedBefore(converter);
        if (RedriveOptions.isEnabled(props)) {
            converter = new DeadLetterConverter<>(props, converter);
        }
        started = new StartedSinkTask<>(context, converter, parts.writer(), tolerance, parts.limits(), outcomes);
        parts.checks().forEach(started::add);
        boolean withMetadata = Boolean.parseBoolean(props.getOrDefault(CommitMetadata.OPTION, "true"));
        monitor = new ReadMonitor(
                lost,
                withMetadata
                        ? Optional.of(new CommitMetadataWriter(outcomes, metrics.waiting(), lost))
                        : Optional.empty());
        monitor.started();
        return started;
    }

    @Override
    public final void open(Collection<TopicPartition> partitions) {
        opened.addAll(partitions);
        monitor.opened(partitions);
        started.open(partitions);
    }

    /**
     * Connect doesn't call {@link #open} if the connector is paused while the consumer looks up the positions of its
     * new partitions. Only a record shows that this has happened, because with {@code group.protocol=consumer} the
     * assignment still lists partitions that Connect has just closed.
     */
    private void openForgotten(Collection<SinkRecord> records) {
        Set<TopicPartition> assigned = context.assignment();
        if (opened.containsAll(assigned)) {
            return;
        }
        for (SinkRecord record : records) {
            TopicPartition partition = new TopicPartition(record.originalTopic(), record.originalKafkaPartition());
            if (assigned.contains(partition) && !opened.contains(partition)) {
                open(Set.of(partition));
            }
        }
    }

    @Override
    public final void put(Collection<SinkRecord> records) {
        openForgotten(records);
        refreshIfRefused(() -> options.normalize(context.configs()));
        if (!records.isEmpty()) {
            started.setAverageFetched(fetchedSize.average());
        }
        boolean wasLookingBack = started.isLookingBack();
        try {
            started.put(records);
        } finally {
            // A task that fails on one of these records still commits its offsets. The monitor must see the records
            // even then. Otherwise a gap before them would go unnoticed.
            if (!wasLookingBack) {
                monitor.delivered(records, started.untaken(), started.hasPending());
            }
        }
    }

    @Override
    public final Map<TopicPartition, OffsetAndMetadata> preCommit(Map<TopicPartition, OffsetAndMetadata> delivered) {
        Map<TopicPartition, OffsetAndMetadata> safe = started.preCommit(delivered);
        return started.isLookingBack() ? safe : monitor.withMetadata(safe, delivered);
    }

    @Override
    public final void close(Collection<TopicPartition> partitions) {
        partitions.forEach(opened::remove);
        monitor.closed(partitions);
        started.close(partitions);
    }

    @Override
    public void stop() {
        unsubscribeFromMalformedValues.run();
        if (started != null) { // Connect also stops a task that failed to start
            started.stop();
        }
    }
}
