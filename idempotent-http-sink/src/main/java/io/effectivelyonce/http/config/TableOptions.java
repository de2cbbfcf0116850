package io.effectivelyonce.http.config;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.delivery.config.DeliveryOptions;
import io.effectivelyonce.httpcommon.StatusCodes;
import java.util.List;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;

/** Options for the table that records requests, and what happens if the outcome of a request is unknown. */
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
                "The name of the delivery table in PostgreSQL, MySQL or MariaDB, with or without a schema; empty for no"
                        + " table. A request that it records as sent is never repeated.");
        DeliveryOptions.defineDatabase(group);
        group.list(
                        DeliveryOptions.RESPONSE_FIELDS,
                        Importance.MEDIUM,
                        "The parts of a successful response that are stored in the column response of the delivery"
                                + " table: fields of the JSON body, such as id or messages.0.id, and headers, such as"
                                + " header.X-Message-Id. Each has up to 1024 characters.")
                .flag(
                        DeliveryOptions.RESEND_REJECTED,
                        Importance.MEDIUM,
                        "Whether a replay sends requests again that the delivery table records as rejected. That can"
                                + " charge a card that was declined weeks ago.")
                .choice(
                        DeliveryOptions.ON_UNKNOWN,
                        List.of("", "resend", "skip", "fail", "reconcile"),
                        Importance.HIGH,
                        "What to do with a request without a valid idempotency key if it is unknown, after a crash or a"
                                + " timeout, whether it was processed. resend: send it again, so it may take effect"
                                + " twice. skip: don't send it again, so it may be missing. fail: stop the task."
                                + " reconcile: ask the receiver at reconcile.url. With a delivery table, this option"
                                + " is required unless requests have an idempotency key, in which case the default is"
                                + " fail. Without a delivery table, only resend is possible. If this option is set, the id of a"
                                + " signed webhook doesn't count as a key.")
                .password(
                        RECONCILE_URL,
                        Importance.MEDIUM,
                        "Where the receiver shows whether it has processed a request, as in"
                                + " https://api.example.com/mails/${header.id}. The sink sends GET with its usual"
                                + " headers and credentials. A search that responds with 200 when it finds nothing"
                                + " needs reconcile.delivered.text.")
                .add(
                        RECONCILE_SETTLE,
                        ConfigDef.Type.LONG,
                        60_000L,
                        ConfigDef.Range.between(0, DAY),
                        Importance.MEDIUM,
                        "How long after a failed attempt the receiver may still process it, or not yet show it at"
                                + " reconcile.url, in milliseconds. Only after this time does the sink believe that a"
                                + " request wasn't processed.")
                .add(
                        RECONCILE_STATUSES,
                        ConfigDef.Type.STRING,
                        "200-299",
                        StatusCodes.VALIDATOR,
                        Importance.LOW,
                        "The statuses with which reconcile.url says that a request was processed. The statuses 404 and"
                                + " 410 mean that it was not. After any other status, the sink asks again.")
                .text(
                        RECONCILE_TEXT,
                        Importance.LOW,
                        "Text that the response from reconcile.url contains only if the request was processed, as in"
                                + " \"reference\":\"${header.id}\". A response without this text means that it was not."
                                + " But after an HTML page that no rule success names, or the text of a rule that isn't"
                                + " success or reject, the sink asks again.");
    }
}
