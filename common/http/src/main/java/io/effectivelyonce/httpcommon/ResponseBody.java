package io.effectivelyonce.httpcommon;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Collects the body of one response. In addition to the limit per body, all large bodies that a plugin is reading share
 * a combined limit, because every request in flight can receive an oversized response at once. This class is
 * thread-safe.
 */
final class ResponseBody {
    /** This much of each body doesn't count, so that oversized responses don't make ordinary ones fail. */
    private static final int UNSHARED_BYTES = 256 * 1024;

    private static final long MAX_SHARED_BYTES = Math.min(Runtime.getRuntime().maxMemory() / 4, Integer.MAX_VALUE / 2);
    private static final AtomicLong SHARED_BYTES = new AtomicLong();

    private final long maxBytes;
    private final List<byte[]> parts = new ArrayList<>();
    private int length;
    private long shared;
    private boolean closed;

    ResponseBody(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Takes as much of the data as the limits allow, and returns whether that was all of it. */
    synchronized boolean add(ByteBuffer data) {
        int taken = (int) Math.min(data.remaining(), maxBytes - length);
        if (closed) {
            return true;
        }
        if (length + taken > UNSHARED_BYTES) {
            shared += taken;
            if (SHARED_BYTES.addAndGet(taken) > MAX_SHARED_BYTES) {
                return false;
            }
        }
        byte[] part = new byte[taken];
        data.get(part);
        parts.add(part);
        length += taken;
        return !data.hasRemaining();
    }

    synchronized int length() {
        return length;
    }

    synchronized byte[] bytes() {
        ByteBuffer all = ByteBuffer.allocate(length);
        parts.forEach(all::put);
        return all.array();
    }

    /** Frees the memory, and ignores the data that may still arrive. */
    synchronized void close() {
        closed = true;
        parts.clear();
        SHARED_BYTES.addAndGet(-shared);
        shared = 0;
    }
}
