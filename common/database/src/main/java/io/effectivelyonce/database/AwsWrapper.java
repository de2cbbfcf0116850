package io.effectivelyonce.database;

import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Amazon's driver for URLs with {@code jdbc:aws-wrapper:}, which logs in and then uses the usual driver. The user supplies its jar. */
public final class AwsWrapper {
    private static final String PREFIX = "jdbc:aws-wrapper:";
    private static final String DRIVER = "software.amazon.jdbc.Driver";
    private static final String PLUGINS = "wrapperPlugins";

    /** The others may move a session to another server, where it would lack its settings and its locks. */
    private static final Set<String> LOGINS = Set.of("iam", "awsSecretsManager", "federatedAuth", "okta");

    public static final String MISSING = "the driver " + DRIVER
            + " is missing; put the jar aws-advanced-jdbc-wrapper into the folder lib of the plugin and of the command";

    private AwsWrapper() {}

    public static boolean isNamedBy(String url) {
        return url.startsWith(PREFIX);
    }

    public static boolean isMissingFor(String url) {
        return isNamedBy(url) && !DriverPlugins.isPresent(DRIVER);
    }

    /** The URL for the usual driver. */
    public static String unwrapped(String url) {
        return isNamedBy(url) ? "jdbc:" + url.substring(PREFIX.length()) : url;
    }

    /** The properties without the wrapper's plugins that do more than log in. */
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
        // these choose plugins too, or keep closed connections
        all.remove("wrapperProfileName");
        all.remove("connectionPoolType");
        return all;
    }

    /** Connects with a URL for the usual driver, which has no properties. */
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
