package com.example.orders;

import jakarta.persistence.CascadeType;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.OneToMany;
import jakarta.persistence.OrderBy;
import jakarta.persistence.Table;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** An order with its lines. It is the aggregate: its row's lock and its version also cover the lines. */
@Entity
@Table(name = "orders")
class Order {
    /** Each event contains all lines, and an event that is too large for Kafka would stop the whole outbox. */
    static final int MAX_LINES = 100;

    @Id
    @GeneratedValue
    private UUID id;

    private String customer;

    private BigDecimal paid = BigDecimal.ZERO;

    @OneToMany(mappedBy = "order", cascade = CascadeType.ALL)
    @OrderBy("id")
    private List<OrderLine> lines = new ArrayList<>();

    /**
     * The version of the order's latest event. JPA's {@code @Version} can't serve, because it doesn't rise with every
     * event.
     */
    private long eventVersion;

    /** For JPA. */
    protected Order() {}

    Order(String customer) {
        this.customer = customer;
    }

    long nextEventVersion() {
        return ++eventVersion;
    }

    UUID id() {
        return id;
    }

    OrderLine addLine(String product, int quantity, BigDecimal price) {
        if (isPaid()) {
            throw new OrderConflictException("The order is paid, so no line can be added.");
        }
        if (lines.size() >= MAX_LINES) {
            throw new OrderConflictException("An order can have at most " + MAX_LINES + " lines.");
        }
        OrderLine line = new OrderLine(this, product, quantity, price);
        lines.add(line);
        return line;
    }

    void receivePayment(BigDecimal amount) {
        if (paid.add(amount).compareTo(total()) > 0) {
            throw new OrderConflictException("The payment is more than the order's open amount.");
        }
        paid = paid.add(amount);
    }

    boolean isPaid() {
        return !lines.isEmpty() && paid.compareTo(total()) == 0;
    }

    OrderView view() {
        return new OrderView(
                id,
                customer,
                isPaid() ? "paid" : "open",
                total().setScale(2),
                lines.stream().map(OrderLine::view).toList());
    }

    private BigDecimal total() {
        return lines.stream().map(OrderLine::amount).reduce(BigDecimal.ZERO, BigDecimal::add);
    }
}
