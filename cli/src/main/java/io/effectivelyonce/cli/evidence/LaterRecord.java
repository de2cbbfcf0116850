package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.kafka.RecordPosition;
import java.util.Optional;

/**
 * A record that is or may be later than another one.
 *
 * @param position is empty if Kafka has removed the records that followed, so that any of them may have written it
 * @param unread whether the sink has yet to read the later record
 */
record LaterRecord(Optional<RecordPosition> position, Order order, boolean unread) {
    static final LaterRecord EXPIRED = new LaterRecord(Optional.empty(), Order.LATER, false);

    private static final String SAME = "same key, row or address";

    /** Where a record stands in relation to another one. Offsets order only the records of one partition. */
    enum Order {
        NOT_LATER,
        UNKNOWN,
        LATER
    }

    /** Returns whether the sink has read this record, which is then more than a possibility. */
    boolean isRead() {
        return position.isPresent() && !unread;
    }

    boolean tellsMoreThan(LaterRecord other) {
        return rank() > other.rank();
    }

    private int rank() {
        if (isRead()) {
            return order == Order.LATER ? 3 : 2;
        }
        return unread ? 0 : 1;
    }

    /** Describes the record as one of any key. */
    String ofAnyKey() {
        if (position.isEmpty()) {
            return "records that may be later have expired";
        }
        return order == Order.LATER
                ? "the later record " + position.get() + (unread ? " may be" : " is") + " applied before it"
                : "the record " + position.get() + " of another partition may be later, as their order is unknown";
    }

    /** Describes the record as one of the same key, row or address. */
    @Override
    public String toString() {
        if (position.isEmpty()) {
            return "records that followed it have expired, and may have had the " + SAME;
        }
        return order == Order.LATER
                ? "the later record " + position.get() + " has the " + SAME
                : "the record " + position.get() + " of another partition has the " + SAME
                        + ", and their order is unknown";
    }
}
