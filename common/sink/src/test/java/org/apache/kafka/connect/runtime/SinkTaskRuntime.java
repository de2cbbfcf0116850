package org.apache.kafka.connect.runtime;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Plugin;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.header.ConnectHeaders;
import org.apache.kafka.connect.runtime.errors.ErrorHandlingMetrics;
import org.apache.kafka.connect.runtime.errors.ErrorReporter;
import org.apache.kafka.connect.runtime.errors.ProcessingContext;
import org.apache.kafka.connect.runtime.errors.RetryWithToleranceOperator;
import org.apache.kafka.connect.runtime.errors.ToleranceType;
import org.apache.kafka.connect.runtime.errors.WorkerErrantRecordReporter;
import org.apache.kafka.connect.runtime.standalone.StandaloneConfig;
import org.apache.kafka.connect.sink.ErrantRecordReporter;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;
import org.apache.kafka.connect.storage.ClusterConfigState;
import org.apache.kafka.connect.storage.Converter;
import org.apache.kafka.connect.storage.StringConverter;
import org.apache.kafka.connect.util.ConnectorTaskId;

/**
 * Kafka's own {@code WorkerSinkTask} around a task, with a clock, a consumer and a dead letter queue that a test
 * supplies. This class is in Kafka's package because {@code WorkerSinkTask} is not public. It is the only one that has
 * to follow changes of Connect's internals.
 */
public final class SinkTaskRuntime {
    public static final long COMMIT_INTERVAL_MILLIS = 2_000;

    static {
        // Tests check what the task logs, and simulated runs would spend most of their time on Connect's log.
        System.setProperty("org.slf4j.simpleLogger.log.org.apache.kafka.connect.runtime", "off");
        System.setProperty("org.slf4j.simpleLogger.log.org.apache.kafka.common.metrics.Metrics", "off");
        System.setProperty("org.slf4j.simpleLogger.log.org.apache.kafka.common.utils.AppInfoParser", "off");
    }

    /** Records reach the converters without a key, a value or headers. */
    private static final StringConverter CONVERTER = new StringConverter();

    private static final ConnectorTaskId ID = new ConnectorTaskId("test", 0);

    private static final WorkerConfig WORKER = new StandaloneConfig(Map.of(
            "bootstrap.servers", "unused:1",
            "key.converter", StringConverter.class.getName(),
            "value.converter", StringConverter.class.getName(),
            "offset.storage.file.filename", "unused",
            "offset.flush.interval.ms", Long.toString(COMMIT_INTERVAL_MILLIS),
            "topic.tracking.enable", "false",
            "metric.reporters", ""));

    /** Connect needs the topics only to subscribe, and the test decides which partitions the consumer gets. */
    private static final TaskConfig TASK =
            new TaskConfig(Map.of("task.class", SinkTask.class.getName(), "topics", "subscribed"));

    /** A record in Kafka, together with what the converters and transforms make of it. */
    public static final class FetchedRecord extends ConsumerRecord<byte[], byte[]> {
        private final SinkRecord transformed;

        /** @param transformed null if a transform drops the record */
        public FetchedRecord(TopicPartition partition, long offset, SinkRecord transformed) {
            super(partition.topic(), partition.partition(), offset, null, null);
            this.transformed = transformed;
        }

        /** Creates a record with contents, for {@link SinkTaskRuntime#convert}. */
        public FetchedRecord(TopicPartition partition, long offset, byte[] key, byte[] value) {
            super(partition.topic(), partition.partition(), offset, key, value);
            this.transformed = null;
        }
    }

    /** Returns the record that a worker makes of this one, with StringConverter for the key and the headers. */
    public static SinkRecord convert(FetchedRecord fetched, Converter values) {
        String topic = fetched.topic();
        SchemaAndValue key = CONVERTER.toConnectData(topic, fetched.key());
        SchemaAndValue value = values.toConnectData(topic, fetched.value());
        ConnectHeaders headers = new ConnectHeaders();
        fetched.headers().forEach(header -> headers.add(header.key(), CONVERTER.toConnectData(topic, header.value())));
        return new InternalSinkRecord(
                new ProcessingContext<>(fetched),
                new SinkRecord(
                        topic,
                        fetched.partition(),
                        key.schema(),
                        key.value(),
                        value.schema(),
                        value.value(),
                        fetched.offset(),
                        System.currentTimeMillis(),
                        TimestampType.CREATE_TIME,
                        headers));
    }

    private final WorkerSinkTask worker;
    private final StatusListener status = new StatusListener();

