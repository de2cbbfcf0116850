package io.effectivelyonce.database;

import java.util.Objects;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns the exceptions of {@link DriverPlugins} into text for messages. */
public final class PluginFailures {
    private static final int MAX_CAUSES = 5;

    private PluginFailures() {}

    /**
     * Describes an authentication failure with its causes, among which the drivers keep a plugin's reason. A plugin may
     * quote its properties, so the secret ones are hidden.
     */
    public static String describe(Throwable failure, Properties properties) {
        String text = Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .map(Throwable::toString)
                .collect(Collectors.joining(", caused by "));
        for (String name : properties.stringPropertyNames()) {
            String value = properties.getProperty(name);
            if (DriverPlugins.SECRET.matcher(name).matches() && !value.isEmpty()) {
                text = text.replace(value, "[hidden]");
            }
        }
        return "the driver or one of its plugins threw " + text.replaceAll("\\s+", " ");
    }
}
