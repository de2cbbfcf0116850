package io.effectivelyonce.jdbc;

import io.effectivelyonce.core.RetryConfig;
import io.effectivelyonce.core.metrics.TaskMetrics;
import io.effectivelyonce.jdbc.config.BatchOptions;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.config.JdbcSinkOptions;
import io.effectivelyonce.jdbc.statement.RowPreEncoder;
import io.effectivelyonce.jdbc.writer.JdbcEvent;
import io.effectivelyonce.jdbc.writer.JdbcRecordConverter;
import io.effectivelyonce.jdbc.writer.JdbcSinkWriter;
import io.effectivelyonce.jdbc.writer.WriterMetrics;
import io.effectivelyonce.postgres.RefreshableConnectionConfig;
import io.effectivelyonce.sink.DeadLetterConverter;
import io.effectivelyonce.sink.ErrorTolerance;
import io.effectivelyonce.sink.Limits;
import io.effectivelyonce.sink.OutcomeMetrics;
import io.effectivelyonce.sink.RecordConverter;
import io.effectivelyonce.sink.StartedSinkTask;
import io.effectivelyonce.sink.config.RedriveOptions;
import java.util.Collection;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A task of {@link DedupeJdbcSinkConnector}. Starting it needs no database: it connects when there is something to write. */
public final class DedupeJdbcSinkTask extends SinkTask {
    private static final Logger LOG = LoggerFactory.getLogger(DedupeJdbcSinkTask.class);

    private static final long BYTES_HELD = 64L << 20;

    private RefreshableConnectionConfig connection;
    private StartedSinkTask<JdbcEvent> started;

    @Override
    public String version() {
        return DedupeJdbcSinkConnector.manifestVersion();
    }

    @Override
    public void start(Map<String, String> props) {
        JdbcSinkConfig config = JdbcSinkConfig.of(JdbcSinkOptions.set(props));
        if (props.containsKey(BatchOptions.MAX_RETRIES)) {
            LOG.warn(
                    "{} is ignored: retries are limited by time, see {}",
                    BatchOptions.MAX_RETRIES,
                    RetryConfig.TIMEOUT);
        }
        Limits limits = Limits.of(BatchOptions.BATCHES_HELD * config.batchSize() * config.writers(), BYTES_HELD);
        ErrorTolerance tolerance = ErrorTolerance.of(props, context);
        OutcomeMetrics outcomes = new OutcomeMetrics();
        TaskMetrics metrics = TaskMetrics.of(context);
        outcomes.showIn(metrics);
        RowPreEncoder preEncoder = new RowPreEncoder();
        RecordConverter<JdbcEvent> converter = new JdbcRecordConverter(config, preEncoder);
        if (RedriveOptions.isEnabled(props)) {
            converter = new DeadLetterConverter<>(converter);
        }
        connection = new RefreshableConnectionConfig(config.connection());
        JdbcSinkWriter writer = JdbcSinkWriter.start(
                config,
                connection,
                tolerance,
                props.getOrDefault("name", "task"),
                new WriterMetrics(metrics),
                preEncoder);
        started = new StartedSinkTask<>(context, converter, writer, tolerance, limits, outcomes);
    }

    @Override
    public void open(Collection<TopicPartition> partitions) {
        started.open(partitions);
    }

    @Override
    public void put(Collection<SinkRecord> records) {
        connection.refreshIfRefused(
                () -> JdbcSinkConfig.of(JdbcSinkOptions.set(context.configs())).connection());
        started.put(records);
    }

    @Override
    public Map<TopicPartition, OffsetAndMetadata> preCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {
        return started.preCommit(offsets);
    }

    @Override
    public void close(Collection<TopicPartition> partitions) {
        started.close(partitions);
    }

    /** Also called when starting has failed. */
    @Override
    public void stop() {
        if (started != null) {
            started.stop();
        }
    }
}
