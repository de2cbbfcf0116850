package io.effectivelyonce.http.config;

import java.time.Duration;

/**
 * How the event ID becomes the idempotency key, with which the endpoint detects a duplicate request.
 *
 * @param header the header for the key; empty if it isn't sent in a header
 * @param bodyField the field of the body for the key, with dots between names; empty if it isn't sent in the body
 * @param quoted whether the header's value is in double quotes
 * @param prefix text before the event ID
 * @param maxLength the maximum length of the key, without quotes
 * @param window how long the endpoint remembers a key
 */
public record IdempotencyConfig(
        String header, String bodyField, boolean quoted, String prefix, int maxLength, Duration window) {

    /** Whether a key is sent at all. */
    public boolean enabled() {
        return !header.isEmpty() || !bodyField.isEmpty();
    }
}
