package com.example.orders;

/** A request that the order's state doesn't allow. */
class OrderConflictException extends RuntimeException {
    OrderConflictException(String message) {
        super(message);
    }
}
