package com.example.shop;

import java.time.Instant;
import java.util.UUID;

record OrderPlaced(
        UUID eventId,
        String orderId,
        String email,
        String status,
        String sku,
        long occurredAtMillis,
        Instant occurredAt)
        implements OrderEvent {}
