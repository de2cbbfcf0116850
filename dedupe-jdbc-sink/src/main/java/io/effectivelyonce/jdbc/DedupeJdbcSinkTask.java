package io.effectivelyonce.jdbc;

import io.effectivelyonce.core.metrics.TaskMetrics;
import io.effectivelyonce.database.RefreshableConnectionConfig;
import io.effectivelyonce.jdbc.config.BatchOptions;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.config.JdbcSinkOptions;
import io.effectivelyonce.jdbc.writer.JdbcEvent;
import io.effectivelyonce.jdbc.writer.JdbcRecordConverter;
import io.effectivelyonce.jdbc.writer.JdbcSinkWriter;
import io.effectivelyonce.jdbc.writer.WriterMetrics;
import io.effectivelyonce.sink.ErrorTolerance;
import io.effectivelyonce.sink.Limits;
import io.effectivelyonce.sink.RecordConverter;
import io.effectivelyonce.sink.task.AbstractSinkTask;
import java.util.Map;
import java.util.function.Supplier;

/** A task of {@link DedupeJdbcSinkConnector}. Starting it needs no database: it connects when there is something to write. */
public final class DedupeJdbcSinkTask extends AbstractSinkTask<JdbcEvent> {

    /** Leaves room for the poll that reaches the limit, within the 64 MB that a task may hold. */
    private static final long BYTES_HELD = 56L << 20;

    private RefreshableConnectionConfig connection;

    public DedupeJdbcSinkTask() {
        super(JdbcSinkOptions.INSTANCE);
    }

    @Override
    protected Parts<JdbcEvent> startParts(Map<String, String> props, ErrorTolerance tolerance, TaskMetrics metrics) {
        JdbcSinkConfig config = JdbcSinkConfig.of(props);
        Limits limits = Limits.of(BatchOptions.BATCHES_HELD * config.batchSize() * config.writers(), BYTES_HELD);
        RecordConverter<JdbcEvent> converter = new JdbcRecordConverter(config);
        connection = new RefreshableConnectionConfig(config.connection());
        JdbcSinkWriter writer = JdbcSinkWriter.start(
                config,
                Dialects.of(config),
                connection,
                tolerance,
                props.getOrDefault("name", "task"),
                new WriterMetrics(metrics));
        return new Parts<>(converter, writer, limits);
    }

    @Override
    protected void refreshIfRefused(Supplier<Map<String, String>> props) {
        connection.refreshIfRefused(() -> JdbcSinkConfig.of(props.get()).connection());
    }
}
