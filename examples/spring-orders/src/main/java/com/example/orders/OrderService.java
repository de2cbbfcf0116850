package com.example.orders;

import jakarta.persistence.EntityNotFoundException;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.UUID;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Changes orders. Each change and its events are committed together, or not at all. */
@Service
class OrderService {
    private final OrderRepository orders;
    private final Outbox outbox;

    OrderService(OrderRepository orders, Outbox outbox) {
        this.orders = orders;
        this.outbox = outbox;
    }

    @Transactional
    public OrderView create(String customer) {
        Order order = orders.save(new Order(customer));
        emit(order, "OrderCreated", BigDecimal.ZERO);
        return order.view();
    }

    @Transactional
    public OrderView addLine(UUID orderId, String product, int quantity, BigDecimal price) {
        Order order = lock(orderId);
        OrderLine line = order.addLine(product, quantity, price);
        emit(order, "LineAdded", line.amount());
        return order.view();
    }

    @Transactional
    public OrderView pay(UUID orderId, BigDecimal amount) {
        Order order = lock(orderId);
        order.receivePayment(amount);
        emit(order, "PaymentReceived", amount);
        if (order.isPaid()) {
            emit(order, "OrderPaid", BigDecimal.ZERO);
        }
        return order.view();
    }

    private Order lock(UUID orderId) {
        return orders.findForUpdateById(orderId).orElseThrow(EntityNotFoundException::new);
    }

    private void emit(Order order, String type, BigDecimal amount) {
        OrderEvent payload = new OrderEvent(order.view(), amount, Instant.now());
        outbox.add("order", order.id().toString(), order.nextEventVersion(), type, payload);
    }
}
