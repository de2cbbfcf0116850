package io.effectivelyonce.jdbc;

import io.effectivelyonce.database.DatabaseOptions;
import io.effectivelyonce.database.OnDemandConnection;
import io.effectivelyonce.jdbc.claims.ClaimsTable;
import io.effectivelyonce.jdbc.claims.EventClaimer;
import io.effectivelyonce.jdbc.claims.StoredClaims;
import io.effectivelyonce.jdbc.config.BatchOptions;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.config.JdbcSinkOptions;
import io.effectivelyonce.jdbc.config.StatementConfig;
import io.effectivelyonce.jdbc.dialect.Dialect;
import io.effectivelyonce.jdbc.holds.StoredHolds;
import io.effectivelyonce.jdbc.mode.WriteMode;
import io.effectivelyonce.jdbc.offsets.OffsetsTable;
import io.effectivelyonce.jdbc.offsets.PartitionStarts;
import io.effectivelyonce.jdbc.writer.JdbcEvent;
import io.effectivelyonce.jdbc.writer.JdbcRecordConverter;
import io.effectivelyonce.sink.config.TaskPurpose;
import io.effectivelyonce.sink.event.VersionedWrite;
import io.effectivelyonce.sink.filter.TypeCondition;
import io.effectivelyonce.sink.inspect.DedupeTable;
import io.effectivelyonce.sink.inspect.Effect;
import io.effectivelyonce.sink.inspect.Evidence;
import io.effectivelyonce.sink.inspect.Finding;
import io.effectivelyonce.sink.inspect.HeldRecords;
import io.effectivelyonce.sink.inspect.InspectorProvider;
import io.effectivelyonce.sink.inspect.RowVersion;
import io.effectivelyonce.sink.inspect.SinkInspector;
import io.effectivelyonce.sink.inspect.SinkInspector.ConvertedRecord;
import io.effectivelyonce.sink.inspect.TestTarget;
import io.effectivelyonce.sink.inspect.WriteSet;
import io.effectivelyonce.sink.task.DetachedTask;
import io.effectivelyonce.sink.task.SinkOptions;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkConnector;

/**
 * Reports to the CLI what the JDBC sink would write for a record, and whether its claims show the record as applied.
 */
public final class JdbcInspector extends SinkInspector<JdbcEvent> {
    /** The CLI finds the JDBC sink through this class, with a {@code ServiceLoader}. */
    public static final class Provider implements InspectorProvider {
        private static final Pattern CONNECTION_OPTIONS = Pattern.compile("connection\\.");

        @Override
        public SinkConnector connector() {
            return new DedupeJdbcSinkConnector();
        }

        @Override
        public SinkOptions options() {
            return JdbcSinkOptions.INSTANCE;
        }

        @Override
        public SinkInspector<?> inspect(Map<String, String> configured) {
            Map<String, String> props = JdbcSinkOptions.INSTANCE.normalize(configured);
            return new JdbcInspector(props, JdbcSinkConfig.of(props));
        }

        @Override
        public Map<String, String> redirect(Map<String, String> configured, TestTarget target) {
            Map<String, String> props = target.replaceConnection(
                    JdbcSinkOptions.INSTANCE.normalize(configured),
                    CONNECTION_OPTIONS,
                    DatabaseOptions.USER,
                    DatabaseOptions.PASSWORD);
            props.put(DatabaseOptions.URL, target.url());
            return props;
        }
    }

    private final JdbcSinkConfig config;
    private final OnDemandConnection database;
    private final WriteMode mode;
    private final Optional<StoredClaims> claims;
    private final Optional<HeldRecords> holds;

    private JdbcInspector(Map<String, String> props, JdbcSinkConfig config) {
        super(props, new JdbcRecordConverter(config).ofEventsOnly(), Optional.of(config.eventId()));
        this.config = config;
        this.mode = WriteMode.of(config, Dialects.of(config), metadata());
        this.database = new OnDemandConnection(config.connection());
        JdbcSinkConfig claiming = JdbcSinkConfig.of(props, TaskPurpose.REPAIR);
        Dialect dialect = Dialects.of(claiming);
        this.claims = dialect.claimsTable()
                .map(table -> new StoredClaims(claiming, database, table, dialect.offsetsTable(), dialect::claimsOnly));
        this.holds = dialect.heldRecordsTable().map(table -> new StoredHolds(table, database, this::eventId));
    }

    @Override
    protected List<Effect> effects(ConvertedRecord<JdbcEvent> read) {
        return mode.preview(read.event().change(), database);
    }

    /** Returns the evidence for each of these events, none of which has a claim. */
    @Override
    protected List<Evidence> examine(List<ConvertedRecord<JdbcEvent>> events) {
        if (claims.isEmpty()) {
            return Collections.nCopies(events.size(), withoutClaims());
        }
        LocalDate cutoff = claims.get().cutoff();
        Optional<PartitionStarts> starts = Dialects.of(config)
                .offsetsTable()
                .map(offsets -> database.run(
                        "reading the offsets at which deduplication begins",
                        connection -> PartitionStarts.stored(connection, offsets)));
        return events.stream().map(read -> unclaimed(read, cutoff, starts)).toList();
    }

