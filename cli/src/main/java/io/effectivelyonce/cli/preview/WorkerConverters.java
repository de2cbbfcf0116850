package io.effectivelyonce.cli.preview;

import io.effectivelyonce.cli.connect.Settings;
import io.effectivelyonce.cli.connect.WorkerConfig;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.sink.config.RequiredConverters;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The upgrade check for a sink that relies on the worker's converters. */
final class WorkerConverters {
    private static final Pattern SECRET_OPTION =
            Pattern.compile("(?i)\\w+\\.converter\\..*(password|secret|token|user\\.info|jaas\\.config|\\.key)");
    private static final Pattern CREDENTIALS_IN_URL = Pattern.compile("://[^/]*@");

    private WorkerConverters() {}

    static ChangedDefault change() {
        return new ChangedDefault(
                connector -> !missing(connector).isEmpty(),
                "a sink must specify its converters. These lines copy the worker's, so stored IDs, keys and versions stay"
                        + " the same. Statements that bind a header get StringConverter, because SimpleHeaderConverter"
                        + " changes headers such as 01067 or 1234567.89",
                WorkerConverters::optionsToAdd);
    }

    /** Returns the value to print, because the worker's properties may contain a schema registry's credentials. */
    static String masked(String option, String value) {
        boolean isSecret = SECRET_OPTION.matcher(option).matches()
                || CREDENTIALS_IN_URL.matcher(value).find();
        return isSecret && WorkerConfig.referencesIn(value).isEmpty() ? "COPY FROM THE WORKER'S PROPERTIES" : value;
    }

    private static List<String> missing(Settings connector) {
        return connector.connector().kind().sink().isPresent()
                ? RequiredConverters.missing(
                        connector.connector().config(), () -> connector.traits().readsHeaders())
                : List.of();
    }

    private static Map<String, String> optionsToAdd(Settings connector) {
        Map<String, String> add = new TreeMap<>();
        for (String converter : missing(connector)) {
            if (connector.ofWorker(converter).isEmpty()) {
                throw new CommandException("--worker-config has no " + converter);
            }
            add.putAll(
                    converter.equals(RequiredConverters.HEADER) && bindsConvertedHeader(connector)
                            ? stringHeaders(connector)
                            : connector.writtenOfWorker(converter));
            // Connect ignores a connector's options for a converter until the connector specifies that converter.
            List<String> ignored = connector.connector().config().keySet().stream()
                    .filter(option -> option.startsWith(converter + ".") && !add.containsKey(option))
                    .sorted()
                    .toList();
            if (!ignored.isEmpty()) {
                throw new CommandException("first remove " + String.join(" and ", ignored)
                        + ", which Connect ignores now but would apply once " + converter + " is set");
            }
        }
        return add;
    }

    private static boolean bindsConvertedHeader(Settings connector) {
        return connector.ofWorker(RequiredConverters.HEADER).contains("SimpleHeader")
                && connector.connector().config().entrySet().stream()
                        .anyMatch(option -> option.getKey().startsWith("statement")
                                && option.getValue().contains(":header."));
    }

    private static Map<String, String> stringHeaders(Settings connector) {
        if (connector.is("event.time.from", "header\\..*")) {
            throw new CommandException("choose header.converter yourself. StringConverter keeps headers such as 01067"
                    + " intact, but shifts the times of event.time.from once unless the workers run in UTC");
        }
        return Map.of(RequiredConverters.HEADER, RequiredConverters.STRINGS);
    }
}
