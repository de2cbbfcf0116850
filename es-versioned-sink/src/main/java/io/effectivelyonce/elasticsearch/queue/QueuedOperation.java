package io.effectivelyonce.elasticsearch.queue;

import io.effectivelyonce.elasticsearch.document.BulkOperation;
import io.effectivelyonce.sink.PendingRecord;
import java.util.Optional;
import java.util.OptionalLong;

/** An operation without a result. While it is in flight, only the worker that took it modifies it. */
public final class QueuedOperation {
    private final PendingRecord<BulkOperation> record;
    private final long arrival;
    private boolean unacknowledged;
    private boolean probablyApplied;
    private boolean hadConflict;
    private int requestFailures;
    private int itemFailures;
    private boolean hasDeleteEntry;
    private boolean repeatsDelete;
    private boolean mayBeSoftDeleted;
    private Optional<BulkOperation> stoppedBy = Optional.empty();
    private OptionalLong numbersFitAt = OptionalLong.empty();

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
     * Records that its request has timed out, or that its success couldn't be checked. From now on it overwrites an
     * equal version. Otherwise the server would get it a second time for the conflict, and a third time to resolve
     * that.
     */
    public void setProbablyApplied() {
        probablyApplied = true;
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
        return hadConflict || probablyApplied;
    }

    /** Records whether the latest read of the document has failed. If so, an equal version isn't overwritten. */
    public void setMayBeSoftDeleted(boolean mayBeSoftDeleted) {
        this.mayBeSoftDeleted = mayBeSoftDeleted;
    }

    public boolean mayBeSoftDeleted() {
        return mayBeSoftDeleted;
    }

    /** Records that the entry of this delete is stored. */
    public void setHasDeleteEntry() {
        hasDeleteEntry = true;
    }

    public boolean hasDeleteEntry() {
        return hasDeleteEntry;
    }

    /** Records that another record, or an earlier delivery of this one, has deleted the document at this version. */
    public void setRepeatsDelete() {
        repeatsDelete = true;
    }

    public boolean repeatsDelete() {
        return repeatsDelete;
    }

    /** Records that the document was deleted, so that the delete is repeated instead. */
    public void stopByDelete(BulkOperation delete) {
        stoppedBy = Optional.of(delete);
    }

    /** The delete that is repeated instead of this operation. */
    public Optional<BulkOperation> stoppedBy() {
        return stoppedBy;
    }

    /** Records that all numbers of the document fit the mapping that was read at this time. */
    public void setNumbersFit(long mappingReadAt) {
        numbersFitAt = OptionalLong.of(mappingReadAt);
    }

    public boolean numbersFit(long mappingReadAt) {
        return numbersFitAt.equals(OptionalLong.of(mappingReadAt));
    }

    /** The operation to send. */
    public BulkOperation toSend() {
        if (stoppedBy.isPresent()) {
            return stoppedBy.get();
        }
        return overwritesEqualVersion() && !mayBeSoftDeleted ? operation().overEqualVersion() : operation();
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

    /** Whether no earlier attempt can have reached the server. */
    public boolean isFirstAttempt() {
        return !unacknowledged && !probablyApplied && requestFailures == 0 && itemFailures == 0;
    }

    @Override
    public String toString() {
        return record + " v" + operation().version();
    }
}
