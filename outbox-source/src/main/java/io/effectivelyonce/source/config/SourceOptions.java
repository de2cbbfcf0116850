package io.effectivelyonce.source.config;

import io.effectivelyonce.core.RetryConfig;
import io.effectivelyonce.core.config.ForeignOptions;
import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.core.config.OptionRules;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.core.config.ParsingValidator;
import io.effectivelyonce.core.config.RawOptions;
import io.effectivelyonce.core.config.Risk;
import io.effectivelyonce.core.config.TimestampFormats;
import io.effectivelyonce.core.connector.ConnectorOptions;
import io.effectivelyonce.database.DatabaseOptions;
import io.effectivelyonce.database.TableName;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.connect.source.SourceTaskContext;

/** The options of the source. */
public final class SourceOptions extends ConnectorOptions {
    public static final String TABLE = "table.name";
    public static final String ORDER = "order.column";
    public static final String PUBLISHED = "published.column";
    public static final String CONDITION = "pending.condition";
    public static final String ASSIGNMENTS = "published.assignments";
    public static final String DUE = "due.column";
    public static final String RETENTION = "published.retention.ms";
    public static final String INTERVAL = "poll.interval.ms";
    public static final String BATCH_SIZE = "batch.size";
    public static final String BATCH_BYTES = "batch.max.bytes";

    /** In a task's configuration: a value that the connector changes to make Connect restart the task. */
    public static final String RESTART = "task.restart.id";

    public static final SourceOptions INSTANCE = new SourceOptions();

    private static final String CONNECT_RETRIES = "errors.retry.timeout";
    private static final long HUNDRED_YEARS = 36_500L * 86_400_000;

    private final ConfigDef definitions = new ConfigDef();
    private final ForeignOptions foreign;

    private SourceOptions() {
        DatabaseOptions.define(
                new OptionGroup(definitions, "Database"),
                "SELECT on the outbox, UPDATE to set rows as published, DELETE to remove them, and the"
                        + " privileges for the source's own tables",
                "the table");
        OptionGroup table = new OptionGroup(definitions, "Outbox table");
        defineTable(table);
        Risk.define(table, List.of(Risk.EXISTING_OUTBOX_TABLE));
        definePolling(new OptionGroup(definitions, "Polling"));
        RetryConfig.define(new OptionGroup(definitions, "Retries"));
        foreign = new ForeignOptions(definitions.names())
                .refused(
                        "errors.tolerance",
                        "Connect would drop events, and their rows would be marked as published. Use the"
                                + " transform's behavior.on.invalid.row=quarantine",
                        "none")
                .refused("transaction.boundary", "each batch must be committed before the next is read", "poll")
                .refused(
                        "producer.override.acks",
                        "a row may be marked as published only when all replicas have it",
                        "all",
                        "-1")
                .refused(
                        "mode",
                        "this source keeps no cursor, but reads the rows that are unpublished according to "
                                + PUBLISHED)
                .refused("query", "specify the outbox in " + TABLE + ", and choose its rows with " + CONDITION)
                .refused("database.*", "use connection.url, connection.user and connection.password")
                .ignored("the transform chooses the topics", "topic.prefix")
                .ignored("this source doesn't use replication", "slot.*", "publication.*", "snapshot.*", "heartbeat.*");
    }

    private static void defineTable(OptionGroup group) {
        group.add(
                TABLE,
                ConfigDef.Type.STRING,
                ConfigDef.NO_DEFAULT_VALUE,
                TableName.VALIDATOR,
                Importance.HIGH,
                "The outbox table, as table or schema.table. It must have a primary key.");
        group.add(
                ORDER,
                ConfigDef.Type.STRING,
                ConfigDef.NO_DEFAULT_VALUE,
                new ConfigDef.NonEmptyString(),
                Importance.HIGH,
                "The column that determines the publishing order, preferably filled by a sequence. No"
                        + " row is lost with any column, but a timestamp may put an aggregate's events out of order.");
        group.add(
                PUBLISHED,
                ConfigDef.Type.STRING,
                "published_at",
                null,
                Importance.HIGH,
                "The column that marks a row as published: a boolean, or a timestamp that is null until"
                        + " then. The column need not exist with pending.condition, and this option may be empty"
                        + " with published.retention.ms=0.");
        group.add(
                CONDITION,
                ConfigDef.Type.STRING,
                null,
                ParsingValidator.of("a condition in SQL", SqlFragment::parse),
                Importance.HIGH,
                "An SQL condition that selects the rows to publish, such as status = 'pending' and"
                        + " attempts < 5. If published.column exists in the table, it must also show the row as"
                        + " unpublished. The source neither publishes nor changes other rows.");
        group.add(
                ASSIGNMENTS,
                ConfigDef.Type.STRING,
                null,
                ParsingValidator.of("what follows SET in an UPDATE", SqlFragment::parse),
                Importance.HIGH,
                "The SQL assignments that mark a row as published, such as status = 'sent', updated_at ="
                        + " now(). If published.column exists in the table, it is also set. The session time zone"
                        + " is UTC.");
        group.add(
                DUE,
                ConfigDef.Type.STRING,
                null,
                null,
                Importance.MEDIUM,
                "A timestamp column that delays a row until that time; null means no delay. Later rows"
                        + " overtake a delayed row, even within the same aggregate. A timestamp without time zone"
                        + " is read as UTC.");
        group.add(
                RETENTION,
                ConfigDef.Type.LONG,
                -1L,
                ConfigDef.Range.between(-1, HUNDRED_YEARS),
                Importance.MEDIUM,
                "The retention period of published rows, in milliseconds; -1 keeps them forever, and 0"
                        + " deletes a row instead of updating it. Validation reports rows that will be kept"
                        + " because they may be unpublished.");
    }

