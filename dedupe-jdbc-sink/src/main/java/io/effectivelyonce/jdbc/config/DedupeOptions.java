package io.effectivelyonce.jdbc.config;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.sink.config.SelectorValidator;
import io.effectivelyonce.sink.event.EventIdOptions;
import io.effectivelyonce.sink.traits.StoredOptions;
import java.util.List;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;

/** The options that say how events are identified, and where their claims are stored. */
public final class DedupeOptions {
    public static final String CONSUMER = "dedupe.consumer";
    static final String MODE = "dedupe.mode";
    public static final String TABLE = "dedupe.table.name";
    public static final String CREATE = "dedupe.table.create";

    private DedupeOptions() {}

    static void definePrevious(OptionGroup group) {
        StoredOptions.define(
                group,
                EventIdOptions.FROM,
                RetentionOptions.TIME_FROM,
                TableModeOptions.VERSION_FROM,
                TableModeOptions.VERSION_COLUMN,
                TableModeOptions.PK_MODE,
                TableModeOptions.PK_FIELDS,
                TableModeOptions.TABLE_NAME_FORMAT,
                TableModeOptions.DELETE_MODE,
                TableModeOptions.DELETE_COLUMN,
                TableModeOptions.GUARD_TABLE);
    }

    static void define(OptionGroup group) {
        group.choice(
                MODE,
                List.of("table", "none"),
                Importance.MEDIUM,
                "How events are deduplicated. table: each event's id is stored in the transaction of its changes, so"
                        + " the event is applied at most once. A duplicate key error for the claims table in the"
                        + " database's log is harmless. none: events are not claimed, which suits only upserts with"
                        + " version.from, and statements that can run twice without harm.");
        group.text(
                CONSUMER,
                Importance.HIGH,
                "The consumer name, under which events are claimed. An event is applied once for each consumer name, so"
                        + " never change it. With dedupe.mode=none, it only names the stored offsets, and defaults to"
                        + " the connector's name.");
        EventIdOptions.define(group, SelectorValidator.IN_RECORD);
        group.add(
                TABLE,
                ConfigDef.Type.STRING,
                "processed_events",
                TableName.VALIDATOR,
                Importance.MEDIUM,
                "The name of the claims table, with or without a schema. With"
                        + " PostgreSQL, unquoted names are converted to lower case.");
        group.enabledFlag(
                CREATE,
                Importance.LOW,
                "Whether the sink creates the claims table if it is missing. Unless you set this option to true,"
                        + " the task fails if the table is missing or empty although Kafka has earlier records that the"
                        + " sink would have written.");
    }
}
