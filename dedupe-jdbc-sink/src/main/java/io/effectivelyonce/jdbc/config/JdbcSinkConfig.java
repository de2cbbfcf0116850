package io.effectivelyonce.jdbc.config;

import io.effectivelyonce.core.RetryConfig;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.core.config.Risk;
import io.effectivelyonce.database.ConnectionConfig;
import io.effectivelyonce.database.DatabaseOptions;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.event.EventTimeExtractor;
import io.effectivelyonce.jdbc.sharing.TransactionPerEvent;
import io.effectivelyonce.jdbc.sql.ParsedSql;
import io.effectivelyonce.sink.RecordException.Reaction;
import io.effectivelyonce.sink.config.RedriveOptions;
import io.effectivelyonce.sink.config.TaskPurpose;
import io.effectivelyonce.sink.event.EventIdExtractor;
import io.effectivelyonce.sink.event.EventIdOptions;
import io.effectivelyonce.sink.event.EventIdType;
import io.effectivelyonce.sink.filter.TypeCondition;
import io.effectivelyonce.sink.filter.TypeLists;
import io.effectivelyonce.sink.json.UnavailableValue;
import io.effectivelyonce.sink.replay.TooOldBehavior;
import io.effectivelyonce.sink.selector.DeleteTargetCheck;
import io.effectivelyonce.sink.selector.Selector;
import io.effectivelyonce.sink.traits.StoredOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigException;

/**
 * The parsed and validated configuration of a JDBC sink.
 *
 * @param connection how to reach the database
 * @param timeZone the time zone of the session
 * @param claims how events are claimed; empty with {@code dedupe.mode=none}
 * @param holds whether and where rejected records block their keys; empty with {@code dedupe.mode=none}
 * @param connectorOffsets how the connector's tasks store offsets in the database; empty with {@code offsets.mode=none}
 * @param purpose who runs the task
 * @param storedOptions the options that must not change unnoticed under the consumer name
 * @param tooOld what happens to an event that is older than the oldest claims that are kept
 * @param redrives whether the topics are dead letter queues
 * @param eventId where records carry their event ID
 * @param eventTime where records carry the time of their event; empty if it isn't configured
 * @param statements the ordinary statements, in order
 * @param fallbacks the statements that run instead if the ordinary ones violate a constraint, in order
 * @param table the configuration of table mode; empty if there are statements
 * @param onMissingId what happens to a record without an event ID
 * @param onUnmatched what happens to a record that no statement matches; empty to ignore it
 * @param acceptsShadowedFields whether a name such as {@code :key} may hide a field of the record
 * @param batchSize the maximum number of events in one transaction
 * @param runOrder the order in which the statements of a transaction run
 * @param transactionPerEvent when an event gets a transaction of its own
 * @param backsOff whether a batch on PostgreSQL may have the short lock timeout
 * @param writers how many connections write at the same time
 * @param linger how long an incomplete batch waits for more records
 * @param retry how long to retry, and at which intervals
 * @param referenceWait how long a record with a foreign key violation waits
 * @param errorLength how many characters of the server's error message are added to a dead letter
 */
