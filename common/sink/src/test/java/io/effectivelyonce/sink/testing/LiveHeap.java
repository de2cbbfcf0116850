package io.effectivelyonce.sink.testing;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.util.stream.LongStream;

/** Measures the memory that the reachable objects of this JVM take. */
public final class LiveHeap {
    private LiveHeap() {}

    /** The bytes that a full collection has left, without what other threads have allocated since. */
    public static long bytes() {
        long before = fullCollections();
        // the JVM skips a collection while another thread unpacks a class from a jar
        Waiting.await().until(() -> {
            System.gc();
            return fullCollections() > before;
        });
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP && pool.getCollectionUsage() != null)
                .mapToLong(pool -> pool.getCollectionUsage().getUsed())
                .sum();
    }

    /** Returns the same without the dead objects that the serial collector removes only in every fourth collection. */
    public static long exactBytes() {
        return LongStream.generate(LiveHeap::bytes).limit(4).min().orElseThrow();
    }

    private static long fullCollections() {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .filter(collector -> collector.getName().matches(".*(MarkSweep|Old).*"))
                .mapToLong(GarbageCollectorMXBean::getCollectionCount)
                .sum();
    }
}
