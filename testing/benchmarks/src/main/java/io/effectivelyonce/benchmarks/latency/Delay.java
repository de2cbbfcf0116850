package io.effectivelyonce.benchmarks.latency;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.stream.IntStream;

/** The time that events took from one point of the pipeline to another, in milliseconds. */
record Delay(double median, double ninetyNine, int events) {

    /** The delay of the events that arrived at both points. */
    static Delay between(ArrivalTimes there, ArrivalTimes here) {
        return between(there, here, 0, here.events());
    }

    /** The same for the events from {@code first} up to, but not including, {@code end}. */
    static Delay between(ArrivalTimes there, ArrivalTimes here, int first, int end) {
        double[] sorted = IntStream.range(first, end)
                .filter(event -> there.has(event) && here.has(event))
                .mapToDouble(event -> here.millisAfter(there, event))
                .sorted()
                .toArray();
        if (sorted.length == 0) {
            throw new IllegalStateException("No event arrived at both points");
        }
        return new Delay(at(sorted, 0.5), at(sorted, 0.99), sorted.length);
    }

    private static double at(double[] sorted, double share) {
        return sorted[(int) Math.ceil(share * sorted.length) - 1];
    }

    void writeTo(ObjectNode json) {
        json.put("p50_ms", median).put("p99_ms", ninetyNine).put("events", events);
    }
}
