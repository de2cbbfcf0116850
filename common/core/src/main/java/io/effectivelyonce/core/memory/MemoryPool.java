package io.effectivelyonce.core.memory;

/**
 * The part of the worker's heap that the running tasks of one plugin share equally. The pool only computes each task's
 * limit. It never makes a task wait for another, because the other task's server may be down for days.
 *
 * <p>Each plugin keeps its pool in a static field of its own task class. So there is one pool for each plugin, whether
 * or not the plugins share a class loader. This class is thread-safe.
 */
public final class MemoryPool {
    /** Four plugins together leave half of the heap to Connect, its clients and other connectors. */
    private static final int HEAP_DIVISOR = 8;

    /** A task may always use its share divided by this number, whatever the other tasks hold. */
    private static final int GUARANTEED_DIVISOR = 4;

    private final long capacity;
    private int tasks;
    private long used;

    public MemoryPool(long capacity) {
        this.capacity = capacity;
    }

    /** Returns a new pool with an eighth of the JVM's maximum heap. */
    public static MemoryPool forPlugin() {
        return new MemoryPool(Runtime.getRuntime().maxMemory() / HEAP_DIVISOR);
    }

    public long capacity() {
        return capacity;
    }

    public synchronized boolean isUsedUp() {
        return used >= capacity;
    }

    /** Adds a task, which must close its share when it stops. */
    public synchronized Share join() {
        tasks++;
        return new Share();
    }

    /** One task's share of the pool. */
    public final class Share implements AutoCloseable {
        private long held;
        private boolean closed;

        private Share() {}

        /**
         * Stores how many bytes the task holds now, and returns how many it may hold, which is at least 1. Tasks that
         * filled up while the shares were larger can't give memory back during an outage, so a task gets less than its
         * share if less is free.
         */
        public long update(long bytes) {
            synchronized (MemoryPool.this) {
                if (!closed) {
                    used += bytes - held;
                    held = bytes;
                }
                long equal = capacity / Math.max(1, tasks);
                long available = capacity - (used - held);
                return Math.max(1, Math.max(equal / GUARANTEED_DIVISOR, Math.min(equal, available)));
            }
        }

        @Override
        public void close() {
            synchronized (MemoryPool.this) {
                if (!closed) {
                    update(0);
                    tasks--;
                    closed = true;
                }
            }
        }
    }
}
