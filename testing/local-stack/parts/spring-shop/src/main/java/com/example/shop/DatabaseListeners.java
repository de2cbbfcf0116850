package com.example.shop;

import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** The listeners that change rows, each in one transaction for each event. */
@Component
@Transactional
class DatabaseListeners {
    static final String SHIPPING = "shipping";

    private final EntityManager entities;

    DatabaseListeners(EntityManager entities) {
        this.entities = entities;
    }

    @KafkaListener(id = "inventory", topics = "orders", autoStartup = "${listeners.enabled}")
    public void reserve(OrderEvent event) {
        if (event instanceof OrderPlaced placed && claim("inventory", event)) {
            entities.persist(new Reservation(event.orderId()));
            entities.find(Stock.class, placed.sku(), LockModeType.PESSIMISTIC_WRITE).reserved++;
        }
    }

    @KafkaListener(id = "invoice", topics = "payments", autoStartup = "${listeners.enabled}")
    public void invoice(OrderEvent event) {
        if (event instanceof OrderPaid paid && entities.find(InvoicedEvent.class, paid.eventId()) == null) {
            entities.persist(new InvoicedEvent(paid.eventId()));
            entities.persist(new Invoice(paid.orderId(), paid.totalCents()));
        }
    }

    /** This listener records no ids, so only its offsets keep it from counting an order twice. */
    @KafkaListener(id = "statistics", idIsGroup = false, topics = "payments", autoStartup = "${listeners.enabled}")
    public void count(OrderEvent event) {
        if (event instanceof OrderPaid) {
            entities.persist(new Sale(event.orderId()));
        }
    }

    /** No connector replaces this listener. It shares the application's default group with the statistics. */
    @KafkaListener(id = SHIPPING, idIsGroup = false, topics = "orders")
    public void ship(OrderEvent event) {
        if (claim(SHIPPING, event)) {
            entities.persist(new ShippingStep(event.orderId(), event.getClass().getSimpleName()));
        }
    }

    /** Records the event's id, and returns whether it was new. */
    private boolean claim(String consumer, OrderEvent event) {
        String id = event.eventId().toString();
        boolean isNew = entities.createQuery(
                        "from ProcessedEvent where consumer = ?1 and eventId = ?2", ProcessedEvent.class)
                .setParameter(1, consumer)
                .setParameter(2, id)
                .getResultList()
                .isEmpty();
        if (isNew) {
            entities.persist(new ProcessedEvent(consumer, id));
        }
        return isNew;
    }
}
