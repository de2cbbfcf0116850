package io.effectivelyonce.core.metrics;

import java.time.Duration;
import java.util.DoubleSummaryStatistics;
import java.util.function.LongSupplier;

/**
 * Computes the average and the maximum of the values of the last 30 to 60 seconds. Both are zero if there were no
 * values. This class is thread-safe.
 */
public final class WindowedStat {
    private static final long HALF = Duration.ofSeconds(30).toNanos();

    private static final class Span {
        double sum;
        double max;
        long count;
    }

    private final LongSupplier nanoTime;
    private Span previous = new Span();
    private Span current = new Span();
    private long since;

    public WindowedStat() {
        this(System::nanoTime);
    }

    WindowedStat(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.since = nanoTime.getAsLong();
    }

    public synchronized void add(double value) {
        add(value, value, 1);
    }

    /** Adds many values at the cost of one. */
    public synchronized void addAll(DoubleSummaryStatistics values) {
        if (values.getCount() > 0) {
            add(values.getSum(), values.getMax(), values.getCount());
        }
    }

    private void add(double sum, double max, long count) {
        advance();
        current.sum += sum;
        current.max = current.count == 0 ? max : Math.max(current.max, max);
        current.count += count;
    }

    public synchronized double average() {
        advance();
        long count = previous.count + current.count;
        return count == 0 ? 0 : (previous.sum + current.sum) / count;
    }

    public synchronized double max() {
        advance();
        if (previous.count == 0 || current.count == 0) {
            return previous.count == 0 ? current.max : previous.max;
        }
        return Math.max(previous.max, current.max);
    }

    private void advance() {
        long halves = (nanoTime.getAsLong() - since) / HALF;
        if (halves > 0) {
            previous = halves == 1 ? current : new Span();
            current = new Span();
            since += halves * HALF;
        }
    }
}
