package io.effectivelyonce.jdbc;

import io.effectivelyonce.core.Scheduler;
import io.effectivelyonce.core.memory.MemoryPool;
import io.effectivelyonce.core.metrics.TaskMetrics;
import io.effectivelyonce.database.RefreshableConnectionConfig;
import io.effectivelyonce.jdbc.claims.ClaimsCleanerThread;
import io.effectivelyonce.jdbc.claims.ClaimsTable;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.config.JdbcSinkOptions;
import io.effectivelyonce.jdbc.dialect.Dialect;
import io.effectivelyonce.jdbc.dialect.JdbcSessionSource;
import io.effectivelyonce.jdbc.dialect.LostTablesCheck;
import io.effectivelyonce.jdbc.mode.WriteMode;
import io.effectivelyonce.jdbc.writer.JdbcEvent;
import io.effectivelyonce.jdbc.writer.JdbcRecordConverter;
import io.effectivelyonce.jdbc.writer.JdbcSinkWriter;
import io.effectivelyonce.sink.ErrorTolerance;
import io.effectivelyonce.sink.OutcomeCheck;
import io.effectivelyonce.sink.RecordConverter;
import io.effectivelyonce.sink.event.ConflictCheck;
import io.effectivelyonce.sink.event.EventId;
import io.effectivelyonce.sink.event.MetadataFields;
import io.effectivelyonce.sink.task.AbstractSinkTask;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A task of {@link DedupeJdbcSinkConnector}. Starting it needs no database: it connects when there is something to
 * write.
 */
public final class DedupeJdbcSinkTask extends AbstractSinkTask<JdbcEvent> {

    private static final MemoryPool MEMORY = MemoryPool.forPlugin();

    private final Scheduler scheduler;
    private final MemoryPool memory;
    private RefreshableConnectionConfig connection;

    public DedupeJdbcSinkTask() {
        this(Scheduler.system(), MEMORY);
    }

    /** @param scheduler provides the writers' clock, which tests replace so that they need not wait */
    DedupeJdbcSinkTask(Scheduler scheduler, MemoryPool memory) {
        super(JdbcSinkOptions.INSTANCE);
        this.scheduler = scheduler;
        this.memory = memory;
    }

    @Override
    protected Parts<JdbcEvent> startParts(Map<String, String> props, ErrorTolerance tolerance, TaskMetrics metrics) {
        JdbcSinkConfig config = JdbcSinkConfig.of(props, purpose());
        Dialect dialect = Dialects.of(config);
        WriteMode mode = WriteMode.of(config, dialect, new MetadataFields(props));
        RecordConverter<JdbcEvent> converter = new JdbcRecordConverter(config);
        List<OutcomeCheck<JdbcEvent>> checks = new ArrayList<>();
        boolean checksIds = config.claims().isPresent() && !config.eventId().isOfCoordinates();
        Function<JdbcEvent, Optional<EventId>> checkedId = event -> checksIds ? event.id() : Optional.empty();
        if (checksIds) {
            checks.add(
                    ConflictCheck.ofIds(checkedId, (record, event) -> mode.fingerprint(record, event.change()), props));
        }
        checks.add(ConflictCheck.ofVersions(
                (record, event) -> mode.versionedWrite(record, event.change()), checkedId, props, metrics));
        connection = new RefreshableConnectionConfig(config.connection());
        String name = props.getOrDefault("name", "task");
        LostTablesCheck lostTables =
                new LostTablesCheck(config, dialect, earlierRecords(props, LostTablesCheck.option(config)));
        JdbcSinkWriter writer = new JdbcSinkWriter(
                config,
                () -> new JdbcSessionSource(dialect, connection, lostTables),
                dialect.claimsTable()
                        .flatMap(ClaimsTable::cleaner)
                        .map(steps -> ClaimsCleanerThread.start(connection, steps, name)),
                scheduler,
                tolerance,
                name,
                metrics);
        return new Parts<>(converter, writer, writer.limits().sharing(memory), checks);
    }

    @Override
    protected void refreshIfRefused(Supplier<Map<String, String>> props) {
        connection.refreshIfRefused(() -> JdbcSinkConfig.of(props.get()).connection());
    }
}
