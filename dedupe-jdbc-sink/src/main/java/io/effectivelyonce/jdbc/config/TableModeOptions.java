package io.effectivelyonce.jdbc.config;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.core.config.Risk;
import io.effectivelyonce.database.DatabaseOptions;
import io.effectivelyonce.database.DriverSettingsValidator;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.sharing.TransactionPerEvent;
import io.effectivelyonce.sink.config.SelectorValidator;
import io.effectivelyonce.sink.config.TransformedTopicNames;
import io.effectivelyonce.sink.event.EventIdOptions;
import io.effectivelyonce.sink.filter.TypeCondition;
import io.effectivelyonce.sink.json.NulBehavior;
import io.effectivelyonce.sink.json.UnavailableValue;
import io.effectivelyonce.sink.selector.Selector;
import io.effectivelyonce.sink.truncate.Truncates;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;

/**
 * The options of table mode, which determine the row that an event changes. They have the same names as in other JDBC
 * sinks.
 */
public final class TableModeOptions {
    public static final String INSERT_MODE = "insert.mode";
    public static final String PK_MODE = "pk.mode";
    public static final String PK_FIELDS = "pk.fields";
    public static final String TABLE_NAME_FORMAT = "table.name.format";
    public static final String FIELDS_WHITELIST = "fields.whitelist";
    public static final String QUOTE = "quote.sql.identifiers";
    public static final String AUTO_CREATE = "auto.create";
    public static final String AUTO_EVOLVE = "auto.evolve";
    public static final String REPLICATION_ROLE = "session.replication.role";
    public static final String ON_MISSING_ROW = "behavior.on.missing.row";
    static final String ON_MISSING_FIELD = "behavior.on.missing.field";
    public static final String DELETE_ENABLED = "delete.enabled";
    static final String DELETE_WHEN_FROM = "delete.when.from";
    public static final String DELETE_WHEN_IN = "delete.when.in";
    public static final String DELETE_MODE = "delete.mode";
    public static final String DELETE_COLUMN = "soft.delete.column";
    public static final String VERSION_FROM = "version.from";
    public static final String VERSION_COLUMN = "version.column";
    public static final String GUARD_TABLE = "guard.table.name";
    public static final String GUARD_CREATE = "guard.table.create";

    /**
     * Every option that only table mode has. The list also decides the mode: setting any of these chooses table mode,
     * and is rejected together with statements. So a new option of table mode must be added here, and one that
     * statements use too must not.
     */
    static final List<String> ALL = List.of(
            INSERT_MODE,
            PK_MODE,
            PK_FIELDS,
            TABLE_NAME_FORMAT,
            FIELDS_WHITELIST,
            QUOTE,
            AUTO_CREATE,
            AUTO_EVOLVE,
            REPLICATION_ROLE,
            ON_MISSING_ROW,
            ON_MISSING_FIELD,
            NulBehavior.OPTION,
            DELETE_ENABLED,
            DELETE_WHEN_FROM,
            DELETE_WHEN_IN,
            DELETE_MODE,
            DELETE_COLUMN,
            VERSION_FROM,
            VERSION_COLUMN,
            GUARD_TABLE,
            GUARD_CREATE,
            Truncates.FOLLOWED,
            Truncates.IGNORED);

    private TableModeOptions() {}

    /** Returns whether a configuration uses table mode instead of statements. */
    static boolean isChosen(OptionValues options) {
        return !options.isSet(StatementOptions.STATEMENTS) && ALL.stream().anyMatch(options::isConfigured);
    }

