package io.effectivelyonce.elasticsearch.bulk;

import io.effectivelyonce.core.TimedWait;
import io.effectivelyonce.sink.PartitionAssignment;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** The requests in flight and the partitions of their records, so that a rebalance can wait for them. */
final class InFlightRequests {
    private final Map<Object, Set<PartitionAssignment>> requests = new HashMap<>();

    /** A request is about to be sent. The returned object identifies it. */
    synchronized Object begin(Set<PartitionAssignment> assignments) {
        Object request = new Object();
        requests.put(request, assignments);
        return request;
    }

    synchronized void end(Object request) {
        requests.remove(request);
        notifyAll();
    }

    synchronized int size() {
        return requests.size();
    }

    /** Waits until no request with records of these partitions is in flight, but no longer than {@code atMost}. */
    synchronized void awaitEnd(Set<PartitionAssignment> revoked, Duration atMost) throws InterruptedException {
        TimedWait.until(
                this, () -> requests.values().stream().allMatch(sent -> Collections.disjoint(sent, revoked)), atMost);
    }
}
