package io.effectivelyonce.endtoend.workload;

/** A version of a product. */
public record Product(String sku, long version, String name, long priceCents) {}
