package io.effectivelyonce.http.config;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.delivery.config.DeliveryOptions;
import io.effectivelyonce.httpcommon.StatusCodes;
import java.util.List;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;

/** Options for the delivery table, and for handling requests in doubt. */
public final class TableOptions {
    public static final String RECONCILE_URL = "reconcile.url";
    static final String RECONCILE_STATUSES = "reconcile.delivered.status.codes";
    public static final String RECONCILE_SETTLE = "reconcile.settle.ms";
    public static final String RECONCILE_TEXT = "reconcile.delivered.text";

    private static final long DAY = 86_400_000;

    private TableOptions() {}

    static void define(OptionGroup group) {
        group.text(
                DeliveryOptions.TABLE,
                Importance.HIGH,
                "The delivery table in PostgreSQL, MySQL or MariaDB, as table or schema.table. A request"
                        + " that is recorded there as sent is never repeated. If empty, no table is used.");
        DeliveryOptions.defineDatabase(group);
        group.list(
                        DeliveryOptions.RESPONSE_FIELDS,
                        Importance.MEDIUM,
                        "The parts of a successful response to store in the delivery table's response column:"
                                + " JSON fields such as id or messages.0.id, and headers such as header.X-Message-Id. Each"
                                + " is limited to 1024 characters.")
                .flag(
                        DeliveryOptions.RESEND_REJECTED,
                        Importance.MEDIUM,
                        "Whether a replay resends requests that the delivery table records as rejected. This can"
                                + " charge a card that was declined weeks ago.")
                .choice(
                        DeliveryOptions.ON_UNKNOWN,
                        List.of("", "resend", "skip", "fail", "reconcile"),
                        Importance.HIGH,
                        "How to handle a request that is in doubt after a crash or timeout and has no valid"
                                + " idempotency key. If requests have a key and a delivery table, the default is"
                                + " fail. Without a delivery table, only resend is possible. If this option is set,"
                                + " a signed webhook's ID doesn't count as a key, even with key.window.ms. resend:"
                                + " the request may be applied twice. skip: the request is not resent and may be"
                                + " lost. fail: the task fails. reconcile: the sink looks the request up at"
                                + " reconcile.url.")
                .password(
                        RECONCILE_URL,
                        Importance.MEDIUM,
                        "The URL that reports whether a request was processed, such as"
                                + " https://api.example.com/mails/${header.id}. The sink sends a GET request with its"
                                + " usual headers and credentials. If the URL returns 200 even when it finds nothing, also"
                                + " set reconcile.delivered.text.")
                .add(
                        RECONCILE_SETTLE,
                        ConfigDef.Type.LONG,
                        60_000L,
                        ConfigDef.Range.between(0, DAY),
                        Importance.MEDIUM,
                        "How long a failed attempt may still take to be processed and appear at reconcile.url,"
                                + " in milliseconds. Only after this period does the sink conclude that a request wasn't"
                                + " processed.")
                .add(
                        RECONCILE_STATUSES,
                        ConfigDef.Type.STRING,
                        "200-299",
                        StatusCodes.VALIDATOR,
                        Importance.LOW,
                        "The statuses from reconcile.url that confirm that a request was processed. Statuses 404"
                                + " and 410 mean that it was not. After any other status, the lookup is retried.")
                .text(
                        RECONCILE_TEXT,
                        Importance.LOW,
                        "A string that reconcile.url returns only if the request was processed, such as"
                                + " \"reference\":\"${header.id}\". A response without it means that the request"
                                + " was not processed. The lookup is retried if the response looks like an outage"
                                + " under response.rules. That means an HTML page that matches no success rule, or"
                                + " a body with the string of a rule other than success or reject.");
    }
}
