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
    static final String GIVE_WAY = "give-way";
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
                "The order in which the statements of a transaction run. event: all statements of an event"
                        + " run before those of the next event, unless the database's catalog proves that another"
                        + " order has the same result. statement: the first statement runs for all events, then the"
                        + " second statement, and so on, each in the order of the events or sorted by its order.by."
                        + " Use statement only if no statement uses rows that another one writes for a different"
                        + " event. It prevents deadlocks between tasks if every statement that changes shared rows"
                        + " has an order.by. It is ignored if events don't share a transaction, or if statements pass"
                        + " on session state, as with currval().");
        group.choice(
                TransactionPerEvent.OPTION,
                TransactionPerEvent.AUTO,
                Importance.LOW,
                "Whether each event gets a transaction of its own. auto: on PostgreSQL, events share a"
                        + " transaction only if the statements and tables are simple enough to prove that sharing"
                        + " changes no result. Otherwise a loop on the server commits each event separately and"
                        + " flushes many commits to disk at once, so other connections can see an event a moment"
                        + " before it is durable. The log names the choice. always: each event gets a transaction and"
                        + " waits for its flush, which is many times slower. never: events share a transaction even"
                        + " if a trigger or function could notice that. Such a batch waits for locks instead of"
                        + " giving way, so it can deadlock with your application.");
        group.choice(
                ON_LOCK,
                List.of(GIVE_WAY, "wait"),
                Importance.LOW,
                "What a batch on PostgreSQL does when another session has locked one of its rows. give-way: it rolls"
                        + " back after 100 ms and is written again, so your application may lock rows in any order."
                        + " wait: it keeps its locks and waits, which is much faster if your application often holds a"
                        + " row for longer. But the batch can then deadlock with a transaction that locks several rows,"
                        + " which your application must retry. On MySQL and MariaDB, a batch always waits.");
        group.add(
                WRITERS,
                ConfigDef.Type.INT,
                1,
                between(1, 16),
                Importance.LOW,
                "The number of connections on which a task writes at the same time. With more than one, the"
                        + " key of a record determines its connection: events with the same key keep their order, but"
                        + " events with different keys don't. So if events with different keys change the same rows,"
                        + " the order of their statements must not matter, just as with several tasks.");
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
                "How long a record may wait for the change of another row, in milliseconds. A record waits"
                        + " if it violates a foreign key or, when table mode updates a row, a second unique key;"
                        + " other partitions continue meanwhile. The record is rejected when the sink has made no"
                        + " progress for this time, and at the latest after 60 times this time. With 0 it is rejected"
                        + " immediately. Use tasks.max=1 if the other row may be in another partition's backlog,"
                        + " unless the sink copies Debezium's rows with versions.");
        group.add(
                MAX_RETRIES,
                ConfigDef.Type.INT,
                null,
                null,
                Importance.LOW,
                "This option of other JDBC sinks is accepted, and ignored with a"
                        + " warning. This sink limits retries by time, with retry.timeout.ms.");
    }
}
