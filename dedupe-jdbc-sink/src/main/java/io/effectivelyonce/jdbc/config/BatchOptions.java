package io.effectivelyonce.jdbc.config;

import static org.apache.kafka.common.config.ConfigDef.Range.between;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.jdbc.sharing.TransactionPerEvent;
import java.util.List;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;

/** The options for the size and order of transactions, and for the number of connections that write. */
public final class BatchOptions {
    public static final String BATCH_SIZE = "batch.size";
    static final String BATCH_ORDER = "batch.order";
    public static final String ON_LOCK = "behavior.on.lock";
    static final String BACK_OFF = "give-way";
    static final String WRITERS = "writers";
    static final String LINGER = "linger.ms";
    public static final String REFERENCE_WAIT = "foreign.key.wait.ms";
    public static final String MAX_RETRIES = "max.retries";

    /** Each writer holds this many batches: one that is being written, and one that is being collected. */
    public static final int BATCHES_HELD = 2;

    private static final long HOUR = 3_600_000;

    private BatchOptions() {}

    static void define(OptionGroup group) {
        group.add(
                BATCH_SIZE,
                ConfigDef.Type.INT,
                5_000,
                between(1, 100_000),
                Importance.MEDIUM,
                "The maximum number of events in one transaction.");
        group.choice(
                BATCH_ORDER,
                BatchOrder.EVENT,
                Importance.MEDIUM,
                "The order in which the statements of a transaction run. event: the result is as if all statements of"
                        + " an event ran before those of the next event. statement: the first statement runs for all"
                        + " events, then the second, and so on. Use statement only if no statement uses rows that"
                        + " another one writes for a different event. With order.by, it prevents deadlocks between"
                        + " tasks.");
        group.choice(
                TransactionPerEvent.OPTION,
                TransactionPerEvent.AUTO,
                Importance.LOW,
                "Whether each event gets a transaction of its own. auto: on PostgreSQL, events share a transaction only"
                        + " if that changes no result. Otherwise other connections can see an event a moment before it"
                        + " is durable. always: each event gets a transaction and waits for the disk, which is many"
                        + " times slower. never: events share a transaction, so a trigger that keeps a history can lose"
                        + " rows, and a batch can deadlock with your application.");
        group.choice(
                ON_LOCK,
                List.of(BACK_OFF, "wait"),
                Importance.LOW,
                "What a batch on PostgreSQL does when another session has locked one of its rows. give-way: it rolls"
                        + " back after 100 ms and is written again, so your application may lock rows in any order."
                        + " wait: it keeps its locks, which is much faster if your application often holds a row for"
                        + " longer, but can deadlock with it.");
        group.add(
                WRITERS,
                ConfigDef.Type.INT,
                1,
                between(1, 16),
                Importance.LOW,
                "The number of connections on which a task writes at the same time. Only events with the same key keep"
                        + " their order, so the order of different keys must not matter.");
        group.add(
                LINGER,
                ConfigDef.Type.LONG,
                0L,
                between(0, HOUR),
                Importance.LOW,
                "How long a batch that is not full waits for more records, in milliseconds.");
        group.add(
                REFERENCE_WAIT,
                ConfigDef.Type.LONG,
                10_000L,
                between(0, HOUR),
                Importance.LOW,
                "How long a record waits for a parent row or a unique value, in milliseconds. It is rejected when the"
                        + " sink has made no progress for this time, and at the latest after 60 times as long.");
        group.add(
                MAX_RETRIES,
                ConfigDef.Type.INT,
                null,
                null,
                Importance.LOW,
                "An option of other JDBC sinks, which is ignored. See retry.timeout.ms.");
    }
}
