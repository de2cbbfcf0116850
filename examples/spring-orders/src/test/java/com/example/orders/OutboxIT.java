package com.example.orders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.validation.Validator;
import java.math.BigDecimal;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Import;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Tests that changes and their events are committed together. The tests aren't {@code @Transactional}, because they
 * must see real commits. They use a schema of their own, so that no connector publishes their events.
 */
@SpringBootTest(
        webEnvironment = SpringBootTest.WebEnvironment.NONE,
        properties = {
            "spring.datasource.url=jdbc:postgresql://${PGHOST:localhost}:${PGPORT:5432}/${PGDATABASE:postgres}",
            "spring.datasource.hikari.schema=outbox_test",
            "spring.flyway.default-schema=outbox_test"
        })
@Import(OutboxIT.OutboxListener.class)
class OutboxIT {
    @Autowired
    private OrderService service;

    @Autowired
    private OrderRepository orders;

    @Autowired
    private Outbox outbox;

    @Autowired
    private TransactionTemplate transaction;

    @Autowired
    private ApplicationEventPublisher publisher;

    @Autowired
    private JdbcClient jdbc;

    private UUID id;

    record OrderChanged(Order order) {}

    /** Writes the outbox for an application that publishes Spring's application events. */
    static class OutboxListener {
        private final Outbox outbox;

        OutboxListener(Outbox outbox) {
            this.outbox = outbox;
        }

        @TransactionalEventListener(phase = TransactionPhase.BEFORE_COMMIT)
        void on(OrderChanged event) {
            Order order = event.order();
            outbox.add("order", order.id().toString(), order.nextEventVersion(), "OrderChanged", order.view());
        }
    }

    @BeforeEach
    void createOrder() {
        id = service.create("ada@example.com").id();
    }

    @Test
    void writesEventsWithRisingVersions() {
        service.addLine(id, "lamp", 2, new BigDecimal("19.90"));
        service.pay(id, new BigDecimal("39.80"));

        assertThat(events()).containsExactly("1 OrderCreated", "2 LineAdded", "3 PaymentReceived", "4 OrderPaid");
    }

    @Test
    void writesChangedOrderAsPayload() {
        service.addLine(id, "lamp", 2, new BigDecimal("19.90"));

        assertThat(select("payload #>> '{order,total}'")).containsExactly("0.00", "39.80");
    }

    @Test
    void rollsBackEventWithItsChange() {
        transaction.executeWithoutResult(status -> {
            service.addLine(id, "lamp", 1, BigDecimal.TEN);
            status.setRollbackOnly();
        });

        assertThat(events()).containsExactly("1 OrderCreated");
    }

    @Test
    void limitsLinesOfOrder() {
        for (int i = 0; i < Order.MAX_LINES; i++) {
            service.addLine(id, "lamp", 1, BigDecimal.TEN);
        }

        assertThatThrownBy(() -> service.addLine(id, "lamp", 1, BigDecimal.TEN))
                .isInstanceOf(OrderConflictException.class);
    }

    @Test
    void limitsNameOfProduct(@Autowired Validator validator) {
        assertThat(validator.validate(new OrderController.NewLine("x".repeat(201), 1, BigDecimal.TEN)))
                .hasSize(1);
    }

    @Test
    void refusesEventOutsideTransaction() {
        assertThatThrownBy(() -> addEvent(2)).isInstanceOf(IllegalTransactionStateException.class);
    }

    @Test
    void refusesRepeatedVersion() {
        assertThatThrownBy(() -> transaction.executeWithoutResult(status -> addEvent(1)))
                .isInstanceOf(DuplicateKeyException.class);
    }

    /** With the listener's default phase, which is after the commit, only the first change gets its event. */
    @Test
    void commitsEventsOfListener() {
        for (int i = 0; i < 3; i++) {
            transaction.executeWithoutResult(status -> {
                Order order = orders.findForUpdateById(id).orElseThrow();
                order.addLine("lamp", 1, BigDecimal.TEN);
                publisher.publishEvent(new OrderChanged(order));
            });
        }

        assertThat(events()).containsExactly("1 OrderCreated", "2 OrderChanged", "3 OrderChanged", "4 OrderChanged");
    }

    private void addEvent(long version) {
        outbox.add("order", id.toString(), version, "OrderNoted", "a note");
    }

    private List<String> events() {
        return select("version || ' ' || type");
    }

    private List<String> select(String expression) {
        return jdbc.sql("select " + expression + " from outbox where aggregateid = ? order by seq")
                .param(id.toString())
                .query(String.class)
                .list();
    }
}
