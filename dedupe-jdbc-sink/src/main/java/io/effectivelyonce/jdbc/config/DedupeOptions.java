package io.effectivelyonce.jdbc.config;

import io.effectivelyonce.core.config.ChoiceValidator;
import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.database.TableName;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;

/** How events are identified, and where their claims are stored. */
public final class DedupeOptions {
    public static final String CONSUMER = "dedupe.consumer";
    static final String MODE = "dedupe.mode";
    public static final String TABLE = "dedupe.table.name";
    public static final String CREATE = "dedupe.table.create";
    static final String ID_FROM = "event.id.from";
    public static final String ID_TYPE = "event.id.type";
    static final String ON_MISSING_ID = "behavior.on.missing.id";

    private DedupeOptions() {}

    static void define(OptionGroup group) {
        group.add(
                MODE,
                ConfigDef.Type.STRING,
                "table",
                ChoiceValidator.of("table", "none"),
                Importance.MEDIUM,
                "table: each event is claimed in the claims table, in the same transaction as its statements, so that it"
                        + " is applied at most once. When events are redelivered after a series of new ones, the database"
                        + " logs an error about a duplicate key in the claims table; the sink expects that."
                        + " none: no claims; for statements that may run twice without harm.");
        group.add(
                CONSUMER,
                ConfigDef.Type.STRING,
                "",
                null,
                Importance.HIGH,
                "Name under which events are claimed. Each consumer applies an event once. Default: the connector's name. Set"
                        + " it to keep the name when the connector is renamed: under another name, all events that are"
                        + " read again are applied again.");
        group.add(
                ID_FROM,
                ConfigDef.Type.LIST,
                "header.id",
                StatementOptions.IN_RECORD,
                Importance.HIGH,
                "Selector of the event id, or several selectors that are unique only together. If ids are unique only per"
                        + " source, add topic. For topics without ids: topic,partition,offset, as long as the topic is never"
                        + " recreated.");
        group.add(
                ID_TYPE,
                ConfigDef.Type.STRING,
                "uuid",
                ChoiceValidator.of("uuid", "text"),
                Importance.MEDIUM,
                "uuid: ids are stored in 16 bytes. All formats of a UUID are accepted, and a record with another id is invalid. An"
                        + " id with several parts is stored as a hash. text: any string of up to 1024 bytes.");
        group.add(
                TABLE,
                ConfigDef.Type.STRING,
                "processed_events",
                TableName.VALIDATOR,
                Importance.MEDIUM,
                "Claims table, with or without a schema. With PostgreSQL, unquoted names are converted to lower case.");
        group.add(
                CREATE,
                ConfigDef.Type.BOOLEAN,
                true,
                null,
                Importance.LOW,
                "Whether the claims table is created if it is missing and the consumer has never written: (consumer text, event_id uuid or text, processed_at"
                        + " timestamptz default now(), primary key (event_id, consumer)).");
        group.add(
                ON_MISSING_ID,
                ConfigDef.Type.STRING,
                "reject",
                ChoiceValidator.of("reject", "fail"),
                Importance.MEDIUM,
                "What happens to a record without an event id. reject: errors.tolerance and the dead letter queue apply."
                        + " fail: the task stops at it.");
    }
}
