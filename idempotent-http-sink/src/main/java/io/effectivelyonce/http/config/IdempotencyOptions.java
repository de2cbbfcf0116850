package io.effectivelyonce.http.config;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.delivery.config.DeliveryOptions;
import io.effectivelyonce.sink.replay.TooOldBehavior;
import java.util.List;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigDef.Range;

/** Options for event IDs and idempotency keys. */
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
                        "The header that carries the idempotency key, such as Idempotency-Key. Set it only if"
                                + " the API supports this header. Otherwise the sink assumes that retries are safe, and"
                                + " can cause duplicate side effects.")
                .text(
                        BODY_FIELD,
                        Importance.MEDIUM,
                        "The body field that carries the idempotency key, if the API expects it there, such as"
                                + " idempotency_key or headers.idempotencyKey.")
                .choice(
                        FORMAT,
                        List.of("bare", "quoted"),
                        Importance.LOW,
                        "The format of the key. Changing it changes every key. bare: unquoted. quoted: in double"
                                + " quotes, as in the IETF draft, which few APIs expect.")
                .text(
                        PREFIX,
                        Importance.LOW,
                        "A prefix for the event ID in the idempotency key. Set it if a second connector sends a"
                                + " different request for the same event to the same endpoint. It changes every key, so"
                                + " set it before the first start, or while no request is in doubt.")
                .add(
                        MAX_LENGTH,
                        ConfigDef.Type.INT,
                        255,
                        Range.between(1, 4_096),
                        Importance.LOW,
                        "The maximum key length that the endpoint accepts. A longer key makes the record invalid.")
                .add(
                        DeliveryOptions.KEY_WINDOW,
                        ConfigDef.Type.LONG,
                        DAY,
                        Range.between(1_000, 36_500 * DAY),
                        Importance.HIGH,
                        "How long the endpoint remembers an idempotency key, in milliseconds. A request in doubt is"
                                + " resent only within this window; after that, behavior.on.unknown applies."
                                + " Without a delivery table, the window restarts with the task and doesn't limit"
                                + " PUT and DELETE. To use a signed webhook's ID as the key, set this option but"
                                + " not behavior.on.unknown.")
                .add(
                        DeliveryOptions.MAX_AGE,
                        ConfigDef.Type.LONG,
                        -1L,
                        Range.atLeast(-1),
                        Importance.MEDIUM,
                        "The maximum age of a record's timestamp, in milliseconds; -1 sets no limit. See"
                                + " behavior.on.too.old.");
        DeliveryOptions.defineEventId(group);
        TooOldBehavior.defineWithoutDefault(
                group,
                "How to handle a record that has no row in the delivery table and is outside the deduplication"
                        + " window. That applies if it is older than delivery.retention.ms or max.record.age.ms. It"
                        + " also applies beyond key.window.ms, if there is no table or the record predates it."
                        + " Where it is optional, the default is fail.");
    }
}
