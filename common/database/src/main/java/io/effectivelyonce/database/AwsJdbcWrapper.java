package io.effectivelyonce.database;

import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Supports the AWS Advanced JDBC Wrapper, which handles URLs that begin with {@code jdbc:aws-wrapper:}. The wrapper
 * logs in and then delegates to the database's usual driver. The user supplies its jar.
 */
public final class AwsJdbcWrapper {
    private static final String PREFIX = "jdbc:aws-wrapper:";
    private static final String DRIVER = "software.amazon.jdbc.Driver";
    private static final String PLUGINS = "wrapperPlugins";

    /**
     * Only these authentication plugins are used. Other plugins may move a session to another server, where it would
     * lack its settings and locks.
     */
    private static final Set<String> LOGINS = Set.of("iam", "awsSecretsManager", "federatedAuth", "okta");

    public static final String MISSING = "the driver " + DRIVER
            + " is missing; put the jar aws-advanced-jdbc-wrapper into the lib directory of the plugin and of the CLI";

    private AwsJdbcWrapper() {}

    public static boolean isNamedBy(String url) {
        return url.startsWith(PREFIX);
    }

    public static boolean isMissingFor(String url) {
        return isNamedBy(url) && !DriverPlugins.isPresent(DRIVER);
    }

    /** Returns the URL without the wrapper's prefix, as the database's usual driver expects it. */
    public static String unwrapped(String url) {
        return isNamedBy(url) ? "jdbc:" + url.substring(PREFIX.length()) : url;
    }

    /** Returns a copy of the properties that enables only the wrapper's authentication plugins. */
    static Properties withLoginsOnly(Properties properties) {
        Properties all = new Properties();
        all.putAll(properties);
        all.setProperty(
                PLUGINS,
                Stream.of(Objects.requireNonNullElse(properties.getProperty(PLUGINS), "")
                                .split(","))
                        .map(String::strip)
                        .filter(LOGINS::contains)
                        .collect(Collectors.joining(",")));
        // These are removed because a profile could enable other plugins, and a pool would keep closed connections
        // open.
        all.remove("wrapperProfileName");
        all.remove("connectionPoolType");
        return all;
    }

    /** Connects through the wrapper. The URL must have neither the wrapper's prefix nor any properties. */
    public static Connection connect(String url, Properties properties) throws SQLException {
        try {
            return Class.forName(DRIVER)
                    .asSubclass(Driver.class)
                    .getConstructor()
                    .newInstance()
                    .connect(PREFIX + url.substring("jdbc:".length()), withLoginsOnly(properties));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(MISSING, e);
        }
    }
}
