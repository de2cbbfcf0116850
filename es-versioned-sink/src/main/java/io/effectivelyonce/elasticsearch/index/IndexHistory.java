package io.effectivelyonce.elasticsearch.index;

/** Distinguishes a new index from an index that was deleted while the sink was stopped. */
public interface IndexHistory {
    IndexHistory NONE = index -> false;

    /** Returns whether the task has started behind records that belong into this index. */
    boolean hasEarlierRecords(String index) throws InterruptedException;
}
