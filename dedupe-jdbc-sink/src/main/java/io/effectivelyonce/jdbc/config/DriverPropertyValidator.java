package io.effectivelyonce.jdbc.config;

import io.effectivelyonce.database.DatabaseOptions;
import java.util.Map;

/** Finds the driver properties of a configuration, and problems with them and with the URL. */
final class DriverPropertyValidator {

    private DriverPropertyValidator() {}

    /** The problems of {@code connection.*}, by key. No message contains a value. */
    static Map<String, String> problems(Map<String, String> config) {
        return DatabaseOptions.problems(config, driverProperties(config));
    }

    /** The properties that are passed to the driver in addition to URL, user and password. */
    static Map<String, String> driverProperties(Map<String, String> config) {
        return DatabaseOptions.driverProperties(
                config, key -> JdbcSinkOptions.INSTANCE.keys().contains(key) || OtherSinkKeys.TABLE.knows(key));
    }
}