    static void define(OptionGroup group) {
        group.choice(
                INSERT_MODE,
                TableConfig.InsertMode.INSERT,
                Importance.HIGH,
                "How a record is written. insert: the row must be new. upsert: the row is inserted or updated."
                        + " update: the row must exist, and is updated. A null field sets its column to NULL. So"
                        + " does a schema field that the producer left unset, unless the converter supplies a"
                        + " default.");
        group.choice(
                PK_MODE,
                TableConfig.KeyMode.NONE,
                Importance.HIGH,
                "The source of the row's key. none: rows have no key (insert only). kafka: the original topic,"
                        + " partition and offset. record_key: the record key, or its fields. record_value: fields"
                        + " of the record value. record_header: record headers.");
        group.list(
                PK_FIELDS,
                Importance.HIGH,
                "The key's fields or headers, which are also its column names. Empty means all fields. For a"
                        + " primitive record key, specify the column name. With pk.mode=kafka, the default is"
                        + " __connect_topic,__connect_partition,__connect_offset. The table requires a unique index"
                        + " on exactly these columns.");
        group.add(
                TABLE_NAME_FORMAT,
                ConfigDef.Type.STRING,
                "${topic}",
                null,
                Importance.MEDIUM,
                "The table name, in which ${topic} stands for the topic. Dots separate schema and table, even"
                        + " within the topic, unless it is quoted, as in app.\"${topic}\". If there are too many"
                        + " parts, as in Debezium's prefix.schema.table, the sink drops the topic's leading ones."
                        + " ${topic.table} is the topic's last part, as in archive.${topic.table}.");
        group.list(
                FIELDS_WHITELIST,
                Importance.MEDIUM,
                "The value fields to write in addition to the key. Empty means all fields.");
        group.choice(
                QUOTE,
                List.of("always", "never", "ALWAYS", "NEVER"),
                Importance.MEDIUM,
                "Whether identifiers are quoted. always: table and column names keep their case. never: they are"
                        + " folded to lower case, like unquoted names in PostgreSQL.");
        group.flag(
                AUTO_CREATE,
                Importance.MEDIUM,
                "Whether the sink creates a missing table from the first record's schema. All non-key columns are"
                        + " nullable.");
        group.flag(
                AUTO_EVOLVE,
                Importance.MEDIUM,
                "Whether the sink adds missing columns for fields, the version and soft deletes (schema evolution)."
                        + " In a CDC replica, it also widens a column that would alter or reject a value. It never"
                        + " drops columns.");
        group.choice(
                REPLICATION_ROLE,
                List.of("origin", "replica"),
                Importance.MEDIUM,
                "Whether foreign keys and triggers apply to the sink's writes. origin: they apply as for any"
                        + " client. replica: the tables are a CDC replica, so foreign keys, cascades and triggers"
                        + " don't fire again. If the role can't set PostgreSQL's session_replication_role, a change"
                        + " waits for its parent row instead. In a replica, if a change keeps waiting for a unique"
                        + " value, the sink deletes its outdated row until the change is written, in case two rows"
                        + " swap values. MySQL and MariaDB disable only foreign keys.");
        group.choice(
                ON_MISSING_ROW,
                List.of("reject", "fail", "ignore"),
                Importance.MEDIUM,
                "What happens to an update that matches no row. reject: the record is invalid. fail: the task fails."
                        + " ignore: the record is skipped and counts as applied.");
        group.choice(
                ON_MISSING_FIELD,
                List.of("keep", "default"),
                Importance.MEDIUM,
                "How an update treats a column whose field is absent from the record. keep: the column keeps its"
                        + " value. default: each record is a complete row, so the column is reset to its default."
                        + " Use default if the producer omits zeros and nulls, as Go and protobuf's JSON do."
                        + " Auto-numbered columns, and columns outside fields.whitelist, always keep their values.");
        group.choice(
                NulBehavior.OPTION,
                NulBehavior.KEEP,
                Importance.LOW,
                "How the NUL character (U+0000) is handled in strings, including in arrays and JSON. keep: it is"
                        + " kept, so the record is invalid on PostgreSQL. replace: it becomes U+FFFD, except in the"
                        + " row's key, the event ID and JSON member names.");
        group.flag(
                DELETE_ENABLED,
                Importance.MEDIUM,
                "Whether tombstones and the event types in delete.when.in delete their rows. Tombstones require"
                        + " pk.mode record_key or record_header. An explicit false ignores them.");
        group.add(
                DELETE_WHEN_FROM,
                ConfigDef.Type.STRING,
                "header.eventType",
                SelectorValidator.IN_RECORD,
                Importance.LOW,
                "The selector of the value to compare with delete.when.in, such as header.eventType or"
                        + " value.__deleted."
                        + TypeCondition.INHERITED_SELECTOR);
        group.list(
                DELETE_WHEN_IN,
                Importance.LOW,
                "The event types that delete their row in addition to tombstones, such as OrderDeleted. For a field"
                        + " such as __deleted, specify true. Set replace.null.with.default=false on the Debezium"
                        + " transform that adds this field. Otherwise it replaces nulls with defaults. when.in can"
                        + " omit these types if it uses the same selector.");
        group.choice(
                DELETE_MODE,
                List.of("hard", "soft"),
                Importance.MEDIUM,
                "How rows are deleted. hard: the row is removed, and its version is stored in guard.table.name. soft:"
                        + " the row is kept, and a column marks it as deleted.");
        group.name(
                DELETE_COLUMN,
                "deleted",
                Importance.LOW,
                "The boolean column that a soft delete sets to true and any other change to false.");
        group.add(
                VERSION_FROM,
                ConfigDef.Type.STRING,
                "",
                SelectorValidator.IN_RECORD,
                Importance.HIGH,
                "The selector of the version, such as header.version. An event changes a row only if its version is"
                        + " higher than the row's, or equal for a delete. Otherwise it counts as stale, or as a"
                        + " duplicate if the versions are equal. Before you change this option, follow"
                        + " docs/guides/changes.md#clear-the-versions-of-a-table. Otherwise the sink can discard"
                        + " new changes as stale.");
        group.text(
                VERSION_COLUMN,
                Importance.HIGH,
                "The bigint column that stores the row's version. A null version counts as older than any event.");
        group.add(
                GUARD_TABLE,
                ConfigDef.Type.STRING,
                "deleted_rows",
                TableName.VALIDATOR,
                Importance.LOW,
                "The table that stores the versions of rows deleted with delete.mode=hard, if version.from is set.");
        group.enabledFlag(
                GUARD_CREATE,
                Importance.LOW,
                "Whether the sink creates guard.table.name if it is missing. Unless you explicitly set true, a sink"
                        + " without event IDs fails if its tables are missing or empty while Kafka has earlier"
                        + " records that it would have written.");
        Truncates.define(group);
    }

