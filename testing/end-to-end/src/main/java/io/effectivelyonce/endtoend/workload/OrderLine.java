package io.effectivelyonce.endtoend.workload;

/** One line of an order. */
public record OrderLine(String sku, int quantity, long priceCents) {}
