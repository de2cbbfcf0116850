package io.effectivelyonce.sink.event;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.UUID;

/**
 * Hashes an ID that consists of several fields to a UUID, so that such IDs fit into the same claims table as other IDs.
 * The UUID has version 8, which allows arbitrary bits.
 */
final class HashedId {
    private static final long VERSION = 0xF000L;
    private static final long VERSION_8 = 0x8000L;
    private static final long VARIANT = 3L << 62;
    private static final long VARIANT_OF_RFC_9562 = 2L << 62;

    private HashedId() {}

    static UUID of(String joined) {
        TextValidator.requireValid("the event ID", joined);
        ByteBuffer hash = ByteBuffer.wrap(sha256().digest(joined.getBytes(StandardCharsets.UTF_8)));
        long high = hash.getLong();
        long low = hash.getLong();
        return new UUID((high & ~VERSION) | VERSION_8, (low & ~VARIANT) | VARIANT_OF_RFC_9562);
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}
