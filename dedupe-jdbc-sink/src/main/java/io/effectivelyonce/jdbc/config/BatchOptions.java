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
                "The maximum number of events per transaction.");
        group.choice(
                BATCH_ORDER,
                BatchOrder.EVENT,
                Importance.MEDIUM,
                "The order of statements within a transaction. event: the result is the same as running each event's"
                        + " statements before the next event's. statement: the first statement runs for all events,"
                        + " then the second, and so on. Combined with order.by, batch.order=statement prevents"
                        + " deadlocks between tasks. That order is safe only if no statement uses rows that another"
                        + " statement writes for a different event.");
        group.choice(
                TransactionPerEvent.OPTION,
                TransactionPerEvent.AUTO,
                Importance.LOW,
                "Whether each event runs in its own transaction. auto: on PostgreSQL, events share a transaction only"
                        + " if the result is the same. Events that commit separately can be visible just before"
                        + " they are durable. always: each event commits synchronously, which is many times slower."
                        + " never: events share a transaction, so a history trigger can lose rows, and a batch can"
                        + " deadlock with your application.");
        group.choice(
                ON_LOCK,
                List.of(BACK_OFF, "wait"),
                Importance.LOW,
                "How a batch on PostgreSQL handles a row that another session has locked. give-way: the batch rolls"
                        + " back after 100 ms and retries, so your application can lock rows in any order. wait:"
                        + " the batch keeps its locks. behavior.on.lock=wait is much faster if your application"
                        + " often holds locks for longer than 100 ms, but can cause deadlocks.");
        group.add(
                WRITERS,
                ConfigDef.Type.INT,
                1,
                between(1, 16),
                Importance.LOW,
                "The number of connections on which a task writes in parallel. Order is preserved only per key, so"
                        + " use several only if keys are independent.");
        group.add(
                LINGER,
                ConfigDef.Type.LONG,
                0L,
                between(0, HOUR),
                Importance.LOW,
                "How long the sink waits for more records to fill a batch, in milliseconds.");
        group.add(
                REFERENCE_WAIT,
                ConfigDef.Type.LONG,
                10_000L,
                between(0, HOUR),
                Importance.LOW,
                "How long a record waits for a parent row or a unique value, in milliseconds. The record is rejected"
                        + " once the sink has made no progress for this period, or after at most 60 such periods.");
        group.add(
                MAX_RETRIES,
                ConfigDef.Type.INT,
                null,
                null,
                Importance.LOW,
                "Ignored. Accepted for compatibility with other JDBC sinks. See retry.timeout.ms.");
    }
}
