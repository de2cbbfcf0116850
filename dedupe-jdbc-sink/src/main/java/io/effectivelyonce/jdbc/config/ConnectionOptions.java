package io.effectivelyonce.jdbc.config;

import static org.apache.kafka.common.config.ConfigDef.NO_DEFAULT_VALUE;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.core.connector.ServerCheck;
import io.effectivelyonce.postgres.ConnectionOptionNames;
import io.effectivelyonce.postgres.DriverSettingsValidator;
import java.net.URL;
import java.time.ZoneId;
import java.util.Locale;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigException;

/** How to reach the database. */
public final class ConnectionOptions {
    public static final String URL = "connection.url";
    public static final String USER = "connection.user";
    public static final String PASSWORD = "connection.password";
    static final String TIME_ZONE = "db.timezone";

    /** Other options with this prefix are properties of the driver. */
    public static final String PREFIX = "connection.";

    /** The option names for messages of shared classes. */
    public static final ConnectionOptionNames NAMES = new ConnectionOptionNames(URL, USER, PASSWORD, PREFIX);

    private ConnectionOptions() {}

    /** The options that are in every configuration. */
    static void define(OptionGroup group) {
        group.add(
                URL,
                ConfigDef.Type.STRING,
                NO_DEFAULT_VALUE,
                DriverSettingsValidator.URL_SPELLINGS,
                Importance.HIGH,
                "JDBC URL of the PostgreSQL database, as in jdbc:postgresql://host:5432/database or postgres://host/database."
                        + " It must not contain credentials, because the REST API shows it.");
        group.add(
                USER,
                ConfigDef.Type.STRING,
                null,
                null,
                Importance.HIGH,
                "Role to connect as. It needs INSERT and SELECT on the claims table, and the privileges for the statements.");
        group.add(
                PASSWORD,
                ConfigDef.Type.PASSWORD,
                null,
                null,
                Importance.HIGH,
                "Password of the role. Preferably a reference to a config provider.");
        group.add(
                ServerCheck.ENABLED,
                ConfigDef.Type.BOOLEAN,
                true,
                null,
                Importance.LOW,
                "Whether validation connects to the database and checks each statement there, within 10 seconds. Set it to"
                        + " false to apply a configuration before the database exists. Other connection.NAME options are"
                        + " passed to the driver as its property NAME.");
        group.add(
                TIME_ZONE,
                ConfigDef.Type.STRING,
                "UTC",
                (ConfigDef.Validator) ConnectionOptions::demandZone,
                Importance.LOW,
                "Time zone of the database session. It applies to strings without an offset that are written to a"
                        + " timestamptz, and to functions such as current_date. It doesn't affect times of Connect's own"
                        + " types.");
    }

    /** An offset such as GMT+2 has the opposite meaning in PostgreSQL. Names of regions have the same meaning. */
    private static void demandZone(String key, Object value) {
        if (!(value instanceof String zone)
                || !zone.matches("[A-Za-z0-9_/+-]+")
                || !ZoneId.getAvailableZoneIds().contains(zone)
                || zone.matches("GMT.+|SystemV/.*")) {
            throw new ConfigException(key, value, "must name a region, such as UTC or Europe/Berlin");
        }
    }

    /** An option for a property of the driver that a configuration sets. */
    static void defineDriverProperty(ConfigDef options, String key) {
        new OptionGroup(options, "Driver")
                .add(
                        key,
                        key.toLowerCase(Locale.ROOT).contains("password")
                                ? ConfigDef.Type.PASSWORD
                                : ConfigDef.Type.STRING,
                        NO_DEFAULT_VALUE,
                        null,
                        Importance.LOW,
                        "Passed to the driver as its property " + key.substring(PREFIX.length()) + ".");
    }
}
