package io.effectivelyonce.sink.inspect;

import java.util.List;
import org.apache.kafka.connect.sink.SinkRecord;

/** Lets the CLI read and release the held records of one consumer name. Each change is committed at once. */
public interface HeldRecords {
    /**
     * Returns the records that block their key, with those of each key in their order. A record stops blocking its key
     * as soon as its event ID has a claim. This method writes nothing.
     */
    List<HeldRecord> open();

    /**
     * Releases a record that was applied, corrected, dismissed or filtered. It then blocks nothing, even in a replay,
     * and even if it has left no claim.
     */
    void close(HeldRecord record);

    /** Does the same for a record that may have no row, such as a dead letter from before the option was set. */
    void close(SinkRecord record);

    /**
     * Removes the rows of applied records. A row without a claim stays and still blocks its key, because a failover may
     * have lost the write.
     */
    void removeApplied(List<HeldRecord> records);

    /** Makes a waiting record the blocking record of its key, because it was tried and rejected. */
    void markRejected(HeldRecord record);
}