    /**
     * Interprets a missing claim, which proves nothing if the event is outside the deduplication window.
     *
     * @param cutoff the day before which claims may have been deleted
     * @param starts the offsets at which the consumer's claims begin; empty if there is no offsets table
     */
    private Evidence unclaimed(ConvertedRecord<JdbcEvent> read, LocalDate cutoff, Optional<PartitionStarts> starts) {
        Optional<OffsetsTable.Start> begin = starts.flatMap(known -> known.claimsBeginAfter(read.record()));
        if (begin.isPresent()) {
            return Evidence.tooOld(config.tooOld(), "this dedupe.consumer began to store event IDs at a later offset")
                    .withClaimsBegan(Instant.ofEpochMilli(begin.get().millis()));
        }
        return read.event()
                .day()
                .flatMap(day -> EventClaimer.whyTooOld(day, cutoff))
                .map(reason -> Evidence.tooOld(config.tooOld(), reason))
                .orElseGet(() -> new Evidence(Finding.NOT_APPLIED, "its event ID is not stored"));
    }

    private Evidence withoutClaims() {
        if (config.hasVersions()) {
            return new Evidence(Finding.REPEATABLE, "dedupe.mode is none; versions protect the rows");
        }
        return config.replacesRows()
                ? new Evidence(Finding.OVERWRITES, "dedupe.mode is none, and rows have no versions")
                : new Evidence(Finding.UNPROTECTED, "dedupe.mode is none");
    }

    @Override
    protected WriteSet writeSetOf(ConvertedRecord<JdbcEvent> read) {
        return mode.writeSet(read.event().change());
    }

    @Override
    protected List<TypeCondition> conditions() {
        return config.statements().stream().map(StatementConfig::when).toList();
    }

    @Override
    protected Optional<VersionedWrite> versionedWriteOf(ConvertedRecord<JdbcEvent> read) {
        return mode.versionedWrite(read.record(), read.event().change());
    }

    @Override
    public boolean hasVersionedRows() {
        return mode.hasVersionedRows();
    }

    @Override
    protected List<RowVersion> rowVersionsOf(List<JdbcEvent> events) {
        return mode.rowVersions(events.stream().map(JdbcEvent::change).toList(), database);
    }

    @Override
    protected DetachedTask newTask(Map<String, String> props, TaskPurpose purpose) {
        Map<String, String> changed = new HashMap<>(props);
        // This task gets one record at a time, so no later record could bring the row for which a record would wait.
        changed.put(BatchOptions.REFERENCE_WAIT, "0");
        return new DetachedTask(new DedupeJdbcSinkTask(), changed, purpose);
    }

    @Override
    public boolean hasLostState(List<TopicPartition> written) {
        Dialect dialect = Dialects.of(config);
        String activity = "inspecting the sink's own tables";
        return dialect.claimsTable().stream().anyMatch(table -> !database.run(activity, table::exists))
                || database.run(activity, connection -> hasEmptiedClaims(connection, dialect))
                || dialect.offsetsTable().stream()
                        .anyMatch(table -> !database.run(activity, connection -> table.hasRows(connection, written)));
    }

    private boolean hasEmptiedClaims(Connection connection, Dialect dialect) throws SQLException {
        return config.claims().filter(claims -> claims.retention().isEmpty()).isPresent()
                && OffsetsTable.tracesOfClaims(connection, dialect.offsetsTable())
                        .exist()
                && !dialect.claimsTable().orElseThrow().hasRows(connection);
    }

    @Override
    public Map<TopicPartition, Long> storedOffsets(List<TopicPartition> partitions) {
        return Dialects.of(config)
                .offsetsTable()
                .map(table -> database.run("reading " + table, connection -> table.offsets(connection, partitions)))
                .orElse(Map.of());
    }

    @Override
    public List<String> storedTopics() {
        Optional<OffsetsTable> offsets = Dialects.of(config).offsetsTable();
        return offsets.isEmpty()
                ? List.of()
                : database.run("reading " + offsets.get(), connection -> OffsetsTable.topics(connection, offsets));
    }

    @Override
    public List<String> warnings() {
        return database.run("inspecting the retention", connection -> {
            Dialect dialect = Dialects.of(config);
            Optional<ClaimsTable> claims = dialect.claimsTable();
            connection.setAutoCommit(false);
            dialect.limitWaits(connection);
            Optional<String> problem =
                    claims.isEmpty() ? Optional.empty() : claims.get().retentionProblem(connection);
            connection.rollback();
            return problem.stream().toList();
        });
    }

    @Override
    public Optional<DedupeTable> table() {
        return claims.map(DedupeTable.class::cast);
    }

    @Override
    public Optional<HeldRecords> heldRecords() {
        return holds;
    }

    @Override
    public boolean preservesKeyOrder() {
        return config.holdsKeys();
    }

    @Override
    public void close() {
        database.close();
    }
}
