package io.effectivelyonce.endtoend.workload;

import java.util.List;

/** An order. Each line is about a different product. */
public record Order(String id, String customer, List<OrderLine> lines) {
    /** Keeps a copy of the lines. */
    public Order {
        lines = List.copyOf(lines);
    }

    /** The amount that the customer owes. */
    public long totalCents() {
        return lines.stream()
                .mapToLong(line -> line.quantity() * line.priceCents())
                .sum();
    }
}
