package io.effectivelyonce.sink.simulation;

import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;

/**
 * What {@link SimulatedConnect} needs of a sink, and what it tells the sink's checks. A method may throw an
 * {@link AssertionError}.
 */
public interface SimulatedSink {
    /** A task that is not started yet, and that takes its time and its threads from the scheduler. */
    SinkTask newTask(String name, SimulatedScheduler.Jvm jvm);

    /**
     * Whether an offset may pass this record even if it is not in the dead letter queue. Once true, it must stay true.
     */
    boolean hasOutcome(SinkRecord record);

    /** A task has failed, and will be restarted. The error is the one that the task or Connect has thrown. */
    void taskFailed(Throwable error);

    /** A task reports a record to the dead letter queue. */
    default void rejected(SinkRecord record, Throwable error) {}

    /** A reported record has arrived in the dead letter queue. */
    default void inQueue(SinkRecord record) {}

    /** A task is about to get this record. */
    default void delivered(SinkRecord record) {}

    /**
     * A task reads the partition from a committed offset, because it has been assigned or because Connect has gone
     * back.
     */
    default void begunAnew(TopicPartition partition) {}

    /** A task seeks to an offset below the committed one at which it got the partition. Most sinks never may. */
    default void wentBelowCommitted(TopicPartition partition, long offset) {
        throw new AssertionError("a task goes back without a reason: " + partition + " to " + offset);
    }

    /**
     * A worker has died, and its machine has closed its connections. This is not called if the machine has gone too.
     */
    default void disconnected(SimulatedScheduler.Jvm jvm) {}
}
