package com.example.orders;

import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.Table;
import java.math.BigDecimal;

/** A child entity of an order. */
@Entity
@Table(name = "order_lines")
@SuppressWarnings("UnusedVariable") // Only JPA reads the id and the order.
class OrderLine {
    @Id
    @GeneratedValue(strategy = GenerationType.IDENTITY)
    private Long id;

    @ManyToOne(fetch = FetchType.LAZY, optional = false)
    private Order order;

    private String product;

    private int quantity;

    private BigDecimal price;

    /** For JPA. */
    protected OrderLine() {}

    OrderLine(Order order, String product, int quantity, BigDecimal price) {
        this.order = order;
        this.product = product;
        this.quantity = quantity;
        this.price = price;
    }

    BigDecimal amount() {
        return price.multiply(BigDecimal.valueOf(quantity));
    }

    OrderView.Line view() {
        return new OrderView.Line(product, quantity, price.setScale(2));
    }
}
