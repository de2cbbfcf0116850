package com.example.shop;

import java.util.UUID;

/**
 * An event of the topic {@code orders} or {@code payments}. Its JSON has no type, so a listener needs the header with
 * its class.
 */
sealed interface OrderEvent permits OrderPlaced, OrderPaid {
    UUID eventId();

    String orderId();

    String email();

    String status();
}
