package com.example.shop;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import java.time.Instant;
import java.util.UUID;
import org.hibernate.annotations.JdbcTypeCode;
import org.hibernate.type.SqlTypes;

/** A row of the outbox. Its id differs from the id of its event. */
@Entity
class OutboxEvent {
    @Id
    @GeneratedValue
    UUID id;

    String topic;
    String aggregateId;
    String type;

    @JdbcTypeCode(SqlTypes.JSON)
    String payload;

    Instant createdAt = Instant.now();
    Instant publishedAt;

    protected OutboxEvent() {}

    OutboxEvent(String topic, String aggregateId, String type, String payload) {
        this.topic = topic;
        this.aggregateId = aggregateId;
        this.type = type;
        this.payload = payload;
    }
}
