package io.effectivelyonce.elasticsearch.queue;

import io.effectivelyonce.elasticsearch.config.VersionType;
import java.util.Comparator;

/**
 * Determines which of two operations on a document wins. The result is the same as if the server had received them one
 * at a time.
 */
public enum VersionPrecedence {
    /** Of equal versions a delete wins, unless versions are offsets, and otherwise the first to arrive. */
    FIRST_OF_EQUALS,
    /** Of equal versions the last to arrive wins. */
    LAST_OF_EQUALS;

    private static final Comparator<QueuedOperation> VERSIONS =
            Comparator.comparingLong(queued -> queued.operation().version());
    private static final Comparator<QueuedOperation> ARRIVALS = Comparator.comparingLong(QueuedOperation::arrival);
    private static final Comparator<QueuedOperation> EARLIER_WINS =
            VERSIONS.thenComparing(queued -> queued.operation().winsTie()).thenComparing(ARRIVALS.reversed());
    private static final Comparator<QueuedOperation> LATER_WINS = VERSIONS.thenComparing(ARRIVALS);

    /** The server's rule for this version type. */
    public static VersionPrecedence of(VersionType type) {
        return type == VersionType.EXTERNAL_GTE ? LAST_OF_EQUALS : FIRST_OF_EQUALS;
    }

    /** Puts the operation that wins last. */
    Comparator<QueuedOperation> order() {
        return this == LAST_OF_EQUALS ? LATER_WINS : EARLIER_WINS;
    }

    /** Whether another operation need not be sent after this one was completed. */
    boolean supersedes(QueuedOperation completed, QueuedOperation other) {
        long version = completed.operation().version();
        long otherVersion = other.operation().version();
        if (version != otherVersion) {
            return version > otherVersion;
        }
        return this == FIRST_OF_EQUALS
                ? completed.operation().deletes() || !other.operation().winsTie()
                : completed.arrival() > other.arrival();
    }
}
