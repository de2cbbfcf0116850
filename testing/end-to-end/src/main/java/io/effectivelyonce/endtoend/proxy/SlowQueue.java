package io.effectivelyonce.endtoend.proxy;

import java.time.Duration;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Makes a server slow: it has one queue and a fixed time for each item, and finishes work after its client has left.
 */
public final class SlowQueue {
    private final Lock queue = new ReentrantLock(true);
    private final Signal served = new Signal();
    private volatile Duration perItem = Duration.ZERO;

    /** From now on each item takes this long. Returns whether one came within the time. */
    public boolean slowDown(Duration each, Duration within) {
        served.reset();
        perItem = each;
        return served.await(within);
    }

    /** Items take no time again, also those that wait. */
    public void speedUp() {
        perItem = Duration.ZERO;
    }

    /** Returns when it is the turn of these items, and they have had their time. */
    public void serve(long items) {
        queue.lock();
        try {
            for (long i = 0; i < items && !perItem.isZero(); i++) {
                served.give();
                LockSupport.parkNanos(perItem.toNanos());
            }
        } finally {
            queue.unlock();
        }
    }
}
