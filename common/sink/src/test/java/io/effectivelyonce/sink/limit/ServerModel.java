package io.effectivelyonce.sink.limit;

import java.util.PriorityQueue;
import java.util.random.RandomGenerator;

/** A server on a virtual clock. All times are in seconds. */
@FunctionalInterface
interface ServerModel {
    double REFUSED = -1;
    double NEVER = Double.POSITIVE_INFINITY;

    /** The time that the server needs to respond to a request that arrives now, or {@link #REFUSED}. */
    double respond(double now, int records, RandomGenerator random);

    /** Has one queue and a fixed time for each record, and finishes work after its client has left. */
    static ServerModel queue(double recordsPerSecond) {
        double[] busyUntil = {0};
        return (now, records, random) -> {
            busyUntil[0] = Math.max(busyUntil[0], now) + records / recordsPerSecond;
            return busyUntil[0] - now;
        };
    }

    /** Has one queue, but gives up a request at its time limit, as a database does. */
    static ServerModel queueWithTimeLimit(double recordsPerSecond, double timeLimit) {
        double[] busyUntil = {0};
        return (now, records, random) -> {
            double end = Math.max(busyUntil[0], now) + records / recordsPerSecond;
            busyUntil[0] = Math.min(end, now + timeLimit);
            return end - now;
        };
    }

    /**
     * Has several threads behind its queue, and needs between half and one and a half times the average for a request.
     */
    static ServerModel threads(int threads, double recordsPerSecond) {
        PriorityQueue<Double> freeAt = new PriorityQueue<>();
        return (now, records, random) -> {
            double start = freeAt.size() < threads ? now : Math.max(now, freeAt.remove());
            double end = start + random.nextDouble(0.5, 1.5) * records * threads / recordsPerSecond;
            freeAt.add(end);
            return end - now;
        };
    }

    /** Needs the same time for each request, however many there are. */
    static ServerModel latency(double seconds) {
        return (now, records, random) -> seconds;
    }

    /** Never responds to a share of the requests, whatever its load. */
    default ServerModel hanging(double share) {
        return (now, records, random) -> random.nextDouble() < share ? NEVER : respond(now, records, random);
    }

    /** Refuses a share of the requests, whatever its load. */
    default ServerModel refusing(double share) {
        return (now, records, random) -> random.nextDouble() < share ? REFUSED : respond(now, records, random);
    }

    /** Takes a number of requests of any size in each period. */
    default ServerModel limitingRequests(int requests, double period) {
        long[] current = {0};
        int[] taken = {0};
        return (now, records, random) -> {
            if (current[0] != (long) (now / period)) {
                current[0] = (long) (now / period);
                taken[0] = 0;
            }
            return ++taken[0] > requests ? REFUSED : respond(now, records, random);
        };
    }

    /** Takes records at this rate, and at most those of one second at once. */
    default ServerModel limitingRecords(double perSecond) {
        double[] emptyAt = {0};
        return (now, records, random) -> {
            double after = Math.max(emptyAt[0], now - 1) + records / perSecond;
            if (after > now) {
                return REFUSED;
            }
            emptyAt[0] = after;
            return respond(now, records, random);
        };
    }

    /** Refuses a request with which it would work on more than so many records. */
    default ServerModel limitingLoad(int maxRecords) {
        record Running(double until, int records) {}
        PriorityQueue<Running> running = new PriorityQueue<>((a, b) -> Double.compare(a.until(), b.until()));
        return (now, records, random) -> {
            running.removeIf(request -> request.until() <= now);
            if (running.stream().mapToInt(Running::records).sum() + records > maxRecords) {
                return REFUSED;
            }
            double seconds = respond(now, records, random);
            running.add(new Running(now + seconds, records));
            return seconds;
        };
    }

    /** Behaves like the other server from this time on. */
    default ServerModel then(double from, ServerModel other) {
        return (now, records, random) -> (now < from ? this : other).respond(now, records, random);
    }
}
