package io.effectivelyonce.delivery.table;

import io.effectivelyonce.core.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Collects attempts and results for the next transaction. Thread-safe. */
final class TableQueue {
    private final Scheduler scheduler;
    private final TableWork collected = TableWork.nothing();
    private final List<TableWork.ClaimRequest> lookUps = new ArrayList<>();
    private boolean flushed;
    private boolean closed;

    TableQueue(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    synchronized void add(TableWork.ClaimRequest request) {
        collected.claimRequests().add(request);
    }

    synchronized void add(TableWork.Result result) {
        collected.results().add(result);
    }

    /**
     * Adds an attempt that is only to be answered. It needs no {@link #flush}, and comes after what has been flushed.
     */
    synchronized void addLookUp(TableWork.ClaimRequest request) {
        lookUps.add(request);
        notifyAll();
    }

    /**
     * Completes the content of one transaction. Otherwise a result could be written alone, and the attempt that follows
     * it would have to wait for another transaction.
     */
    synchronized void flush() {
        if (collected.size() > 0) {
            flushed = true;
            notifyAll();
        }
    }

    /** Waits for attempts and results, and takes all that fit into one transaction; none if there are none in time. */
    TableWork take(Duration atMost) throws InterruptedException {
        scheduler.await(this, () -> flushed || closed || !lookUps.isEmpty(), atMost);
        return takeCollected();
    }

    private synchronized TableWork takeCollected() {
        if (!flushed && !closed && !lookUps.isEmpty()) {
            return new TableWork(List.of(), take(lookUps, TableWork.ClaimRequest::attempt), true);
        }
        if (collected.size() == 0) {
            return TableWork.nothing();
        }
        TableWork taken = new TableWork(
                take(collected.results(), TableWork.Result::attempt),
                take(collected.claimRequests(), TableWork.ClaimRequest::attempt),
                false);
        flushed = collected.size() > 0;
        return taken;
    }

    private static <T> List<T> take(List<T> waiting, Function<T, DeliveryAttempt> attemptOf) {
        Map<String, T> byEvent = new LinkedHashMap<>();
        waiting.removeIf(each -> byEvent.putIfAbsent(attemptOf.apply(each).eventId(), each) == null);
        return List.copyOf(byEvent.values());
    }

    /** Whether the queue is closed and empty. */
    synchronized boolean isOver() {
        return closed && collected.size() == 0;
    }

    synchronized boolean isClosed() {
        return closed;
    }

    /** Waits, unless the queue is closed. */
    void pause(Duration pause) throws InterruptedException {
        scheduler.await(this, () -> closed, pause);
    }

    /** Closes the queue. Its remaining content is still written. */
    synchronized void close() {
        closed = true;
        notifyAll();
    }
}
