package io.effectivelyonce.http.config;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.database.ConnectionOptionNames;
import io.effectivelyonce.database.DriverSettingsValidator;
import io.effectivelyonce.httpcommon.StatusCodes;
import java.net.URL;
import java.util.List;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigException;

/** Options for the table that records requests, and what happens if the outcome of a request is unknown. */
public final class DeliveryOptions {
    public static final String TABLE = "delivery.table";
    public static final String CREATE = "delivery.table.create";
    public static final String CONSUMER = "delivery.consumer";
    public static final String URL = "delivery.connection.url";
    public static final String USER = "delivery.connection.user";
    public static final String PASSWORD = "delivery.connection.password";
    public static final String RETENTION = "delivery.retention.ms";
    public static final String ON_UNKNOWN = "behavior.on.unknown";
    public static final String RECONCILE_URL = "reconcile.url";
    static final String RECONCILE_STATUSES = "reconcile.delivered.status.codes";
    public static final String RESPONSE_FIELDS = "delivery.response.fields";
    public static final String RESEND_REJECTED = "delivery.resend.rejected";
    public static final String RECONCILE_SETTLE = "reconcile.settle.ms";
    public static final String RECONCILE_TEXT = "reconcile.delivered.text";

    /** The names of the connection options in messages. */
    public static final ConnectionOptionNames NAMES = new ConnectionOptionNames(URL, USER, PASSWORD, URL + " with ?");

    private static final long DAY = 86_400_000;

    private DeliveryOptions() {}

    private static void requireDay(String key, Object value) {
        if (value instanceof Long millis && millis != -1 && millis < DAY) {
            throw new ConfigException(key, value, "must be -1, or at least " + DAY + " (a day)");
        }
    }

    static void define(OptionGroup group) {
        group.text(
                        TABLE,
                        Importance.HIGH,
                        "The name of the delivery table in PostgreSQL, MySQL or MariaDB, with or without a schema;"
                                + " empty for no table. The sink records each request there before it sends the request, and"
                                + " records the result afterwards. A request that is recorded as sent is never sent again,"
                                + " and after a crash the table shows which requests have an unknown outcome. The table is"
                                + " recommended even with idempotency keys, because receivers forget those keys.")
                .enabledFlag(
                        CREATE,
                        Importance.LOW,
                        "Whether to create the delivery table if it is missing, and to add its column response if that is needed.")
                .text(
                        CONSUMER,
                        Importance.MEDIUM,
                        "The consumer name, under which events are recorded in the delivery table. The default"
                                + " is the connector's name or, with redrive.dead.letters, the name of the connector"
                                + " that first rejected the record. Set this option if the connector may be renamed:"
                                + " under another consumer name, records that are read again are sent again.")
                .add(
                        URL,
                        ConfigDef.Type.STRING,
                        "",
                        DriverSettingsValidator.URL_SPELLINGS,
                        Importance.HIGH,
                        "The JDBC URL of the delivery table's database, as in jdbc:postgresql://host:5432/database or"
                                + " jdbc:mysql://host:3306/database. Credentials in it are refused, because the REST API shows it.")
                .text(USER, Importance.HIGH, "The role for the connection to the delivery table's database.")
                .password(PASSWORD, Importance.HIGH, "The password of the role. Use a config provider for it.")
                .add(
                        RETENTION,
                        ConfigDef.Type.LONG,
                        -1L,
                        (ConfigDef.Validator) DeliveryOptions::requireDay,
                        Importance.MEDIUM,
                        "How long the results of requests are kept in the delivery table, in milliseconds: at least a"
                                + " day (86400000), or -1 to keep them forever. It should be longer than the topics keep their"
                                + " records, because behavior.on.too.old applies to records that are older than this.")
                .list(
                        RESPONSE_FIELDS,
                        Importance.MEDIUM,
                        "The parts of a successful response that are stored in the column response of the"
                                + " delivery table: fields of the JSON body, such as id or messages.0.id, and headers,"
                                + " such as header.X-Message-Id. Each part is stored as text of up to 1024 characters.")
                .enabledFlag(
                        RESEND_REJECTED,
                        Importance.MEDIUM,
                        "Whether a replay sends requests again that the delivery table records as rejected. With"
                                + " false their records become dead letters again, and only a re-drive sends them. Set"
                                + " false for payments: a card that was declined weeks ago may be accepted today.")
                .choice(
                        ON_UNKNOWN,
                        List.of("", "resend", "skip", "fail", "reconcile"),
                        Importance.HIGH,
                        "What to do with a request without a valid idempotency key if it is unknown, after a crash or a timeout, whether it"
                                + " was processed. resend: send it again; it may take effect twice (at-least-once). skip: don't send it again; it may"
                                + " never take effect (at-most-once). fail: stop the task at the record. reconcile: ask the receiver at reconcile.url. All"
                                + " but resend require the delivery table. Default: fail with a delivery table, resend without."
                                + " If this is set, the id of a signed webhook doesn't count as a key, because receivers needn't honour it.")
                .password(
                        RECONCILE_URL,
                        Importance.MEDIUM,
                        "Where the receiver shows whether it has processed a request, as in https://api.example.com/mails?reference=${header.id}."
                                + " The sink sends a GET request, with the headers and credentials of the other requests. Selectors work as in"
                                + " http.api.url.")
                .add(
                        RECONCILE_SETTLE,
                        ConfigDef.Type.LONG,
                        60_000L,
                        ConfigDef.Range.between(0, DAY),
                        Importance.MEDIUM,
                        "How long after a failed attempt the receiver may still process it, or not yet show it at reconcile.url, in milliseconds."
                                + " Only after this time does the sink believe that a request wasn't processed.")
                .add(
                        RECONCILE_STATUSES,
                        ConfigDef.Type.STRING,
                        "200-299",
                        StatusCodes.VALIDATOR,
                        Importance.LOW,
                        "The statuses with which reconcile.url says that a request was processed. If"
                                + " reconcile.delivered.text is set and the body lacks that text, such a status means"
                                + " that the request was not processed. The statuses 404 and 410 always mean that it"
                                + " was not processed. After any other status the sink queries reconcile.url again.")
                .text(
                        RECONCILE_TEXT,
                        Importance.LOW,
                        "Text that the response from reconcile.url contains only if the request was"
                                + " processed, as in \"reference\":\"${header.id}\". Empty: only the status counts.");
    }
}
