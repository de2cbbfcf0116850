package io.effectivelyonce.sink.event;

import java.util.Optional;
import java.util.UUID;

/**
 * The ID of an event as it is claimed. IDs have the same order in every task, so that two tasks that claim the same IDs
 * wait for each other instead of deadlocking.
 */
public sealed interface EventId extends Comparable<EventId> {

    /** Returns the ID in its normal form. */
    String text();

    /** Returns the ID as a UUID, if it is stored as one. */
    default Optional<UUID> asUuid() {
        return Optional.empty();
    }

    /** Returns the {@link Fingerprint} of the ID. */
    default long fingerprint() {
        return Fingerprint.of(text());
    }

    /** An ID that is stored as a UUID. Such IDs are ordered as unsigned 128-bit numbers. */
    record OfUuid(UUID uuid) implements EventId {
        @Override
        public String text() {
            return uuid.toString();
        }

        @Override
        public Optional<UUID> asUuid() {
            return Optional.of(uuid);
        }

        /** Hashes the bits, because a task needs this for every record, and printing a UUID takes much longer. */
        @Override
        public long fingerprint() {
            long bits = Fingerprint.combine(
                    Fingerprint.combine(1, uuid.getMostSignificantBits()), uuid.getLeastSignificantBits());
            return Fingerprint.combine(bits, 0);
        }

        @Override
        public int compareTo(EventId other) {
            return other instanceof OfUuid that ? compareUnsigned(uuid, that.uuid) : text().compareTo(other.text());
        }

        private static int compareUnsigned(UUID one, UUID other) {
            int high = Long.compareUnsigned(one.getMostSignificantBits(), other.getMostSignificantBits());
            return high == 0
                    ? Long.compareUnsigned(one.getLeastSignificantBits(), other.getLeastSignificantBits())
                    : high;
        }
    }

    /** An ID that is stored as text. Such IDs are compared character by character. */
    record OfText(String text) implements EventId {
        @Override
        public int compareTo(EventId other) {
            return text.compareTo(other.text());
        }
    }
}
