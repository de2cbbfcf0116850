package com.example.shop;

import java.time.Instant;
import java.util.UUID;

record OrderPaid(
        UUID eventId, String orderId, String email, String status, String customer, long totalCents, Instant occurredAt)
        implements OrderEvent {}
