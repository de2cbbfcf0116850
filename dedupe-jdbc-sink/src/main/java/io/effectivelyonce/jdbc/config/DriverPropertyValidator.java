package io.effectivelyonce.jdbc.config;

import io.effectivelyonce.postgres.DriverSettingsValidator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Finds the driver properties of a configuration, and problems with them and with the URL. */
final class DriverPropertyValidator {
    private static final DriverSettingsValidator SETTINGS = new DriverSettingsValidator(ConnectionOptions.NAMES);

    private DriverPropertyValidator() {}

    /** The problems of {@code connection.*}, by key. No message contains a value. */
    static Map<String, String> problems(Map<String, String> config) {
        Map<String, String> problems = new LinkedHashMap<>();
        Optional.ofNullable(config.get(ConnectionOptions.URL))
                .flatMap(SETTINGS::urlProblem)
                .ifPresent(problem -> problems.put(ConnectionOptions.URL, problem));
        driverProperties(config)
                .forEach((property, value) -> SETTINGS.propertyProblem(property, value)
                        .ifPresent(problem -> problems.put(ConnectionOptions.PREFIX + property, problem)));
        return problems;
    }

    /** The properties that are passed to the driver in addition to URL, user and password. */
    static Map<String, String> driverProperties(Map<String, String> config) {
        Map<String, String> properties = new LinkedHashMap<>();
        config.forEach((key, value) -> {
            if (key.startsWith(ConnectionOptions.PREFIX)
                    && !JdbcSinkOptions.INSTANCE.keys().contains(key)
                    && !OtherSinkKeys.TABLE.knows(key)
                    && value != null) {
                properties.put(key.substring(ConnectionOptions.PREFIX.length()), value);
            }
        });
        return properties;
    }
}
