package io.effectivelyonce.cli.advice;

import static io.effectivelyonce.cli.advice.Rule.adviseIf;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.connect.Settings;
import io.effectivelyonce.sink.config.IsolationLevel;
import io.effectivelyonce.sink.traits.IdTable;
import java.util.Optional;

/**
 * The {@link Rule rules} for sinks. Each returns its advice, or empty if the setting is safe. {@link Settings#is}
 * matches an option's value against a regular expression.
 */
final class SinkRules {
    private static final String QUEUE = "errors.deadletterqueue.topic.name";

    private SinkRules() {}

    /** The plugin can't see the worker's isolation level, so it takes the user's word for it. */
    static Optional<String> isolation(Settings sink) {
        String option = "consumer.isolation.level";
        return adviseIf(
                !sink.has(IsolationLevel.OPTION)
                        && !sink.ofWorker(option).equalsIgnoreCase(IsolationLevel.READ_COMMITTED),
                "the sink applies the records of aborted Kafka transactions; " + Rule.ASK_OWNER + option + "="
                        + IsolationLevel.READ_COMMITTED);
    }

    /**
     * Validation asks for a missing consumer name, but can only suggest the file's own name. The deployed connector is
     * the sink itself, or the one that its file is to replace. A connector that redrives dead letters needs the
     * consumer name of another connector, so it gets no advice.
     */
    static Optional<String> consumer(Settings sink, Connector deployed) {
        Optional<IdTable> table = sink.traits().idTable();
        String option = table.map(IdTable::consumerOption).orElse("");
        String inUse = deployed.written(option);
        boolean lacksName = table.isPresent() && !sink.has(option) && !sink.is("redrive.dead.letters", "true");
        return adviseIf(
                lacksName && !inUse.isEmpty(),
                "without its current consumer name the sink can apply events again; set " + option + "=" + inUse);
    }

    /** Without a dead letter queue, the time limit would fail the task or drop the record. */
    static Optional<String> retryTime(Settings sink) {
        boolean hasQueue = sink.has(QUEUE) && sink.is("errors.tolerance", "all");
        return adviseIf(
                sink.number("record.retry.timeout.ms") == -1,
                "no time limit keeps a failing record from holding back its key and the committed offset; "
                        + (hasQueue ? "" : "add a dead letter queue (docs/operating/go-live.md#2-deploy), and then ")
                        + "set record.retry.timeout.ms=3600000");
    }
}
