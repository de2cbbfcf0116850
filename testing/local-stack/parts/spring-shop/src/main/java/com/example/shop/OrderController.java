package com.example.shop;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import jakarta.persistence.EntityManager;
import java.time.Instant;
import java.util.UUID;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Places and pays orders. Spring Boot's mapper writes the outbox, so its times are ISO text. */
@RestController
class OrderController {
    private final EntityManager entities;
    private final ObjectMapper json;

    OrderController(EntityManager entities, ObjectMapper json) {
        this.entities = entities;
        this.json = json;
    }

    /** Each order has a customer of its own, who has the order's name. */
    @PostMapping("/orders/{id}")
    @Transactional
    public void place(@PathVariable("id") String id) throws JsonProcessingException {
        String email = id + "@example.com";
        Instant now = Instant.now();
        emit("orders", new OrderPlaced(UUID.randomUUID(), id, email, "placed", Stock.LAMP, now.toEpochMilli(), now));
        emit("payments", new OrderPaid(UUID.randomUUID(), id, email, "paid", id, 4250, now));
    }

    private void emit(String topic, OrderEvent event) throws JsonProcessingException {
        entities.persist(
                new OutboxEvent(topic, event.orderId(), event.getClass().getName(), json.writeValueAsString(event)));
    }
}
