package io.effectivelyonce.outbox.config;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.core.config.ParsingValidator;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;

/** Options for rows and changes that are not an ordinary insert into an outbox table. */
public final class BehaviorOptions {
    /** What happens to a row that can't become an event. */
    public enum OnInvalidRow {
        FAIL,
        DROP,
        QUARANTINE
    }

    /** What happens to an update, because outbox rows should be written only once. */
    public enum OnUpdate {
        WARN,
        ERROR,
        FATAL
    }

    /** What happens to a row that a snapshot reads. */
    public enum OnSnapshot {
        ROUTE,
        DROP,
        FAIL
    }

    /** What happens to a delete, which is usually a cleanup. */
    public enum OnDelete {
        DROP,
        FAIL
    }

    /** What happens to a truncate. */
    public enum OnTruncate {
        FAIL,
        DROP
    }

    /** What happens to a change of another table. */
    public enum OnOtherTable {
        PASS,
        DROP,
        FAIL
    }

    public static final String INVALID_ROW = "behavior.on.invalid.row";
    public static final String QUARANTINE_TOPIC = "quarantine.topic";
    public static final String UPDATE = "table.op.invalid.behavior";
    public static final String SNAPSHOT = "behavior.on.snapshot";
    public static final String DELETE = "behavior.on.delete";
    public static final String TRUNCATE = "behavior.on.truncate";
    public static final String OTHER_TABLE = "behavior.on.other.table";

    private BehaviorOptions() {}

    static void define(OptionGroup group) {
        group.choice(
                        INVALID_ROW,
                        OnInvalidRow.FAIL,
                        Importance.HIGH,
                        "How to handle a row that can't be converted to an event. With drop and quarantine, the"
                                + " aggregate's later events are published without this one. fail: the task fails, but"
                                + " with errors.tolerance=all Connect drops the row instead. drop: the row is logged as an"
                                + " error. quarantine: the row is sent to " + QUARANTINE_TOPIC
                                + ", or handled as with fail if its key or payload exceeds " + OutboxOptions.MAX_BYTES
                                + ".")
                .add(
                        QUARANTINE_TOPIC,
                        ConfigDef.Type.STRING,
                        null,
                        new CrossOptionValidator(
                                ParsingValidator.of("a valid topic name", BehaviorOptions::requireTopic)),
                        Importance.MEDIUM,
                        "The topic for invalid rows. Each record has the event's key and payload, the reason in"
                                + " the outbox.fault.* headers, and the other columns in outbox.row.COLUMN headers. A"
                                + " column is omitted and logged if the record would exceed half of "
                                + OutboxOptions.MAX_BYTES
                                + ". If that option is unset, no column is omitted, and columns that need more than 768"
                                + " KiB fail the task.")
                .choice(
                        UPDATE,
                        OnUpdate.WARN,
                        Importance.MEDIUM,
                        "How to handle an update of an outbox row. warn: it is dropped with a warning. error: it"
                                + " is dropped and logged as an error. fatal: the task fails.")
                .choice(
                        SNAPSHOT,
                        OnSnapshot.ROUTE,
                        Importance.MEDIUM,
                        "How to handle a row from a snapshot. Each new snapshot rereads every row that is still"
                                + " in the table. route: it is published. drop: it is dropped. fail: the task fails.")
                .choice(
                        DELETE,
                        OnDelete.DROP,
                        Importance.LOW,
                        "How to handle the deletion of an outbox row. drop: it is dropped. fail: the task fails.")
                .choice(
                        TRUNCATE,
                        OnTruncate.FAIL,
                        Importance.LOW,
                        "How to handle a TRUNCATE of the outbox table. fail: the task fails. drop: it is dropped.")
                .choice(
                        OTHER_TABLE,
                        OnOtherTable.PASS,
                        Importance.LOW,
                        "How to handle changes from tables that don't match " + OutboxOptions.TABLES
                                + ", including flattened rows and tombstones. pass: they pass through unchanged. drop:"
                                + " they are dropped. fail: the task fails.");
    }

    private static void requireTopic(String name) {
        TopicNameValidator.flawOf(name).ifPresent(flaw -> {
            throw new IllegalArgumentException("is " + flaw);
        });
    }
}