public record JdbcSinkConfig(
        ConnectionConfig connection,
        String timeZone,
        Optional<ClaimsConfig> claims,
        Optional<HoldsConfig> holds,
        Optional<OffsetsConfig> connectorOffsets,
        TaskPurpose purpose,
        StoredOptions storedOptions,
        TooOldBehavior tooOld,
        boolean redrives,
        EventIdExtractor eventId,
        Optional<EventTimeExtractor> eventTime,
        List<StatementConfig> statements,
        List<StatementConfig> fallbacks,
        Optional<TableConfig> table,
        Reaction onMissingId,
        Optional<Reaction> onUnmatched,
        boolean acceptsShadowedFields,
        DeleteTargetCheck deleteTargets,
        int batchSize,
        BatchOrder runOrder,
        TransactionPerEvent transactionPerEvent,
        boolean backsOff,
        int writers,
        Duration linger,
        RetryConfig retry,
        Duration referenceWait,
        int errorLength) {

    /**
     * Parses a configuration.
     *
     * @throws ConfigException that lists the invalid options and their problems
     */
    public static JdbcSinkConfig of(Map<String, String> configured) {
        return of(configured, TaskPurpose.CONNECTOR);
    }

    public static JdbcSinkConfig of(Map<String, String> configured, TaskPurpose purpose) {
        return of(JdbcSinkOptions.INSTANCE.parse(configured), purpose);
    }

    /** Reads options without checking their combination. Validation may have removed the rejected ones. */
    public static JdbcSinkConfig of(OptionValues options) {
        return of(options, TaskPurpose.CONNECTOR);
    }

    private static JdbcSinkConfig of(OptionValues options, TaskPurpose purpose) {
        Map<String, String> config = options.configured();
        EventIdExtractor eventId = EventIdOptions.extractor(options);
        String consumer = options.optional(DedupeOptions.CONSUMER).orElse(config.getOrDefault("name", ""));
        List<StatementConfig> ordinary = statements(options, StatementOptions.ordinaryNames(options), 0);
        return new JdbcSinkConfig(
                DatabaseOptions.connection(
                        options,
                        JdbcSinkOptions.driverProperties(config),
                        applicationName(consumer, config.getOrDefault("name", consumer))),
                options.text(ConnectionOptions.TIME_ZONE),
                claims(options, consumer, eventId.type()),
                HoldOptions.read(options),
                purpose == TaskPurpose.TEST ? Optional.empty() : offsets(options, consumer),
                purpose,
                new StoredOptions(JdbcSinkOptions.INSTANCE::traits, config),
                options.getChoice(TooOldBehavior.OPTION, TooOldBehavior.class),
                options.getBoolean(RedriveOptions.REDRIVE),
                eventId,
                options.optional(RetentionOptions.TIME_FROM)
                        .map(from -> EventTimeExtractor.parse(from, options.is(RetentionOptions.LAYOUT, "daily"))),
                ordinary,
                statements(options, StatementOptions.fallbackNames(options), ordinary.size()),
                TableModeOptions.isChosen(options) ? Optional.of(TableModeOptions.read(options)) : Optional.empty(),
                EventIdOptions.onMissingId(options),
                reaction(options.text(StatementOptions.ON_UNMATCHED)),
                Risk.SHADOWED_FIELDS.isAcceptedIn(config),
                new DeleteTargetCheck(config),
                options.getInt(BatchOptions.BATCH_SIZE),
                options.getChoice(BatchOptions.BATCH_ORDER, BatchOrder.class),
                options.getChoice(TransactionPerEvent.OPTION, TransactionPerEvent.class),
                options.is(BatchOptions.ON_LOCK, BatchOptions.BACK_OFF),
                options.getInt(BatchOptions.WRITERS),
                options.getDuration(BatchOptions.LINGER),
                RetryConfig.of(options),
                options.getDuration(BatchOptions.REFERENCE_WAIT),
                options.getInt(ValueOptions.ERROR_LENGTH));
    }

    /**
     * Returns how this task stores offsets in the database, or empty if it doesn't. The CLI's task only reads the
     * connector's offsets table.
     */
    public Optional<OffsetsConfig> offsets() {
        return purpose.isDetached() ? Optional.empty() : connectorOffsets;
    }

    /** Returns the ordinary statements, followed by the fallbacks. */
    public List<StatementConfig> allStatements() {
        return Stream.concat(statements.stream(), fallbacks.stream()).toList();
    }

    public boolean hasFallbackFor(String constraint) {
        return fallbacks.stream().anyMatch(fallback -> fallback.isFallbackFor(constraint));
    }

    /** Returns the end of a log sentence, which recommends {@code batch.order=statement} if validation allows it. */
    public String batchOrderAdvice() {
        return allowsStatementOrder() ? "; " + BatchOrder.ADVICE : ".";
    }

    boolean allowsStatementOrder() {
        return fallbacks.isEmpty()
                && holds.filter(HoldsConfig::preservesKeyOrder).isEmpty();
    }

    /** Returns whether the records come in the order of their topics, so that further records may follow. */
    public boolean expectsOrder() {
        return !redrives && !purpose.isDetached();
    }

    /** Returns whether this task lets a rejected record block its key. A task of the CLI never does. */
    public boolean holdsKeys() {
        return !purpose.isDetached()
                && holds.filter(HoldsConfig::preservesKeyOrder).isPresent();
    }

    /** Returns whether table mode writes a row only for a higher version. */
    public boolean hasVersions() {
        return table.flatMap(TableConfig::versioning).isPresent();
    }

    public boolean offsetsAreVersions() {
        return table.filter(TableConfig::offsetsAreVersions).isPresent();
    }

    /** Returns whether claims or versions keep a redelivered event from being applied again. */
    public boolean recognisesRepeats() {
        return claims.isPresent() || hasVersions();
    }

    /** A retention period can empty the claims table, and only the offsets table shows that it had claims. */
    public boolean detectsEmptiedClaims() {
        return offsets().isPresent()
                && claims().filter(table -> table.retention().isEmpty()).isPresent();
    }

    /** Returns whether table mode updates existing rows. */
    public boolean replacesRows() {
        return table.filter(rows -> rows.mode() != TableConfig.InsertMode.INSERT)
                .isPresent();
    }

    /** Returns whether table mode writes all topics to the same table. */
    public boolean hasOneTable() {
        return table.filter(rows -> rows.tables().constant()).isPresent();
    }

    /**
     * Returns whether the tables are declared a CDC replica of another database, in which only a record's version
     * decides whether the record is written.
     */
    public boolean isCopy() {
        return claims.isEmpty()
                && table.filter(rows -> rows.replica()
                                && rows.mode() == TableConfig.InsertMode.UPSERT
                                && rows.remembersDeleted())
                        .isPresent();
    }

    /**
     * Returns the name that {@code pg_stat_activity} shows for the connections: the consumer name, followed by the name
     * of the connector if that differs.
     */
    private static String applicationName(String consumer, String connector) {
        return "dedupe-jdbc-sink " + consumer + (connector.equals(consumer) ? "" : " by " + connector);
    }

    private static Optional<ClaimsConfig> claims(OptionValues options, String consumer, EventIdType type) {
        if (options.is(DedupeOptions.MODE, "none")) {
            return Optional.empty();
        }
        return Optional.of(new ClaimsConfig(
                consumer,
                type,
                options.getList(EventIdOptions.FROM).size() > 1,
                TableName.parse(options.text(DedupeOptions.TABLE), StatementOptions.syntax(options.configured())),
                options.getBoolean(DedupeOptions.CREATE),
                retention(options),
                options.text(ConnectionOptions.TIME_ZONE)));
    }

    private static Optional<RetentionConfig> retention(OptionValues options) {
        boolean daily = options.is(RetentionOptions.LAYOUT, "daily");
        Optional<Duration> keep = options.getTimeLimit(RetentionOptions.KEEP);
        return daily || keep.isPresent() ? Optional.of(new RetentionConfig(daily, keep)) : Optional.empty();
    }

    private static Optional<OffsetsConfig> offsets(OptionValues options, String consumer) {
        if (options.is(OffsetOptions.MODE, "none")) {
            return Optional.empty();
        }
        return Optional.of(new OffsetsConfig(
                consumer,
                TableName.parse(options.text(OffsetOptions.TABLE), StatementOptions.syntax(options.configured())),
                options.getBoolean(OffsetOptions.CREATE),
                options.configured()
                        .getOrDefault("consumer.override.auto.offset.reset", "earliest")
                        .strip()
                        .equals("earliest")));
    }

    private static List<StatementConfig> statements(OptionValues options, List<String> names, int firstPosition) {
        Map<String, Set<String>> optionsByType = TypeLists.optionsByType(options);
        List<StatementConfig> statements = new ArrayList<>();
        for (String name : names) {
            if (options.isSet(StatementOptions.sqlOf(name))) {
                statements.add(statement(options, firstPosition + statements.size(), name, optionsByType));
            }
        }
        return List.copyOf(statements);
    }

    private static StatementConfig statement(
            OptionValues options, int position, String name, Map<String, Set<String>> optionsByType) {
        ParsedSql sql = ParsedSql.parse(
                options.text(StatementOptions.sqlOf(name)), StatementOptions.syntax(options.configured()));
        return new StatementConfig(
                position,
                name,
                sql,
                TypeCondition.of(
                        options, StatementOptions.whenFromOf(name), StatementOptions.whenInOf(name), optionsByType),
                options.optional(StatementOptions.forEachOf(name)).map(Selector::parse),
                sql.named(options.getList(StatementOptions.mayBeMissingOf(name))),
                StatementConfig.ExpectedRows.of(options.text(StatementOptions.rowsOf(name))),
                options.getList(StatementOptions.orderByOf(name)).stream()
                        .map(Selector::parse)
                        .toList(),
                options.getList(StatementOptions.onConstraintOf(name)),
                UnavailableValue.of(options).unlessNamedIn(sql.toString()),
                ValueOptions.encoder(options, /* isTableMode= */ false));
    }

    /** Parses the value of an option such as {@code behavior.on.unmatched}. The result is empty for {@code ignore}. */
    static Optional<Reaction> reaction(String word) {
        return word.equals("ignore") ? Optional.empty() : Optional.of(Reaction.valueOf(word.toUpperCase(Locale.ROOT)));
    }
}
