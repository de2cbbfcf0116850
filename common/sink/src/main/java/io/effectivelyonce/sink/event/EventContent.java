package io.effectivelyonce.sink.event;

import org.apache.kafka.connect.header.Header;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * The hashes that distinguish a duplicate from a different event with the same ID.
 *
 * @param type the hash of the header {@code eventType}, or 0 if the record has none
 */
public record EventContent(int value, int type) {
    public static final String TYPE_HEADER = "eventType";

    public static EventContent of(SinkRecord record, MetadataFields metadata) {
        Header type = record.headers().lastWithName(TYPE_HEADER);
        return of(metadata.removedFrom(record.value()), type == null ? null : type.value());
    }

    /**
     * Describes the content of an event.
     *
     * @param type the value of the header, or null
     */
    public static EventContent of(Object value, Object type) {
        return new EventContent(Long.hashCode(Fingerprint.of(value)), Long.hashCode(Fingerprint.of(type)));
    }

    /** Types count only if both records have one, because a duplicate that is sent by hand often lacks the header. */
    public boolean matches(EventContent other) {
        return value == other.value && (type == other.type || type == 0 || other.type == 0);
    }

    /** Returns this content with the type of a matching record if it has none, so that a third type is noticed. */
    public EventContent completedBy(EventContent other) {
        return type == 0 && matches(other) ? other : this;
    }
}
