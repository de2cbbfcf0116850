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
                        "What happens to a row that can't become an event."
                                + " fail: the task stops; with errors.tolerance=all Connect drops the row instead."
                                + " drop: it is logged as an error."
                                + " quarantine: it is sent to " + QUARANTINE_TOPIC
                                + ", unless its key or payload exceeds " + OutboxOptions.MAX_BYTES
                                + "; such a row is handled as with fail."
                                + " With drop and quarantine the aggregate's later events are sent without this one.")
                .add(
                        QUARANTINE_TOPIC,
                        ConfigDef.Type.STRING,
                        null,
                        new CrossOptionValidator(
                                ParsingValidator.of("a valid topic name", BehaviorOptions::requireTopic)),
                        Importance.MEDIUM,
                        "Topic for invalid rows. A record has the event's key and payload, the reason in the headers"
                                + " outbox.fault.*, and the event's other columns in outbox.row.COLUMN. A column is left"
                                + " out and logged if the record would exceed half of "
                                + OutboxOptions.MAX_BYTES
                                + ". If that is unset, no column is left out,"
                                + " and a row that needs more than 768 KiB for them fails the task.")
                .choice(
                        UPDATE,
                        OnUpdate.WARN,
                        Importance.MEDIUM,
                        "What happens to an update of an outbox row. warn: it is dropped with a warning."
                                + " error: it is dropped and logged as an error. fatal: the task stops.")
                .choice(
                        SNAPSHOT,
                        OnSnapshot.ROUTE,
                        Importance.MEDIUM,
                        "What happens to a row that a snapshot reads. route: it is published. drop: it is left out."
                                + " fail: the task stops. A new snapshot reads every row again that is still in the table.")
                .choice(
                        DELETE,
                        OnDelete.DROP,
                        Importance.LOW,
                        "What happens to the delete of an outbox row. drop: it is left out. fail: the task stops.")
                .choice(
                        TRUNCATE,
                        OnTruncate.FAIL,
                        Importance.LOW,
                        "What happens to a truncate of the outbox table. fail: the task stops. drop: it is left out.")
                .choice(
                        OTHER_TABLE,
                        OnOtherTable.PASS,
                        Importance.LOW,
                        "What happens to a change of a table that " + OutboxOptions.TABLES
                                + " doesn't name, including its flattened rows and tombstones."
                                + " pass: it is sent unchanged. drop: it is left out. fail: the task stops.");
    }

    private static void requireTopic(String name) {
        TopicNameValidator.flawOf(name).ifPresent(flaw -> {
            throw new IllegalArgumentException("is " + flaw);
        });
    }
}
