package io.effectivelyonce.cli.advice;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.connect.WorkerConfig;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.core.config.RawOptions;
import java.util.regex.Pattern;

/**
 * The options of a connector and of its worker, as the rules read them. Reading a value that the CLI can't see throws a
 * {@link CommandException}, which leaves out the rule that needs the value.
 */
record Settings(Connector connector, WorkerConfig worker) {
    /** Returns the value as it is written. Only this form may be printed, because a reference can hide a secret. */
    String written(String option) {
        return RawOptions.text(connector.config(), option);
    }

    /** Returns the value with its references resolved, or an empty text if the option isn't set. */
    String value(String option) {
        return visible(worker.resolve(option, written(option)));
    }

    boolean has(String option) {
        return !written(option).isEmpty();
    }

    /** Returns whether the whole value matches the regular expression, in upper or lower case. */
    boolean is(String option, String pattern) {
        return Pattern.matches("(?is)" + pattern, value(option));
    }

    boolean isPositive(String option) {
        return is(option, "\\+?0*[1-9]\\d*");
    }

    String ofWorker(String option) {
        return visible(worker.option(option).orElseThrow(() -> new CommandException("--worker-config is missing")));
    }

    private static String visible(String value) {
        if (!WorkerConfig.referencesIn(value).isEmpty()) {
            throw new CommandException("a reference has no config provider");
        }
        return value.strip();
    }
}
