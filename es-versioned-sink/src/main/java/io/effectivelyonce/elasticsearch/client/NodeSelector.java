package io.effectivelyonce.elasticsearch.client;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/** Selects nodes in round-robin order, trying recently failed nodes last. */
final class NodeSelector {
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(10);

    /** Each attempt on a hung node costs a whole timeout, whereas a refused connection costs nothing. */
    private static final Duration AFTER_TIMEOUT = Duration.ofMinutes(10);

    /**
     * A node that has responded is alive. All nodes do so slowly while the cluster has no master, and recover together.
     */
    private static final Duration AFTER_SLOW_ERROR = Duration.ofMinutes(1);

    private record Avoidance(long since, Duration length) {}

    private final List<URI> all;
    private final LongSupplier nanoTime;
    private final Map<URI, Avoidance> avoided = new HashMap<>();
    private int turn;

    NodeSelector(List<URI> all, LongSupplier nanoTime) {
        this.all = List.copyOf(all);
        this.nanoTime = nanoTime;
    }

    /** All nodes, in the order in which to try them. */
    synchronized List<URI> inOrder() {
        List<URI> order = new ArrayList<>(all.size());
        List<URI> last = new ArrayList<>();
        long now = nanoTime.getAsLong();
        for (int i = 0; i < all.size(); i++) {
            URI node = all.get((turn + i) % all.size());
            Avoidance avoidance = avoided.get(node);
            (avoidance != null && now - avoidance.since() < avoidance.length().toNanos() ? last : order).add(node);
        }
        turn = (turn + 1) % all.size();
        order.addAll(last);
        // Only this request tries a failed node again, or all requests would gather on it if it still hangs.
        avoided.computeIfPresent(order.get(0), (node, avoidance) -> new Avoidance(now, avoidance.length()));
        return order;
    }

    synchronized void unreachable(URI node) {
        avoided.put(node, new Avoidance(nanoTime.getAsLong(), AFTER_FAILURE));
    }

    synchronized void timedOut(URI node) {
        avoided.put(node, new Avoidance(nanoTime.getAsLong(), AFTER_TIMEOUT));
    }

    synchronized void failedSlowly(URI node) {
        avoided.put(node, new Avoidance(nanoTime.getAsLong(), AFTER_SLOW_ERROR));
    }

    synchronized void reachable(URI node) {
        avoided.remove(node);
    }
}
