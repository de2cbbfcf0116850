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
     * and is refused together with statements. So a new option of table mode must be added here, and one that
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
                "How a record changes its row. insert: the row must be new. upsert: the row is inserted or updated."
                        + " update: the row must exist, and is updated. A null field clears its column. So does a field"
                        + " of the record's schema that the producer has left unset, unless the converter fills in a"
                        + " default.");
        group.choice(
                PK_MODE,
                TableConfig.KeyMode.NONE,
                Importance.HIGH,
                "Where the key of the row comes from. none: rows have no key (insert only). kafka: the original topic, partition"
                        + " and offset. record_key: the record key, or its fields. record_value: fields of the value."
                        + " record_header: headers.");
        group.list(
                PK_FIELDS,
                Importance.HIGH,
                "The fields or headers of the key, which are also the names of its columns; empty for all fields. A"
                        + " record key without fields needs its column's name here. With pk.mode=kafka, the default is"
                        + " __connect_topic,__connect_partition,__connect_offset. The table needs a unique index on"
                        + " exactly these columns.");
        group.add(
                TABLE_NAME_FORMAT,
                ConfigDef.Type.STRING,
                "${topic}",
                null,
                Importance.MEDIUM,
                "Name of the table, in which ${topic} is replaced with the topic. Dots separate schema and table, even"
                        + " in the topic, unless you quote it, as in app.\"${topic}\". Of Debezium's"
                        + " prefix.schema.table, the last parts that fit are used. ${topic.table} is the topic's last"
                        + " part, as in archive.${topic.table}.");
        group.list(
                FIELDS_WHITELIST,
                Importance.MEDIUM,
                "The fields of the value that are written in addition to the key; empty for all.");
        group.choice(
                QUOTE,
                List.of("always", "never", "ALWAYS", "NEVER"),
                Importance.MEDIUM,
                "Whether names are quoted. always: names of tables and columns keep their case."
                        + " never: they are converted to lower case, as PostgreSQL does with unquoted names.");
        group.flag(
                AUTO_CREATE,
                Importance.MEDIUM,
                "Whether a missing table is created from the schema of the first record. All columns but"
                        + " the key's are nullable.");
        group.flag(
                AUTO_EVOLVE,
                Importance.MEDIUM,
                "Whether missing columns are added for fields, for the version and for soft"
                        + " deletes. In a copy of a table by change data capture, a column is also"
                        + " widened if it would change or refuse a value. Columns are never dropped.");
        group.choice(
                REPLICATION_ROLE,
                List.of("origin", "replica"),
                Importance.MEDIUM,
                "Whether the tables' foreign keys and triggers act on the sink's writes. origin: they act as for any"
                        + " client. replica: the tables are a copy, so their foreign keys, cascades and triggers don't"
                        + " act again. If the role may not set PostgreSQL's session_replication_role, a change waits"
                        + " for its parent row instead, and an outdated row that blocks a unique value for long is"
                        + " deleted until its own change arrives. MySQL and MariaDB only switch off foreign keys.");
        group.choice(
                ON_MISSING_ROW,
                List.of("reject", "fail", "ignore"),
                Importance.MEDIUM,
                "What happens to an update that finds no row. reject: the record is invalid. fail: the task stops at"
                        + " it. ignore: it is skipped and counted as applied.");
        group.choice(
                ON_MISSING_FIELD,
                List.of("keep", "default"),
                Importance.MEDIUM,
                "What an update does to a column whose field the record lacks. keep: the column keeps its value."
                        + " default: each record is the whole row, so the column gets its default, as in a new row."
                        + " Choose default if the producer leaves out zeros and nulls, as Go and protobuf's JSON do."
                        + " Numbered columns, and those that fields.whitelist leaves out, always keep their values.");
        group.choice(
                NulBehavior.OPTION,
                NulBehavior.KEEP,
                Importance.LOW,
                "What happens to the character NUL (U+0000) in text, also within arrays and JSON. keep: it stays, so the"
                        + " record is invalid on PostgreSQL. replace: it becomes U+FFFD. It always stays in the row's key,"
                        + " the event id, and the names of JSON members.");
        group.flag(
                DELETE_ENABLED,
                Importance.MEDIUM,
                "Whether tombstones and the events in delete.when.in delete their rows. Tombstones need pk.mode"
                        + " record_key or record_header. If you set false, they are ignored.");
        group.add(
                DELETE_WHEN_FROM,
                ConfigDef.Type.STRING,
                "header.eventType",
                SelectorValidator.IN_RECORD,
                Importance.LOW,
                "The selector of the value that is compared with"
                        + " delete.when.in, such as header.eventType or value.__deleted."
                        + TypeCondition.INHERITED_SELECTOR);
        group.list(
                DELETE_WHEN_IN,
                Importance.LOW,
                "The types of event that delete their row, in addition to tombstones, such as OrderDeleted. For a field"
                        + " such as __deleted, list the value true. Debezium's transform that adds that field needs"
                        + " replace.null.with.default=false, or it replaces nulls with defaults."
                        + " when.in need not list these types if it compares the same value.");
        group.choice(
                DELETE_MODE,
                List.of("hard", "soft"),
                Importance.MEDIUM,
                "How rows are deleted. hard: the row is removed, and its version is kept in the table guard.table.name."
                        + " soft: the row is kept, and a column marks it as deleted.");
        group.name(
                DELETE_COLUMN,
                "deleted",
                Importance.LOW,
                "Boolean column that soft deletes set to true, and every other change to false.");
        group.add(
                VERSION_FROM,
                ConfigDef.Type.STRING,
                "",
                SelectorValidator.IN_RECORD,
                Importance.HIGH,
                "The selector of the version, such as header.version. An event changes a row only if its"
                        + " version is higher than the row's. Otherwise it is counted as stale, or with the same"
                        + " version as a duplicate. A delete may also have the row's own version. Before you change this option, follow"
                        + " docs/guides/changes.md#clear-the-versions-of-a-table, or rows can ignore their changes.");
        group.text(
                VERSION_COLUMN,
                Importance.HIGH,
                "The column of type bigint that stores the version of the row. A"
                        + " row whose version is null counts as older than any event.");
        group.add(
                GUARD_TABLE,
                ConfigDef.Type.STRING,
                "deleted_rows",
                TableName.VALIDATOR,
                Importance.LOW,
                "Table that stores the versions of rows deleted with delete.mode=hard, if version.from is set.");
        group.enabledFlag(
                GUARD_CREATE,
                Importance.LOW,
                "Whether the sink creates the table guard.table.name if it is missing. Unless you set this"
                        + " option to true, the task fails if the tables of a sink without event IDs are missing or empty"
                        + " although Kafka has earlier records that the sink would have written.");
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
