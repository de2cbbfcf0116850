package io.effectivelyonce.jdbc.config;

import static org.apache.kafka.common.config.ConfigDef.NO_DEFAULT_VALUE;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.database.DatabaseOptions;
import io.effectivelyonce.database.DriverPlugins;
import java.time.ZoneId;
import java.util.Locale;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigException;

/** The options for the connection to the database. */
public final class ConnectionOptions {
    public static final String TIME_ZONE = "db.timezone";

    private ConnectionOptions() {}

    /** Adds the options whose names do not depend on the configuration. */
    static void define(OptionGroup group) {
        DatabaseOptions.define(
                group, "the privileges for the sink's own tables and for what the sink writes", "each statement");
        group.add(
                TIME_ZONE,
                ConfigDef.Type.STRING,
                "UTC",
                (ConfigDef.Validator) ConnectionOptions::validateZone,
                Importance.LOW,
                "The time zone of the database session, and of values without a UTC offset that are written to"
                        + " timestamptz or MySQL's timestamp. Such a value fails the task unless you set the option"
                        + " explicitly, even to UTC. It also applies to Debezium's zoneless timestamps, which"
                        + " default to UTC and are always UTC in a key. MySQL and MariaDB require UTC.");
    }

    /**
     * Accepts only the name of a region. An offset such as GMT+2 has opposite signs in Java and in PostgreSQL, whereas
     * a region means the same in both.
     */
    private static void validateZone(String key, Object value) {
        if (!(value instanceof String zone)
                || !zone.matches("[A-Za-z0-9_/+-]+")
                || !ZoneId.getAvailableZoneIds().contains(zone)
                || zone.matches("GMT.+|SystemV/.*")) {
            throw new ConfigException(key, value, "must be a region, such as UTC or Europe/Berlin");
        }
    }

    /** Adds an option for a property of the JDBC driver that the configuration sets. */
    static void defineDriverProperty(ConfigDef options, String key) {
        new OptionGroup(options, "Driver")
                .add(
                        key,
                        key.toLowerCase(Locale.ROOT).contains("password")
                                        || DriverPlugins.SECRET.matcher(key).matches()
                                ? ConfigDef.Type.PASSWORD
                                : ConfigDef.Type.STRING,
                        NO_DEFAULT_VALUE,
                        null,
                        Importance.LOW,
                        "Passed to the driver as its property " + key.substring(DatabaseOptions.PREFIX.length()) + ".");
    }
}
