package io.effectivelyonce.database;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Recognizes the plugins that a user adds to a JDBC driver to reach a cloud database or to authenticate with it. Such
 * plugins read properties that the driver itself doesn't know, so validation can't detect a typo in those properties.
 */
public final class DriverPlugins {
    private static final List<String> CLASS_PROPERTIES =
            List.of("socketFactory", "authenticationPluginClassName", "authenticationPlugins");

    private static final List<String> OTHER_PROPERTIES = List.of("credentialType");
    private static final Pattern TLS = Pattern.compile("(?i).*(ssl|tls).*");

    /** Matches the names of properties whose values must not be shown. */
    public static final Pattern SECRET = Pattern.compile("(?i).*(password\\d?|secret|secretKey|token)");

    /** The advice that ends the message about a property which the driver doesn't know. */
    public static final String FIX = "correct or remove it. If it belongs to a driver plugin, specify that plugin too";

    private DriverPlugins() {}

    /**
     * Returns whether a property that the driver doesn't know may be meant for a plugin. A misspelt TLS option never
     * counts as a plugin's property, because ignoring it would weaken the connection.
     *
     * @param all the names of all driver properties, from the URL and from the connector's options
     */
    public static boolean mayRead(String property, String url, Set<String> all) {
        return areNamedBy(url, all) && !TLS.matcher(property).matches();
    }

    /** Returns whether the URL's prefix or one of these driver properties selects a plugin. */
    public static boolean areNamedBy(String url, Set<String> properties) {
        return AwsJdbcWrapper.isNamedBy(url)
                || Stream.concat(CLASS_PROPERTIES.stream(), OTHER_PROPERTIES.stream())
                        .anyMatch(plugin -> properties.stream().anyMatch(plugin::equalsIgnoreCase));
    }

    /** Returns a message if the class of a configured plugin is missing. The drivers would report that as an outage. */
    public static Optional<String> missing(Map<?, ?> properties) {
        return CLASS_PROPERTIES.stream()
                .filter(property -> properties.get(property) instanceof String classes
                        && !Stream.of(classes.split(",")).allMatch(name -> isPresent(name.strip())))
                .findFirst()
                .map(property ->
                        "the class that " + property + " names is missing; put its jar and dependencies into the lib"
                                + " directory of the plugin and of the CLI");
    }

    public static boolean isPresent(String className) {
        return DriverPlugins.class.getResource("/" + className.replace('.', '/') + ".class") != null;
    }
}