    /**
     * @param task gets {@code start} with Connect's own options, which it has to replace with {@code config}
     * @param queue sends a record to the dead letter queue; null if there is neither a queue nor an error log
     */
    public SinkTaskRuntime(
            SinkTask task,
            Map<String, String> config,
            Consumer<byte[], byte[]> consumer,
            ErrantRecordReporter queue,
            LongSupplier millis) {
        Time time = new SuppliedTime(millis);
        ConnectMetrics metrics = new ConnectMetrics("test", WORKER, time, "test");
        metrics.stop(); // This only removes the worker from JMX.
        ErrorHandlingMetrics errors = new ErrorHandlingMetrics(ID, metrics);
        boolean tolerant = config.getOrDefault("errors.tolerance", "").trim().equalsIgnoreCase("all");
        RetryWithToleranceOperator<ConsumerRecord<byte[], byte[]>> operator =
                new RetryWithToleranceOperator<>(0, 0, tolerant ? ToleranceType.ALL : ToleranceType.NONE, time, errors);
        worker = new WorkerSinkTask(
                ID,
                task,
                status,
                TargetState.STARTED,
                WORKER,
                configState(config),
                metrics,
                Plugin.wrapInstance(CONVERTER, null, "key"),
                Plugin.wrapInstance(CONVERTER, null, "value"),
                errors,
                Plugin.wrapInstance(CONVERTER, null, "header"),
                new PreparedTransforms(operator),
                consumer,
                SinkTaskRuntime.class.getClassLoader(),
                time,
                operator,
                queue == null ? null : new WorkerErrantRecordReporter(operator, CONVERTER, CONVERTER, CONVERTER),
                null,
                () -> reporters(config, queue),
                null,
                loader -> null);
        worker.initialize(TASK);
    }

    private static ClusterConfigState configState(Map<String, String> config) {
        return new ClusterConfigState(
                0,
                null,
                Map.of(),
                Map.of(),
                Map.of(),
                Map.of(ID, config),
                Map.of(),
                Map.of(),
                Map.of(),
                Set.of(),
                Set.of());
    }

    /**
     * A worker has the reporter for its log in front of that for a queue. With two reporters, it ignores a report that
     * fails at once.
     */
    @SuppressWarnings("unchecked") // Connect never looks at the value of the future.
    private static List<ErrorReporter<ConsumerRecord<byte[], byte[]>>> reporters(
            Map<String, String> config, ErrantRecordReporter queue) {
        ErrorReporter<ConsumerRecord<byte[], byte[]>> log = context -> CompletableFuture.completedFuture(null);
        ErrorReporter<ConsumerRecord<byte[], byte[]>> producer = context -> (Future<RecordMetadata>)
                (Future<?>) queue.report(((FetchedRecord) context.original()).transformed, context.error());
        return config.getOrDefault("errors.deadletterqueue.topic.name", "").isBlank()
                ? List.of(producer)
                : List.of(log, producer);
    }

    /** Does all that the thread of a task does, until the task is stopped or fails. Returns the failure. */
    public Optional<Throwable> run() {
        worker.run();
        return Optional.ofNullable(status.failure);
    }

    /** Starts the task, for a test that takes the steps of {@link #run} one at a time. */
    public void start() {
        worker.doStart();
    }

    /** Commits if that is due, carries out requested rewinds, polls, and calls {@code put}. */
    public void iterate() {
        worker.iteration();
    }

    /** Takes the last steps of {@link #run}: commits once more, closes the partitions and stops the task. */
    public void finish() {
        worker.stop();
        try {
            worker.execute();
        } finally {
            worker.doClose();
        }
    }

    /** Makes {@link #run} end. */
    public void requestStop() {
        worker.stop();
    }

    /**
     * Pauses or resumes the connector. The task must have been started, because Connect would otherwise block on the
     * real clock.
     */
    public void setPaused(boolean paused) {
        worker.transitionTo(paused ? TargetState.PAUSED : TargetState.STARTED);
    }

    /** The offsets after the delivered records, including those of partitions that have been revoked since. */
    public Map<TopicPartition, OffsetAndMetadata> currentOffsets() {
        return Map.copyOf(worker.currentOffsets());
    }

    private static final class PreparedTransforms
            extends TransformationChain<ConsumerRecord<byte[], byte[]>, SinkRecord> {
        PreparedTransforms(RetryWithToleranceOperator<ConsumerRecord<byte[], byte[]>> operator) {
            super(List.of(), operator);
        }

        @Override
        public SinkRecord apply(ProcessingContext<ConsumerRecord<byte[], byte[]>> context, SinkRecord record) {
            return ((FetchedRecord) context.original()).transformed;
        }
    }

    private record SuppliedTime(LongSupplier millis) implements Time {
        @Override
        public long milliseconds() {
            return millis.getAsLong();
        }

        @Override
        public long nanoseconds() {
            return milliseconds() * 1_000_000;
        }

        @Override
        public void sleep(long ms) {
            throw new UnsupportedOperationException("Connect waits only in the consumer and for dead letters");
        }

        @Override
        public void waitObject(Object monitor, Supplier<Boolean> condition, long deadlineMs) {
            sleep(0);
        }
    }

    private static final class StatusListener implements TaskStatus.Listener {
        Throwable failure;

        @Override
        public void onFailure(ConnectorTaskId id, Throwable cause) {
            failure = cause;
        }

        @Override
        public void onStartup(ConnectorTaskId id) {}

        @Override
        public void onPause(ConnectorTaskId id) {}

        @Override
        public void onResume(ConnectorTaskId id) {}

        @Override
        public void onShutdown(ConnectorTaskId id) {}

        @Override
        public void onDeletion(ConnectorTaskId id) {}

        @Override
        public void onRestart(ConnectorTaskId id) {}
    }
}
