package io.effectivelyonce.elasticsearch.index;

/** The kinds of target that a connector's index names may refer to. */
public enum WriteTarget {
    /** One index, whose documents are replaced by higher versions. */
    SINGLE_INDEX,
    /** An index, an alias that rolls over, or a data stream. Documents are written once. */
    ANY,
    /** The same, but a missing one is always created as a data stream. */
    DATA_STREAM;

    /** Whether documents are only created, without a version. */
    public boolean writesOnce() {
        return this != SINGLE_INDEX;
    }
}
