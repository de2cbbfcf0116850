package io.effectivelyonce.sink;

import io.effectivelyonce.core.config.OptionRules;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.connect.sink.ErrantRecordReporter;
import org.apache.kafka.connect.sink.SinkTaskContext;

/**
 * Decides whether an invalid record is rejected or fails the task. It can be rejected only if Connect tolerates errors
 * <em>and</em> it can be reported: with {@code errors.tolerance=all} alone, Connect has nowhere to report the record,
 * and the record would be lost.
 *
 * <p>Writers use this class too: the records after a record that fails the task must not be written, or they would
 * overtake that record when the task is restarted.
 */
public final class ErrorTolerance {
    /** Connect's option that lets a task continue after an invalid record. */
    public static final String TOLERANCE = "errors.tolerance";

    /** Connect's option that adds a dead letter's origin and reason to it. */
    public static final String HEADERS = "errors.deadletterqueue.context.headers.enable";

    private static final String QUEUE = "errors.deadletterqueue.topic.name";

    /**
     * The options that add a dead letter queue to a connector that tolerates errors. Connect would create the topic
     * with a limited retention period, and fails to create it with fewer than three brokers.
     */
    public static final String NEW_QUEUE =
            QUEUE + " (create that topic first, with retention.ms=-1 and message.timestamp.type=CreateTime) and "
                    + HEADERS + "=true";

    /** The options that a message names if it advises a dead letter queue. */
    public static final String QUEUE_OPTIONS = TOLERANCE + "=all, " + NEW_QUEUE;

    /** This field is null if the task fails at every invalid record. The next field then says why. */
    private final ErrantRecordReporter reporter;

    private final String whyNot;
    private final boolean hasQueue;
    private final boolean logsReports;

    private ErrorTolerance(ErrantRecordReporter reporter, String whyNot, boolean hasQueue, boolean logsReports) {
        this.reporter = reporter;
        this.whyNot = whyNot;
        this.hasQueue = hasQueue;
        this.logsReports = logsReports;
    }

    /** Reads the options from the connector's configuration as the task got it. */
    public static ErrorTolerance of(Map<String, String> config, SinkTaskContext context) {
        if (!tolerates(config)) {
            return stopping("errors.tolerance is none; to reject such records set " + QUEUE_OPTIONS);
        }
        ErrantRecordReporter reporter = context.errantRecordReporter();
        if (reporter == null) {
            return stopping("errors.tolerance is all, but there is no dead letter queue: set " + NEW_QUEUE);
        }
        return new ErrorTolerance(reporter, "", namesQueue(config), isTrue(config, "errors.log.enable"));
    }

    /**
     * Rejects {@code errors.tolerance=all} unless rejected records go to a dead letter queue from which they can be
     * redriven.
     */
    public static void check(Map<String, String> config, OptionRules rules) {
        if (!tolerates(config)) {
            return;
        }
        if (!namesQueue(config)) {
            rules.report(
                    TOLERANCE,
                    TOLERANCE
                            + "=all without a dead letter queue would lose invalid records, even if they are logged:"
                            + " set "
                            + NEW_QUEUE + ", or set " + TOLERANCE + "=none to fail at an invalid record");
        } else if (!isTrue(config, HEADERS)) {
            rules.report(
                    HEADERS, "a dead letter without its context headers can't be redriven; set " + HEADERS + "=true");
        }
    }

    /** Returns a warning if a dead letter queue is configured that the sink would never use. */
    public static Optional<String> warning(Map<String, String> config) {
        return namesQueue(config) && !tolerates(config)
                ? Optional.of(QUEUE + " is set, but the task fails at the first invalid record; set " + TOLERANCE
                        + "=all" + (isTrue(config, HEADERS) ? "" : " and " + HEADERS + "=true"))
                : Optional.empty();
    }

    /** Returns whether a configuration lets a task continue after an invalid record. */
    public static boolean tolerates(Map<String, String> config) {
        return config.getOrDefault(TOLERANCE, "").trim().equalsIgnoreCase("all");
    }

    /** Returns whether a configuration specifies a dead letter queue. */
    public static boolean namesQueue(Map<String, String> config) {
        return !config.getOrDefault(QUEUE, "").isBlank();
    }

    private static boolean isTrue(Map<String, String> config, String option) {
        return config.getOrDefault(option, "").trim().equalsIgnoreCase("true");
    }

    private static ErrorTolerance stopping(String why) {
        return new ErrorTolerance(null, why, false, false);
    }

    /** Returns whether the task fails at a record with this error. */
    public boolean stopsAt(RecordException error) {
        return reporter == null || error.reaction() == RecordException.Reaction.FAIL;
    }

    String whyStopped(RecordException error) {
        return error.reaction() == RecordException.Reaction.FAIL ? "errors.tolerance does not cover this" : whyNot;
    }

    /** Returns whether rejected records go to a dead letter queue. In the CLI they go to the caller. */
    boolean hasQueue() {
        return hasQueue;
    }

    /** Returns whether Connect also writes each report to the worker's log. */
    boolean logsReports() {
        return logsReports;
    }

    ErrantRecordReporter reporter() {
        return reporter;
    }
}
