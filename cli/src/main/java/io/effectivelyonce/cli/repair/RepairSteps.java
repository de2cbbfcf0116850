package io.effectivelyonce.cli.repair;

import io.effectivelyonce.cli.decisions.Decision;
import io.effectivelyonce.cli.evidence.RecordEvidence;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.task.DetachedTask;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** The individual changes that make up a repair. The CLI may be killed between any two of them. */
public interface RepairSteps {

    void store(List<Decision> decisions);

    void withdraw(Decision decision);

    /** Writes a record with the sink's own task, and stops retrying at the deadline. */
    DetachedTask.Result write(ConsumerRecord<byte[], byte[]> record, Optional<Instant> deadline);

    /**
     * Records an event as done without applying it, and returns the time of that row if the table stores one.
     *
     * @throws RecordException if the record lacks a value that the row needs
     */
    Optional<Instant> claim(String id, ConsumerRecord<byte[], byte[]> record);

    void removeClaim(String id, Instant appliedBefore);

    /** Makes sure that a record whose dead letter is closed holds no key, neither now nor after a replay. */
    void release(RecordEvidence record);

    /**
     * Stores the finished decision about an applied record, and releases the record. An implementation may postpone
     * both, but must store the decision before it makes any other change.
     */
    default void finish(Decision finished, RecordEvidence record) {
        store(List.of(finished));
        release(record);
    }

    Instant now();
}
