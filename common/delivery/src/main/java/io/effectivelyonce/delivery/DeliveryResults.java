package io.effectivelyonce.delivery;

import io.effectivelyonce.delivery.table.Request;
import io.effectivelyonce.sink.ErrorTolerance;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.PartitionAssignment;
import io.effectivelyonce.sink.PendingRecord;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.ResultQueue;
import io.effectivelyonce.sink.WriteResult;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.connect.errors.ConnectException;

/** Passes outcomes to the task in batches. Used only by the delivery thread. */
final class DeliveryResults<R extends Request> {

    private final ResultQueue<R> queue;
    private final ErrorTolerance tolerance;
    private List<WriteResult<R>> outcomes = new ArrayList<>();
    private boolean failed;

    /** The assignments with a record that fails the task, unless the assignment ends first. */
    private final Set<PartitionAssignment> stoppingAssignments = new HashSet<>();

    DeliveryResults(ResultQueue<R> queue, ErrorTolerance tolerance) {
        this.queue = queue;
        this.tolerance = tolerance;
    }

    void done(PendingRecord<R> record, Outcome outcome) {
        outcomes.add(new WriteResult.Done<>(record, outcome));
    }

    /** The record is invalid. If the task fails at it, nothing more may be sent. */
    void rejected(PendingRecord<R> record, RecordException fault) {
        outcomes.add(new WriteResult.Rejected<>(record, fault));
        if (tolerance.stopsAt(fault)) {
            stoppingAssignments.add(record.assignment());
        }
    }

    /** The task can't continue. */
    void fail(ConnectException why) {
        failed = true;
        flush(); // otherwise the outcomes would be lost with the task
        queue.fail(why);
    }

    /** Whether the task is about to fail, so that nothing more may be sent. */
    boolean stopped() {
        stoppingAssignments.removeIf(assignment -> !assignment.isActive());
        return failed || !stoppingAssignments.isEmpty();
    }

    boolean isEmpty() {
        return outcomes.isEmpty();
    }

    /** Hands on all outcomes since the last call. */
    void flush() {
        if (!outcomes.isEmpty()) {
            queue.put(outcomes);
            outcomes = new ArrayList<>();
        }
    }
}
