package io.effectivelyonce.cli.connect;

import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.sink.traits.SinkTraits;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigDef;

/**
 * Reads the options of a connector and of its worker, and resolves config provider references. For this project's
 * sinks, it obtains the defaults, aliases and meaning of the options from the sink's own code.
 */
public final class Settings {
    private final Connector connector;
    private final WorkerConfig worker;

    /** These traits come from the unresolved options, so their texts can be printed. Only our sinks have traits. */
    private final Optional<SinkTraits> asWritten;

    /** These traits come from the resolved options. The field is null until {@link #traits()} is called. */
    private SinkTraits traits;

    public Settings(Connector connector, WorkerConfig worker) {
        this.connector = connector;
        this.worker = worker;
        this.asWritten = connector.traits();
    }

    public Connector connector() {
        return connector;
    }

    /** Returns what the options of one of this project's sinks mean. This needs neither a server nor a secret. */
    public SinkTraits traits() {
        if (traits == null) {
            traits = connector.kind().sink().orElseThrow().options().traits(comparable());
        }
        return traits;
    }

    /** Returns the value as it is written, or its default. References are not resolved, so it can be printed. */
    public String writtenOrDefault(String option) {
        if (option.equals(Connector.GROUP)) {
            return connector.group();
        }
        return has(option) || asWritten.isEmpty()
                ? connector.written(option)
                : asWritten.get().text(option);
    }

    /** Returns the {@link #value}, or the written text if a reference has no value here. It must not be printed. */
    public String comparable(String option) {
        return CommandException.valueOr(() -> value(option), writtenOrDefault(option));
    }

    /** Returns all options that are set, with those references resolved that have a value here. */
    public Map<String, String> comparable() {
        Map<String, String> config = new HashMap<>(connector.config());
        config.replaceAll((option, text) -> CommandException.valueOr(() -> worker.resolve(option, text), text));
        return config;
    }

    /**
     * Returns the value with its references resolved, or the default if it is empty. It must not be printed, because a
     * reference can hide a secret; print what {@link #writtenOrDefault} returns.
     *
     * @throws CommandException if a reference has no value here
     */
    public String value(String option) {
        String value = requireResolved(option, worker.resolve(option, writtenOrDefault(option)));
        return value.isEmpty() && has(option) ? connector.kind().defaultOf(option) : value;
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

    /**
     * Returns a property of the worker, or an empty text if it isn't set.
     *
     * @throws CommandException if the worker's properties were not given
     */
    public String ofWorker(String option) {
        return requireResolved(
                option, worker.option(option).orElseThrow(() -> new CommandException("--worker-config is missing")));
    }

    /** Returns the worker's properties whose names begin with the prefix, with their references unresolved. */
    public Map<String, String> writtenOfWorker(String prefix) {
        Map<String, String> options = new HashMap<>();
        worker.unresolved(prefix).forEach((rest, value) -> options.put(prefix + rest, value.strip()));
        return options;
    }

    /** Returns whether the worker is known to resolve no references. */
    public boolean lacksProviders() {
        return worker.option("config.providers").equals(Optional.of(""));
    }

    /** Returns whether the worker is known to accept this override of a Kafka client's setting. */
    public boolean mayOverride(String option) {
        return has(option)
                || ofWorker("connector.client.config.override.policy").matches("|All|.*AllConnector\\w+");
    }

    private static String requireResolved(String option, String value) {
        if (!WorkerConfig.referencesIn(value).isEmpty()) {
            throw new CommandException("a reference in " + option + " has no config provider in --worker-config");
        }
        return value.strip();
    }
}
