package io.effectivelyonce.endtoend.manual;

import io.cloudevents.CloudEvent;
import io.cloudevents.core.builder.CloudEventBuilder;
import io.cloudevents.jackson.JsonFormat;
import io.cloudevents.kafka.CloudEventSerializer;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.LongSerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.support.KafkaHeaders;
import org.springframework.kafka.support.serializer.JacksonJsonSerializer;
import org.springframework.messaging.Message;
import org.springframework.messaging.support.MessageBuilder;
import tools.jackson.databind.json.JsonMapper;

/** Sends the events of rides in the ways that the guide "Events that are already in Kafka" lists. */
enum RideProducer {
    SPRING_JSON("Spring Kafka's JSON serializer"),
    SPRING_HEADERS("Spring Kafka with message headers"),
    /** Passes a UUID and an enum as headers, which Spring writes in quotes. */
    SPRING_QUOTED_HEADERS("Spring Kafka with message headers"),
    BINARY_CLOUD_EVENTS("CloudEvents in binary mode"),
    STRUCTURED_CLOUD_EVENTS("CloudEvents in structured mode"),
    PLAIN_JSON("plain JSON"),
    LONG_KEYS("JSON with `Long` keys"),
    BINARY_KEYS("JSON with binary keys");

    enum EventType {
        CHARGED,
        RATED
    }

    record Event(UUID eventId, long ride, EventType type, long version, int cents) {}

    record Charged(UUID eventId, long version, int cents) {}

    record Rated(UUID eventId, long version, int cents) {}

    private static final OffsetDateTime START = OffsetDateTime.parse("2026-03-04T08:00:00Z");

    private final String row;

    RideProducer(String row) {
        this.row = row;
    }

    /** Returns the first cell of the producer's row in the guide's table. */
    String row() {
        return row;
    }

    String topic() {
        return "rides_" + name().toLowerCase(Locale.ROOT);
    }

    /** Returns the type of a charge as the records have it. */
    String chargeType() {
        return switch (this) {
            case SPRING_JSON -> Charged.class.getName();
            case SPRING_QUOTED_HEADERS -> "\"CHARGED\"";
            default -> "CHARGED";
        };
    }

    static byte[] binaryKey(long ride) {
        return ByteBuffer.allocate(16).putLong(-1).putLong(ride).array();
    }

    void send(String bootstrapServers, String topic, List<Event> events) {
        DefaultKafkaProducerFactory<Object, Object> factory =
                new DefaultKafkaProducerFactory<>(settings(bootstrapServers));
        try {
            KafkaTemplate<Object, Object> template = new KafkaTemplate<>(factory);
            template.setDefaultTopic(topic);
            CompletableFuture.allOf(
                            events.stream().map(event -> send(template, event)).toArray(CompletableFuture<?>[]::new))
                    .join();
        } finally {
            factory.destroy();
        }
    }

    private CompletableFuture<?> send(KafkaTemplate<Object, Object> template, Event event) {
        String key = Long.toString(event.ride());
        return switch (this) {
            case SPRING_JSON ->
                template.sendDefault(
                        key,
                        event.type() == EventType.CHARGED
                                ? new Charged(event.eventId(), event.version(), event.cents())
                                : new Rated(event.eventId(), event.version(), event.cents()));
            case SPRING_HEADERS ->
                template.send(
                        message(event, event.eventId().toString(), event.type().toString()));
            case SPRING_QUOTED_HEADERS -> template.send(message(event, event.eventId(), event.type()));
            case BINARY_CLOUD_EVENTS, STRUCTURED_CLOUD_EVENTS -> template.sendDefault(cloudEvent(event));
            case PLAIN_JSON -> template.sendDefault(key, JsonMapper.shared().writeValueAsString(event));
            case LONG_KEYS -> template.sendDefault(event.ride(), event);
            case BINARY_KEYS -> template.sendDefault(binaryKey(event.ride()), event);
        };
    }

    private Map<String, Object> settings(String bootstrapServers) {
        Class<?> keys = switch (this) {
            case LONG_KEYS -> LongSerializer.class;
            case BINARY_KEYS -> ByteArraySerializer.class;
            default -> StringSerializer.class;
        };
        Class<?> values = switch (this) {
            case BINARY_CLOUD_EVENTS, STRUCTURED_CLOUD_EVENTS -> CloudEventSerializer.class;
            case PLAIN_JSON -> StringSerializer.class;
            default -> JacksonJsonSerializer.class;
        };
        return Map.of(
                "bootstrap.servers",
                bootstrapServers,
                "key.serializer",
                keys,
                "value.serializer",
                values,
                CloudEventSerializer.ENCODING_CONFIG,
                this == STRUCTURED_CLOUD_EVENTS ? "STRUCTURED" : "BINARY",
                CloudEventSerializer.EVENT_FORMAT_CONFIG,
                JsonFormat.CONTENT_TYPE);
    }

    private Message<?> message(Event event, Object id, Object type) {
        return MessageBuilder.withPayload(Map.of("cents", event.cents()))
                .setHeader(KafkaHeaders.KEY, Long.toString(event.ride()))
                .setHeader("eventId", id)
                .setHeader("type", type)
                .setHeader("version", event.version())
                .build();
    }

    /** The ids are unique only within their source, and the times have different numbers of decimals. */
    private static CloudEvent cloudEvent(Event event) {
        return CloudEventBuilder.v1()
                .withSource(URI.create("/rides/" + event.ride()))
                .withId(Long.toString(event.version()))
                .withType(event.type().name())
                .withSubject(Long.toString(event.ride()))
                .withTime(START.plusNanos(event.version() * 500_000))
                .withData("application/json", JsonMapper.shared().writeValueAsBytes(Map.of("cents", event.cents())))
                .build();
    }
}
