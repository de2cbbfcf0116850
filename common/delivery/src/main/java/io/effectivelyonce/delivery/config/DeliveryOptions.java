package io.effectivelyonce.delivery.config;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.core.config.OptionRules;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.database.ConnectionOptionNames;
import io.effectivelyonce.database.DriverSettingsValidator;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.sink.config.SelectorValidator;
import io.effectivelyonce.sink.event.EventIdOptions;
import io.effectivelyonce.sink.selector.SelectorRoot;
import java.net.URL;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigException;

/**
 * The names of the options that both sinks have. Each sink has separate descriptions for them, except those for the
 * database of the delivery table.
 */
public final class DeliveryOptions {
    public static final String TABLE = "delivery.table";
    public static final String CREATE = "delivery.table.create";
    public static final String CONSUMER = "delivery.consumer";
    public static final String URL = "delivery.connection.url";
    public static final String USER = "delivery.connection.user";
    public static final String PASSWORD = "delivery.connection.password";
    public static final String RETENTION = "delivery.retention.ms";
    public static final String ON_UNKNOWN = "behavior.on.unknown";

    public static final String RESPONSE_FIELDS = "delivery.response.fields";
    public static final String RESEND_REJECTED = "delivery.resend.rejected";
    public static final String KEY_WINDOW = "key.window.ms";
    public static final String MAX_AGE = "max.record.age.ms";
    public static final String RULES = "response.rules";
    public static final String RECORD_TIMEOUT = "record.retry.timeout.ms";
    public static final String MAX_ATTEMPTS = "record.max.attempts";
    public static final String ERROR_LENGTH = "response.error.max.length";
    public static final String IN_FLIGHT = "max.in.flight.requests";
    public static final String RATE = "max.requests.per.second";
    public static final String BUFFERED = "max.buffered.records";

    /** The names of the connection options in messages. */
    public static final ConnectionOptionNames NAMES = new ConnectionOptionNames(URL, USER, PASSWORD, URL + " with ?");

    private static final long DAY = 86_400_000;

    private DeliveryOptions() {}

    private static void requireDay(String key, Object value) {
        if (value instanceof Long millis && millis != -1 && millis < DAY) {
            throw new ConfigException(key, value, "must be -1, or at least " + DAY + " (a day)");
        }
    }

    /** Adds the options that follow {@link #TABLE}. */
    public static void defineDatabase(OptionGroup group) {
        group.enabledFlag(
                        CREATE,
                        Importance.LOW,
                        "Whether to create the delivery table if it is missing, and add its response column if"
                                + " needed. Unless you set this option to true explicitly, the task fails if the table is"
                                + " missing or empty while Kafka has earlier records that the sink would have sent.")
                .text(
                        CONSUMER,
                        Importance.HIGH,
                        "The consumer name under which the delivery table stores events. Each event is sent once"
                                + " per name, so change it only as the manual directs: a new name can send events"
                                + " again.")
                .add(
                        URL,
                        ConfigDef.Type.STRING,
                        "",
                        DriverSettingsValidator.URL_SPELLINGS,
                        Importance.HIGH,
                        "The JDBC URL of the delivery table's database, such as"
                                + " jdbc:postgresql://host:5432/database or jdbc:mysql://host:3306/database. It must not"
                                + " contain credentials.")
                .text(USER, Importance.HIGH, "The database user for the delivery table.")
                .password(PASSWORD, Importance.HIGH, "The password of that database user.")
                .add(
                        RETENTION,
                        ConfigDef.Type.LONG,
                        -1L,
                        (ConfigDef.Validator) DeliveryOptions::requireDay,
                        Importance.MEDIUM,
                        "The retention period of the delivery table, in milliseconds: at least one day"
                                + " (86400000), or -1 to keep results forever. Set it longer than the topics' retention"
                                + " period, because behavior.on.too.old applies to older records.");
    }

    /** Checks the name of the delivery table and the address of its database. */
    public static void check(OptionValues values, OptionRules rules) {
        rules.ifSet(TABLE).requires(URL);
        rules.ifSet(URL).requires(TABLE, "specify a table, such as deliveries");
        values.optional(URL)
                .flatMap(new DriverSettingsValidator(NAMES)::urlProblem)
                .ifPresent(problem -> rules.report(URL, problem));
        if (values.isSet(TABLE)) {
            rules.parse(TABLE, TableName::parse);
            EventIdOptions.requireConsumer(values, rules, CONSUMER);
        }
    }

    /** Adds the options for the event ID. */
    public static void defineEventId(OptionGroup group) {
        EventIdOptions.define(
                group,
                SelectorValidator.startingAt(
                        SelectorRoot.KEY,
                        SelectorRoot.VALUE,
                        SelectorRoot.HEADER,
                        SelectorRoot.TOPIC,
                        SelectorRoot.PARTITION,
                        SelectorRoot.OFFSET));
    }

    /** Adds {@link #MAX_ATTEMPTS}. */
    public static void defineMaxAttempts(OptionGroup group) {
        group.add(
                MAX_ATTEMPTS,
                ConfigDef.Type.INT,
                -1,
                (ConfigDef.Validator) DeliveryOptions::requireAttempt,
                Importance.MEDIUM,
                "The maximum number of attempts before a record is rejected; -1 sets no limit. Attempts"
                        + " during an outage count, so a long outage rejects every record that arrives meanwhile."
                        + " Throttled attempts don't count, and a task restart resets the count.");
    }

    private static void requireAttempt(String key, Object value) {
        if (value instanceof Integer attempts && attempts != -1 && attempts < 1) {
            throw new ConfigException(key, value, "must be -1, or at least 1");
        }
    }
}
