package io.effectivelyonce.jdbc.config;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.sink.event.EventIdOptions;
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

    static void define(OptionGroup group) {
        group.choice(
                MODE,
                List.of("table", "none"),
                Importance.MEDIUM,
                "table: each event is claimed in the claims table, in the same transaction as its statements, so that it"
                        + " is applied at most once. When events are redelivered after a series of new ones, the database"
                        + " logs an error about a duplicate key in the claims table; the sink expects that."
                        + " none: no claims; for statements that may run twice without harm.");
        group.text(
                CONSUMER,
                Importance.HIGH,
                "Name under which events are claimed. Each consumer applies an event once. Default: the connector's name. Set"
                        + " it to keep the name when the connector is renamed: under another name, all events that are"
                        + " read again are applied again.");
        EventIdOptions.define(group, StatementOptions.IN_RECORD, "The sink claims each event under this id.");
        group.add(
                TABLE,
                ConfigDef.Type.STRING,
                "processed_events",
                TableName.VALIDATOR,
                Importance.MEDIUM,
                "Claims table, with or without a schema. With PostgreSQL, unquoted names are converted to lower case.");
        group.enabledFlag(
                CREATE,
                Importance.LOW,
                "Whether the claims table is created if it is missing and the consumer has never written: (consumer text, event_id uuid or text, processed_at"
                        + " timestamptz default now(), primary key (event_id, consumer)).");
    }
}
