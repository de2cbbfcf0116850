package com.example.orders;

import java.math.BigDecimal;
import java.util.List;
import java.util.UUID;

/** The state of an order, as the REST API, the events and the search index show it. */
record OrderView(UUID id, String customer, String status, BigDecimal total, List<Line> lines) {
    record Line(String product, int quantity, BigDecimal price) {}
}
