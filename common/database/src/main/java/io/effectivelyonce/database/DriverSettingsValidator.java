package io.effectivelyonce.database;

import io.effectivelyonce.core.config.NormalizingValidator;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds problems in a JDBC URL or a property of the driver: credentials where the REST API shows them, and settings
 * that would break the atomicity of transactions. Messages never contain a value.
 */
public final class DriverSettingsValidator {

    /** Rewrites the URLs that psql and managed databases use, such as {@code postgres://host/db}, as JDBC URLs. */
    public static final NormalizingValidator URL_SPELLINGS =
            url -> url.replaceFirst("(?i)^(jdbc:)?postgres(ql)?:(?=//)", "jdbc:postgresql:")
                    .replaceFirst("(?i)^(jdbc:)?mysql:", "jdbc:mysql:")
                    .replaceFirst("(?i)^(jdbc:)?mariadb:", "jdbc:mariadb:");

    private final ConnectionOptionNames options;
    private final Set<String> besideUrl;

    public DriverSettingsValidator(ConnectionOptionNames options) {
        this(options, Set.of());
    }

    /** @param besideUrl the names of the driver properties that are set as connector options and not in the URL */
    DriverSettingsValidator(ConnectionOptionNames options, Set<String> besideUrl) {
        this.options = options;
        this.besideUrl = besideUrl;
    }

    /** Returns the problems with the JDBC URL as one message, if there are any. */
    public Optional<String> urlProblem(String url) {
        if (Databases.named(url).isEmpty()) {
            return Optional.of(options.url() + " must start with "
                    + Databases.ALL.stream()
                            .flatMap(database -> database.urlPrefixes().stream())
                            .collect(Collectors.joining(" or "))
                    + "; this connector works with no other database");
        }
        // An @ before the properties ends the credentials, as in //user:password@host.
        if (url.indexOf('@') >= 0 && url.indexOf('@') < queryStart(url)) {
            return Optional.of(credentials());
        }
        Database database = Database.of(url);
        Map<String, String> properties;
        try {
            properties = database.propertiesIn(url);
        } catch (IllegalArgumentException e) {
            return Optional.of(options.url() + " " + e.getMessage());
        }
        String problems = properties.keySet().stream()
                .sorted()
                .flatMap(name -> name.equalsIgnoreCase("user")
                                || DriverPlugins.SECRET.matcher(name).matches()
                        ? Stream.of(credentialsIn(name))
                        : database.whyInvalid(url, name, properties.get(name), allNames(url)).stream()
                                .map(why -> options.url() + " sets " + name + ", which is not allowed: " + why))
                .distinct()
                .collect(Collectors.joining(". "));
        return Optional.of(problems).filter(text -> !text.isEmpty());
    }

    /** Returns the problem with a property for the driver that the URL selects, if there is one. */
    public Optional<String> propertyProblem(String url, String property, String value) {
        return Database.of(url)
                .whyInvalid(url, property, value, allNames(url))
                .map(why -> options.driverPrefix() + property + " is not allowed: " + why);
    }

    /**
     * Returns the name of the database to which this user connects with this URL, or empty if the URL can't be parsed.
     */
    public static Optional<String> database(String url, String user) {
        return Databases.named(url).flatMap(database -> database.databaseName(url, user));
    }

    private Set<String> allNames(String url) {
        Set<String> names = new HashSet<>(besideUrl);
        try {
            names.addAll(Database.of(url).propertiesIn(url).keySet());
        } catch (IllegalArgumentException e) {
            // The check of the URL reports that it can't be parsed.
        }
        return names;
    }

    /** Returns the position of the URL's question mark, or the URL's length if it has none. */
    private static int queryStart(String url) {
        int end = url.indexOf('?');
        return end < 0 ? url.length() : end;
    }

    /** Only the connection's own user and password belong in the options with those names. */
    private String credentialsIn(String property) {
        if (property.equalsIgnoreCase("user") || property.equalsIgnoreCase("password")) {
            return credentials();
        }
        String fix = options.hasDriverOptions()
                ? "use " + options.driverPrefix() + property
                : "this connection has no option for that secret, so use a key or a store that needs no password";
        return options.url() + " contains credentials in " + property + ", which the REST API would show; " + fix;
    }

    private String credentials() {
        return options.url() + " contains credentials, which the REST API would show; use " + options.user() + " and "
                + options.password();
    }
}
