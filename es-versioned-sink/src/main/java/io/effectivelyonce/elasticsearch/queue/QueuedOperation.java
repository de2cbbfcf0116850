package io.effectivelyonce.elasticsearch.queue;

import io.effectivelyonce.elasticsearch.document.BulkOperation;
import io.effectivelyonce.sink.PendingRecord;

/** An operation without a result. While it is in flight, only the worker that took it modifies it. */
public final class QueuedOperation {
    private final PendingRecord<BulkOperation> record;
    private final long arrival;
    private boolean unacknowledged;
    private boolean timedOut;
    private boolean hadConflict;
    private int requestFailures;
    private int itemFailures;

    /** @param arrival increases with each record */
    QueuedOperation(PendingRecord<BulkOperation> record, long arrival) {
        this.record = record;
        this.arrival = arrival;
    }

    public PendingRecord<BulkOperation> record() {
        return record;
    }

    public BulkOperation operation() {
        return record.event();
    }

    /** Whether the task still has the partition of the record. */
    public boolean isActive() {
        return record.assignment().isActive();
    }

    /** Records that it was sent without getting a response, so the server may still apply it at any time. */
    public void setUnacknowledged() {
        unacknowledged = true;
    }

    public boolean isUnacknowledged() {
        return unacknowledged;
    }

    /**
     * Records that its request has timed out. The server has probably applied it, so from now on it overwrites an equal
     * version. Otherwise the slow server would get it a second time for the conflict, and a third time to resolve that.
     */
    public void setTimedOut() {
        timedOut = true;
    }

    /**
     * To be called after a version conflict. From now on, the server also applies it if the document already has this
     * version.
     */
    public void overwriteEqualVersion() {
        hadConflict = true;
    }

    public boolean hadConflict() {
        return hadConflict;
    }

    public boolean overwritesEqualVersion() {
        return hadConflict || timedOut;
    }

    /** The operation to send. */
    public BulkOperation toSend() {
        return overwritesEqualVersion() ? operation().overEqualVersion() : operation();
    }

    /** Counts a failure of a request that contained only this operation. Returns how many there have been. */
    public int countRequestFailure() {
        return ++requestFailures;
    }

    /** Counts a server error for this operation in a request that was processed. Returns how many there have been. */
    public int countItemFailure() {
        return ++itemFailures;
    }

    long arrival() {
        return arrival;
    }

    @Override
    public String toString() {
        return record + " v" + operation().version();
    }
}
