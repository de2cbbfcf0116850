package io.effectivelyonce.jdbc.config;

import static org.apache.kafka.common.config.ConfigDef.Range.between;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.jdbc.sharing.TransactionPerEvent;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;

/** The options for the size and order of transactions, and for the number of connections that write. */
public final class BatchOptions {
    public static final String BATCH_SIZE = "batch.size";
    static final String BATCH_ORDER = "batch.order";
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
                "Maximum number of events in one transaction, up to 100000. A batch grows while the database is busy with the previous one.");
        group.choice(
                BATCH_ORDER,
                BatchOrder.EVENT,
                Importance.MEDIUM,
                "Order in which the statements of a transaction run. event: all statements of an event before those of the"
                        + " next, unless the catalog proves that another order has the same result."
                        + " statement: the first statement for all events, then the second, and so on, each in event"
                        + " order or sorted by its order.by. That needs fewer round trips. It also prevents deadlocks"
                        + " between tasks if every statement that changes rows which events share has an order.by. Use it"
                        + " only if no statement uses rows that another statement writes for a different event, as"
                        + " when each statement writes to its own tables. It is ignored if events don't share a transaction, or if a statement reads what another left in the"
                        + " session, as last_insert_id() and currval() do.");
        group.choice(
                TransactionPerEvent.OPTION,
                TransactionPerEvent.AUTO,
                Importance.LOW,
                "Whether each event gets a transaction of its own. auto: on PostgreSQL, events share one only if the statements and"
                        + " tables are plain. Otherwise a loop on the server commits each event, with one flush for many, so other"
                        + " connections can see an event a moment before it is durable. The log says which way is taken, and why."
                        + " always: each event gets a transaction and waits for its flush, which is many times slower."
                        + " never: events share a transaction even if a trigger or function could notice that.");
        group.add(
                WRITERS,
                ConfigDef.Type.INT,
                1,
                between(1, 16),
                Importance.LOW,
                "Connections on which a task writes at the same time, up to 16. With more than one, the key of a record determines"
                        + " its connection: events with the same key keep their order, events with different keys don't. So"
                        + " if events with different keys change the same rows, the order of their statements must not"
                        + " matter, as with several tasks. Faster if processors are idle while one connection is busy.");
        group.add(
                LINGER,
                ConfigDef.Type.LONG,
                0L,
                between(0, HOUR),
                Importance.LOW,
                "Milliseconds that an incomplete batch waits for more records, up to an hour. During a backlog, batches fill without it.");
        group.add(
                REFERENCE_WAIT,
                ConfigDef.Type.LONG,
                10_000L,
                between(0, HOUR),
                Importance.LOW,
                "Milliseconds without progress, up to an hour, after which a record is rejected that waits for the change of"
                        + " another row: because of a foreign key or, when rows are updated in table mode, a second unique key. Other"
                        + " partitions continue meanwhile. No record waits more than 60 times as long. 0 rejects it immediately.");
        group.add(
                MAX_RETRIES,
                ConfigDef.Type.INT,
                null,
                null,
                Importance.LOW,
                "Accepted from configurations of other JDBC sinks and ignored with a warning: retries are limited by time,"
                        + " see retry.timeout.ms.");
    }
}
