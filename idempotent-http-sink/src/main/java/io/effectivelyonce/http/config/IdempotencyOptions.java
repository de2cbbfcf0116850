package io.effectivelyonce.http.config;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.delivery.config.DeliveryOptions;
import io.effectivelyonce.sink.replay.TooOldBehavior;
import java.util.List;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigDef.Range;

/** Options for event ids and idempotency keys. */
public final class IdempotencyOptions {
    public static final String HEADER = "idempotency.key.header";
    public static final String BODY_FIELD = "idempotency.key.body.field";
    static final String FORMAT = "idempotency.key.format";
    static final String PREFIX = "idempotency.key.prefix";
    public static final String MAX_LENGTH = "idempotency.key.max.length";

    private static final long DAY = 86_400_000;

    private IdempotencyOptions() {}

    static void define(OptionGroup group) {
        group.text(
                        HEADER,
                        Importance.HIGH,
                        "The header for the idempotency key, by which the receiver recognises a repeated request, such"
                                + " as Idempotency-Key. Set it only if the receiver documents it, or a repeat takes"
                                + " effect again.")
                .text(
                        BODY_FIELD,
                        Importance.MEDIUM,
                        "The field of the body for the idempotency key, for receivers that expect it there, such as idempotency_key or"
                                + " headers.idempotencyKey.")
                .choice(
                        FORMAT,
                        List.of("bare", "quoted"),
                        Importance.LOW,
                        "bare: the key as it is. quoted: in double quotes, as in the IETF draft; few receivers expect that."
                                + " If you change this, every key changes.")
                .text(
                        PREFIX,
                        Importance.LOW,
                        "Text before the event id in the key. A second connector needs it if it sends a different request for the"
                                + " same event to the same receiver. Set it before the connector's first start, or while no"
                                + " request is in doubt, because every key changes.")
                .add(
                        MAX_LENGTH,
                        ConfigDef.Type.INT,
                        255,
                        Range.between(1, 4_096),
                        Importance.LOW,
                        "The maximum length of a key that the receiver accepts. A longer key makes the"
                                + " record invalid.")
                .add(
                        DeliveryOptions.KEY_WINDOW,
                        ConfigDef.Type.LONG,
                        DAY,
                        Range.between(1_000, 36_500 * DAY),
                        Importance.HIGH,
                        "How long the receiver remembers a key, in milliseconds. A key requires this option, and the id"
                                + " of a signed webhook counts as a key only with it. A request that may have arrived"
                                + " is sent again only within this time; after that, behavior.on.unknown decides."
                                + " Without a delivery table, the time begins again when the task restarts, and doesn't"
                                + " limit PUT and DELETE.")
                .add(
                        DeliveryOptions.MAX_AGE,
                        ConfigDef.Type.LONG,
                        -1L,
                        Range.atLeast(-1),
                        Importance.MEDIUM,
                        "The age beyond which a record is too old, in milliseconds by its timestamp; -1 sets no limit.");
        DeliveryOptions.defineEventId(group);
        TooOldBehavior.defineWithoutDefault(
                group,
                "What to do with a record that has no row in the delivery table and is too old by its timestamp. That"
                        + " is one older than delivery.retention.ms or max.record.age.ms, or older than both"
                        + " key.window.ms and all rows of the table. The default is fail. POST and PATCH without a"
                        + " delivery table have no default.");
    }
}
