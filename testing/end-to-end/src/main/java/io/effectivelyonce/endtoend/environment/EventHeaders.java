package io.effectivelyonce.endtoend.environment;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;

/** The headers that outbox-smt gives an event. */
public final class EventHeaders {
    private EventHeaders() {}

    /** The event id. */
    public static String eventId(ConsumerRecord<?, ?> record) {
        return text(record, "id");
    }

    /** The event type. */
    public static String eventType(ConsumerRecord<?, ?> record) {
        return text(record, "eventType");
    }

    /** The version of the aggregate. */
    public static long version(ConsumerRecord<?, ?> record) {
        return Long.parseLong(text(record, "version"));
    }

    /** The last header with this name, as a string. */
    public static String text(ConsumerRecord<?, ?> record, String name) {
        return find(record, name)
                .orElseThrow(() -> new IllegalStateException("%s-%d@%d has no header %s"
                        .formatted(record.topic(), record.partition(), record.offset(), name)));
    }

    /** The last header with this name, as a string; empty if there is none. */
    public static Optional<String> find(ConsumerRecord<?, ?> record, String name) {
        return Optional.ofNullable(record.headers().lastHeader(name))
                .map(Header::value)
                .map(value -> new String(value, StandardCharsets.UTF_8));
    }
}
