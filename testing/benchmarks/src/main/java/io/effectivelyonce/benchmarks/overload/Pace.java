package io.effectivelyonce.benchmarks.overload;

import java.util.Random;

/** Decides how long a simulated server needs for each request. Thread-safe. */
@FunctionalInterface
interface Pace {
    double REFUSED = -1;

    /** The seconds until a request that arrives now has its response, or {@link #REFUSED}. */
    double seconds(int records);

    /** Needs the same time for each request, however many there are, but a random share of them fails. */
    static Pace failing(double share, double secondsOfFailure, double secondsOfSuccess) {
        Random random = new Random(1);
        return records -> random.nextDouble() < share ? secondsOfFailure : secondsOfSuccess;
    }

    /** Has one queue and a fixed time for each record. */
    final class Queue implements Pace {
        private final double recordsPerSecond;
        private long busyUntil = System.nanoTime();

        Queue(double recordsPerSecond) {
            this.recordsPerSecond = recordsPerSecond;
        }

        @Override
        public synchronized double seconds(int records) {
            long now = System.nanoTime();
            busyUntil = now + Math.max(0, busyUntil - now) + (long) (records * 1e9 / recordsPerSecond);
            return (double) (busyUntil - now) / 1e9;
        }
    }

    /** Takes a number of requests of any size in each second, and refuses the others. */
    final class RequestLimit implements Pace {
        private final int perSecond;
        private long second;
        private int requests;

        RequestLimit(int perSecond) {
            this.perSecond = perSecond;
        }

        @Override
        public synchronized double seconds(int records) {
            long now = System.nanoTime() / 1_000_000_000;
            requests = now == second ? requests + 1 : 1;
            second = now;
            return requests > perSecond ? REFUSED : 0;
        }
    }
}
