package io.effectivelyonce.jdbc.config;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.sink.config.SelectorValidator;
import io.effectivelyonce.sink.event.EventIdOptions;
import io.effectivelyonce.sink.traits.StoredOptions;
import java.util.List;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;

/** The options that control how events are identified, and where their claims are stored. */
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
                "How events are deduplicated. table: the event ID is stored in the dedupe table in the same"
                        + " transaction as the event's changes, so the event is applied at most once. Duplicate key"
                        + " errors for that table in the database log are harmless. none: no IDs are stored."
                        + " dedupe.mode=none is safe only for upserts with version.from and for idempotent"
                        + " statements.");
        group.text(
                CONSUMER,
                Importance.HIGH,
                "The consumer name under which event IDs are stored. Change it only as the manual directs, because"
                        + " each event is applied once per consumer name. With dedupe.mode=none, it identifies only"
                        + " the stored offsets, and defaults to the connector name.");
        EventIdOptions.define(group, SelectorValidator.IN_RECORD);
        group.add(
                TABLE,
                ConfigDef.Type.STRING,
                "processed_events",
                TableName.VALIDATOR,
                Importance.MEDIUM,
                "The name of the dedupe table, optionally schema-qualified. On PostgreSQL, unquoted names are folded"
                        + " to lower case.");
        group.enabledFlag(
                CREATE,
                Importance.LOW,
                "Whether the sink creates a missing dedupe table. Unless you explicitly set true, the task fails if"
                        + " the table is missing or empty while Kafka has earlier records that the sink would have"
                        + " written.");
    }
}
