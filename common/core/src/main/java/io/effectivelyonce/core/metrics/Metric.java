package io.effectivelyonce.core.metrics;

/**
 * A metric of a task, under the name that dashboards use.
 *
 * @param name the name in JMX
 * @param tag the tag by which the metric is broken down, such as {@code outcome}; empty for a single value
 * @param description a description for users, with the unit
 */
public record Metric(String name, String tag, String description) {
    public static Metric of(String name, String description) {
        return new Metric(name, "", description);
    }

    public static Metric by(String tag, String name, String description) {
        return new Metric(name, tag, description);
    }
}
