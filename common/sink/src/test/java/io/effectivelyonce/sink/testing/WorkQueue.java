package io.effectivelyonce.sink.testing;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Makes a server slow: it has one queue and a fixed time for each item, and finishes work after its client has left. */
public final class WorkQueue {
    private long nanosPerItem;
    private long busyUntil = System.nanoTime();
    private long items;

    public WorkQueue(Duration perItem) {
        this.nanosPerItem = perItem.toNanos();
    }

    /** Returns when these items and all earlier ones are finished. */
    public void process(int count) {
        try {
            TimeUnit.NANOSECONDS.sleep(add(count));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized long add(int count) {
        long now = System.nanoTime();
        items += count;
        busyUntil = now + Math.max(0, busyUntil - now) + count * nanosPerItem;
        return busyUntil - now;
    }

    public synchronized void becomeFast() {
        nanosPerItem = 0;
    }

    /** How many items it has got, including repeated ones. */
    public synchronized long items() {
        return items;
    }
}
