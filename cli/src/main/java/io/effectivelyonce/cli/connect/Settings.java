package io.effectivelyonce.cli.connect;

import io.effectivelyonce.cli.output.CommandException;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigDef;

/**
 * The options of a connector and of its worker, as the rules read them. Reading a value that the CLI can't see throws a
 * {@link CommandException}, which leaves out the rule that needs the value.
 */
public record Settings(Connector connector, WorkerConfig worker) {

    /**
     * Returns the value with its references resolved, or the default if it is empty. It must not be printed, because a
     * reference can hide a secret; print what {@link Connector#written} returns.
     */
    public String value(String option) {
        String value = visible(worker.resolve(option, connector.written(option)));
        return value.isEmpty() ? connector.kind().defaultOf(option) : value;
    }

    public boolean has(String option) {
        return !connector.written(option).isEmpty();
    }

    /** Returns whether the whole value matches the regular expression, in upper or lower case. */
    public boolean is(String option, String pattern) {
        return Pattern.matches("(?is)" + pattern, value(option));
    }

    /** Returns a whole number as Kafka parses it, or 0 if the value is none. */
    public long number(String option) {
        String value = value(option);
        return CommandException.valueOr(() -> (Long) ConfigDef.parseType(option, value, ConfigDef.Type.LONG), 0L);
    }

    public String ofWorker(String option) {
        return visible(worker.option(option).orElseThrow(() -> new CommandException("--worker-config is missing")));
    }

    /** Returns whether the worker is known to accept this override of a Kafka client's setting. */
    public boolean mayOverride(String option) {
        return has(option)
                || ofWorker("connector.client.config.override.policy").matches("|All|.*AllConnector\\w+");
    }

    private static String visible(String value) {
        if (!WorkerConfig.referencesIn(value).isEmpty()) {
            throw new CommandException("a reference has no config provider");
        }
        return value.strip();
    }
}