    /** Parses the options of table mode. */
    static TableConfig read(OptionValues options) {
        return new TableConfig(
                options.getChoice(INSERT_MODE, TableConfig.InsertMode.class),
                options.getChoice(PK_MODE, TableConfig.KeyMode.class),
                List.copyOf(options.getList(PK_FIELDS)),
                tables(options),
                Set.copyOf(options.getList(FIELDS_WHITELIST)),
                options.is(ON_MISSING_FIELD, "default"),
                deletes(options),
                ignoresTombstones(options),
                Truncates.of(options),
                versioning(options),
                options.getBoolean(AUTO_CREATE),
                options.getBoolean(AUTO_EVOLVE),
                JdbcSinkConfig.reaction(options.text(ON_MISSING_ROW)),
                UnavailableValue.of(options),
                options.getChoice(NulBehavior.OPTION, NulBehavior.class),
                ValueOptions.encoder(options, /* isTableMode= */ true),
                TransformedTopicNames.in(options.configured()),
                new TransformedTopicNames(options.configured()),
                options.is(REPLICATION_ROLE, "replica"),
                options.isSet(REPLICATION_ROLE) && options.is(REPLICATION_ROLE, "origin"),
                options.getChoice(TransactionPerEvent.OPTION, TransactionPerEvent.class));
    }

    /** Returns the mapping from topics to tables. */
    static TableNameFormat tables(OptionValues options) {
        return new TableNameFormat(
                options.text(TABLE_NAME_FORMAT),
                options.is(QUOTE, "always"),
                DriverSettingsValidator.database(
                        options.text(DatabaseOptions.URL), options.configured().get(DatabaseOptions.USER)),
                StatementOptions.syntax(options.configured()));
    }

    private static Optional<TableConfig.Deletes> deletes(OptionValues options) {
        return options.getBoolean(DELETE_ENABLED)
                ? Optional.of(new TableConfig.Deletes(
                        options.is(DELETE_MODE, "soft") ? Optional.of(options.text(DELETE_COLUMN)) : Optional.empty(),
                        TypeCondition.of(options, DELETE_WHEN_FROM, DELETE_WHEN_IN)))
                : Optional.empty();
    }

    /** Returns whether a tombstone that deletes nothing is skipped, even if its row stays. */
    static boolean ignoresTombstones(OptionValues options) {
        if (options.isConfigured(StatementOptions.ON_UNMATCHED)) {
            return options.is(StatementOptions.ON_UNMATCHED, "ignore");
        }
        boolean keepsRows = options.isConfigured(DELETE_ENABLED) && !options.getBoolean(DELETE_ENABLED);
        return keepsRows || options.is(PK_MODE, "none", "kafka");
    }

    private static Optional<TableConfig.Versioning> versioning(OptionValues options) {
        return options.optional(VERSION_FROM)
                .map(from -> new TableConfig.Versioning(
                        Selector.parse(from),
                        options.text(VERSION_COLUMN),
                        TableName.parse(options.text(GUARD_TABLE), StatementOptions.syntax(options.configured())),
                        options.getBoolean(GUARD_CREATE),
                        !options.is(DedupeOptions.MODE, "none")
                                && !EventIdOptions.extractor(options).isOfCoordinates(),
                        Risk.SHADOWED_FIELDS.isAcceptedIn(options.configured())));
    }
}
