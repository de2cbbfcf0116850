package com.example.shop;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import jakarta.persistence.EntityManager;
import java.time.Instant;
import java.util.List;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/** Sends the outbox's rows as objects. Spring Kafka's serializer adds their class, and writes times as seconds. */
@Component
class Relay {
    private final EntityManager entities;
    private final TransactionTemplate transaction;
    private final KafkaTemplate<String, Object> kafka;
    private final ObjectMapper json;
    private boolean running;

    Relay(
            EntityManager entities,
            TransactionTemplate transaction,
            KafkaTemplate<String, Object> kafka,
            ObjectMapper json) {
        this.entities = entities;
        this.transaction = transaction;
        this.kafka = kafka;
        this.json = json;
    }

    /** Waits for the current batch, as an orderly shutdown does. */
    synchronized void setRunning(boolean running) {
        this.running = running;
    }

    @Scheduled(fixedDelay = 200)
    synchronized void sendUnpublished() {
        if (running) {
            transaction.executeWithoutResult(status -> unpublished().forEach(this::send));
        }
    }

    private List<OutboxEvent> unpublished() {
        return entities.createQuery("from OutboxEvent where publishedAt is null order by createdAt", OutboxEvent.class)
                .getResultList();
    }

    private void send(OutboxEvent row) {
        try {
            kafka.send(row.topic, row.aggregateId, json.readValue(row.payload, Class.forName(row.type)))
                    .join();
        } catch (JsonProcessingException | ClassNotFoundException e) {
            throw new IllegalStateException("The outbox row " + row.id + " has no valid event", e);
        }
        row.publishedAt = Instant.now();
    }
}
