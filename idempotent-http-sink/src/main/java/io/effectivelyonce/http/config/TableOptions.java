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
                "The name of the delivery table in PostgreSQL, MySQL or MariaDB, with or without a schema;"
                        + " empty for no table. The sink records each request and its result there, and never repeats"
                        + " one that is recorded as sent. The table is recommended even with idempotency keys,"
                        + " because receivers forget those keys.");
        DeliveryOptions.defineDatabase(group);
        group.list(
                        DeliveryOptions.RESPONSE_FIELDS,
                        Importance.MEDIUM,
                        "The parts of a successful response that are stored in the column response of the"
                                + " delivery table: fields of the JSON body, such as id or messages.0.id, and headers,"
                                + " such as header.X-Message-Id. Each part is stored as text of up to 1024 characters.")
                .flag(
                        DeliveryOptions.RESEND_REJECTED,
                        Importance.MEDIUM,
                        "Whether a replay sends requests again that the delivery table records as rejected. With"
                                + " false their records become dead letters again, and only a re-drive sends them. With"
                                + " true a replay can charge a card that was declined weeks ago.")
                .choice(
                        DeliveryOptions.ON_UNKNOWN,
                        List.of("", "resend", "skip", "fail", "reconcile"),
                        Importance.HIGH,
                        "What to do with a request without a valid idempotency key if it is unknown, after a crash or a"
                                + " timeout, whether it was processed. resend: send it again; it may take effect twice"
                                + " (at-least-once). skip: don't send it again; it may never take effect"
                                + " (at-most-once). fail: stop the task at the record. reconcile: ask the receiver at"
                                + " reconcile.url. All but resend require the delivery table. Default: fail with a"
                                + " delivery table, resend without. If this is set, the id of a signed webhook doesn't"
                                + " count as a key, because receivers needn't honour it.")
                .password(
                        RECONCILE_URL,
                        Importance.MEDIUM,
                        "Where the receiver shows whether it has processed a request, as in"
                                + " https://api.example.com/mails/${header.id}. The sink sends a GET request,"
                                + " with the headers and credentials of the other requests. Selectors work as in"
                                + " http.api.url. If the address is a search, which also responds with 200 when it finds"
                                + " nothing, set reconcile.delivered.text. Unless its path names the request, that"
                                + " option or reconcile.delivered.status.codes is required.")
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
                        "The statuses with which reconcile.url says that a request was processed. If"
                                + " reconcile.delivered.text is set and the body lacks that text, such a status means"
                                + " that the request was not processed. The statuses 404 and 410 always mean that it"
                                + " was not processed. After any other status the sink queries reconcile.url again.")
                .text(
                        RECONCILE_TEXT,
                        Importance.LOW,
                        "Text that the response from reconcile.url contains only if the request was"
                                + " processed, as in \"reference\":\"${header.id}\". Empty: the status counts. A response"
                                + " without this text is no answer if it is an HTML page with a status of success, or has"
                                + " the text of a rule retry, wait, delay or unknown in response.rules; the sink then asks"
                                + " again. If the receiver answers with pages, name a text of them in a rule success.");
    }
}
