package io.effectivelyonce.database;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.core.connector.ServerCheck;
import java.net.URL;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.types.Password;

/** The options {@code connection.*} of a connector whose main server is a database. */
public final class DatabaseOptions {
    public static final String URL = "connection.url";
    public static final String USER = "connection.user";
    public static final String PASSWORD = "connection.password";

    /** Other options with this prefix are properties of the driver. */
    public static final String PREFIX = "connection.";

    public static final ConnectionOptionNames NAMES = new ConnectionOptionNames(URL, USER, PASSWORD, PREFIX);

    private DatabaseOptions() {}

    /**
     * Defines the connection options.
     *
     * @param privileges the privileges that the role needs, for the option's description
     * @param checked the objects that validation checks in the database, for the option's description
     */
    public static void define(OptionGroup group, String privileges, String checked) {
        group.add(
                URL,
                ConfigDef.Type.STRING,
                ConfigDef.NO_DEFAULT_VALUE,
                DriverSettingsValidator.URL_SPELLINGS,
                Importance.HIGH,
                "The JDBC URL, without credentials: jdbc:postgresql://host:5432/database, postgres://host/database or"
                        + " jdbc:mysql://host:3306/database.");
        group.add(
                USER,
                ConfigDef.Type.STRING,
                null,
                null,
                Importance.HIGH,
                "The database user. It requires " + privileges + ".");
        group.add(PASSWORD, ConfigDef.Type.PASSWORD, null, null, Importance.HIGH, "The database password.");
        group.enabledFlag(
                ServerCheck.ENABLED,
                Importance.LOW,
                "Whether validation connects to the database to check " + checked + ". The timeout is 30 seconds.");
    }

    /**
     * Returns the properties for the driver. They are the keys that begin with {@code connection.} and aren't options
     * of the connector.
     */
    public static Map<String, String> driverProperties(Map<String, String> config, Predicate<String> isOption) {
        Map<String, String> properties = new LinkedHashMap<>();
        config.forEach((key, value) -> {
            if (key.startsWith(PREFIX) && !isOption.test(key) && value != null) {
                properties.put(key.substring(PREFIX.length()), value);
            }
        });
        return properties;
    }

    /**
     * Returns the problems of the URL and of the driver's properties, by the names of their options. No message
     * contains a value.
     */
    public static Map<String, String> problems(Map<String, String> config, Map<String, String> driver) {
        DriverSettingsValidator settings = new DriverSettingsValidator(NAMES, driver.keySet());
        Map<String, String> problems = new LinkedHashMap<>();
        Optional.ofNullable(config.get(URL))
                .flatMap(settings::urlProblem)
                .ifPresent(problem -> problems.put(URL, problem));
        String url = Objects.requireNonNullElse(config.get(URL), "");
        driver.forEach((property, value) -> settings.propertyProblem(url, property, value)
                .ifPresent(problem -> problems.put(PREFIX + property, problem)));
        return problems;
    }

    public static ConnectionConfig connection(OptionValues values, Map<String, String> driver, String applicationName) {
        return new ConnectionConfig(
                values.text(URL),
                Optional.ofNullable(values.configured().get(USER)),
                Optional.ofNullable(values.configured().get(PASSWORD))
                        .map(String::trim)
                        .map(Password::new),
                driver,
                applicationName);
    }
}