    private static void definePolling(OptionGroup group) {
        group.add(
                INTERVAL,
                ConfigDef.Type.LONG,
                25L,
                ConfigDef.Range.between(1, 60_000),
                Importance.MEDIUM,
                "The poll interval, in milliseconds. A backlog is read without pauses. If polls are"
                        + " slow, the task pauses for up to two seconds.");
        group.add(
                BATCH_SIZE,
                ConfigDef.Type.INT,
                4096,
                ConfigDef.Range.between(1, 20_000),
                Importance.LOW,
                "The maximum number of rows per batch. Without exactly-once support, a crash can"
                        + " republish at most one batch.");
        group.add(
                BATCH_BYTES,
                ConfigDef.Type.INT,
                1_000_000,
                ConfigDef.Range.atLeast(1),
                Importance.LOW,
                "The maximum size of a batch, in bytes. A single larger row remains pending and fails"
                        + " the task with an error that identifies the row.");
    }

    Map<String, String> driverProperties(Map<String, String> props) {
        return DatabaseOptions.driverProperties(props, definitions.names()::contains);
    }

    @Override
    public ConfigDef definitions(Map<String, String> props) {
        return new ConfigDef(definitions);
    }

    @Override
    public ForeignOptions foreign() {
        return foreign;
    }

    @Override
    protected boolean reads(String key) {
        return key.startsWith(DatabaseOptions.PREFIX)
                || key.equals(RESTART)
                || key.matches("topic\\.creation\\..+|exactly\\.once\\.support|offsets\\.storage\\.topic");
    }

    @Override
    protected void check(OptionValues values, OptionRules rules) {
        rules.report(DatabaseOptions.problems(values.configured(), driverProperties(values.configured())));
        boolean deletes = values.is(RETENTION, "0");
        if (values.is(PUBLISHED, "") && !deletes && !values.isSet(CONDITION)) {
            rules.refuse(
                    PUBLISHED,
                    "is empty, so rows can't be marked as published. Specify a timestamp or a boolean"
                            + " column. If the table has a status instead, set " + CONDITION + " and " + ASSIGNMENTS
                            + ". With " + RETENTION
                            + "=0 the source needs no such column, but it publishes and deletes every row, including"
                            + " rows that were sent before");
        }
        if (deletes && values.isSet(ASSIGNMENTS)) {
            rules.refuse(
                    ASSIGNMENTS, "would never run, because " + RETENTION + "=0 deletes the rows; remove one of them");
        }
        if (RawOptions.list(values.configured(), "transforms").isEmpty()) {
            rules.report(
                    TABLE,
                    "its rows would be marked as published without becoming events; add"
                            + " io.effectivelyonce.outbox.OutboxEventRouter to transforms");
        }
        Converters.checkStructs(values.configured(), rules);
        TimestampFormats.check(values.configured(), rules);
        if (workerMayDropRecords() && !values.is(CONNECT_RETRIES, "-1")) {
            rules.refuse(
                    CONNECT_RETRIES,
                    "must be -1 on a worker before 4.1, which may otherwise drop an event while a converter"
                            + " fails, and its row would be marked as published");
        }
    }

    /**
     * When the retries of a converter or transform have run out, older workers report the record as if a transform had
     * filtered it. The public API doesn't tell the version, but this method came with 4.1.
     */
    private static boolean workerMayDropRecords() {
        return Stream.of(SourceTaskContext.class.getMethods())
                .noneMatch(method -> method.getName().equals("pluginMetrics"));
    }

    @Override
    protected List<String> warnings(OptionValues values) {
        return RetryConfig.of(values).warning().stream().toList();
    }
}
