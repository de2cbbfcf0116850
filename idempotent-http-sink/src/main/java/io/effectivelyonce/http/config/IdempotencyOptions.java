package io.effectivelyonce.http.config;

import io.effectivelyonce.core.config.ChoiceValidator;
import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.sink.config.SelectorValidator;
import io.effectivelyonce.sink.replay.TooOldBehavior;
import io.effectivelyonce.sink.selector.SelectorRoot;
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
    public static final String WINDOW = "key.window.ms";
    public static final String MAX_AGE = "max.record.age.ms";
    public static final String ID_FROM = "event.id.from";
    static final String DEFAULT_ID = "header.id";
    static final String ID_TYPE = "event.id.type";
    static final String ON_MISSING_ID = "behavior.on.missing.id";

    private static final long DAY = 86_400_000;

    private IdempotencyOptions() {}

    static void define(OptionGroup group) {
        group.add(
                        HEADER,
                        ConfigDef.Type.STRING,
                        "",
                        null,
                        Importance.HIGH,
                        "The header for the idempotency key, by which the receiver recognises a repeated request, such as"
                                + " Idempotency-Key. Set it only if the receiver documents it: a repeated request that the receiver doesn't"
                                + " recognise takes effect again.")
                .add(
                        BODY_FIELD,
                        ConfigDef.Type.STRING,
                        "",
                        null,
                        Importance.MEDIUM,
                        "The field of the body for the idempotency key, for receivers that expect it there, such as idempotency_key or"
                                + " headers.idempotencyKey.")
                .add(
                        FORMAT,
                        ConfigDef.Type.STRING,
                        "bare",
                        ChoiceValidator.of("bare", "quoted"),
                        Importance.LOW,
                        "bare: the key as it is. quoted: in double quotes, as in the IETF draft; few receivers expect that."
                                + " If you change this, every key changes.")
                .add(
                        PREFIX,
                        ConfigDef.Type.STRING,
                        "",
                        null,
                        Importance.LOW,
                        "Text before the event id in the key. Needed if one event causes two requests to the same receiver.")
                .add(
                        MAX_LENGTH,
                        ConfigDef.Type.INT,
                        255,
                        Range.between(1, 4_096),
                        Importance.LOW,
                        "The maximum length of a key that the receiver accepts. A longer key makes the record invalid, because two"
                                + " truncated keys could be the same.")
                .add(
                        WINDOW,
                        ConfigDef.Type.LONG,
                        DAY,
                        Range.between(1_000, 36_500 * DAY),
                        Importance.HIGH,
                        "How long the receiver remembers a key, in milliseconds. A request that may have arrived is sent again only"
                                + " within this time; after that, behavior.on.unknown decides. Many receivers promise a day, some only minutes.")
                .add(
                        MAX_AGE,
                        ConfigDef.Type.LONG,
                        -1L,
                        Range.atLeast(-1),
                        Importance.MEDIUM,
                        "The age beyond which a record is too old, in milliseconds by its timestamp; -1 sets no limit. With behavior.on.too.old=skip"
                                + " nothing older is sent, except requests that the delivery table has already recorded.")
                .add(
                        ID_FROM,
                        ConfigDef.Type.LIST,
                        DEFAULT_ID,
                        SelectorValidator.startingAt(
                                SelectorRoot.KEY,
                                SelectorRoot.VALUE,
                                SelectorRoot.HEADER,
                                SelectorRoot.TOPIC,
                                SelectorRoot.PARTITION,
                                SelectorRoot.OFFSET),
                        Importance.HIGH,
                        "The selector of the event id, or several selectors whose values together are the id. If ids are unique only"
                                + " within a topic, add topic. For topics without ids, use topic,partition,offset, as long as the topic is never"
                                + " recreated. Used only if an idempotency key, a signature or the delivery table needs the id.")
                .add(
                        ID_TYPE,
                        ConfigDef.Type.STRING,
                        "uuid",
                        ChoiceValidator.of("uuid", "text"),
                        Importance.MEDIUM,
                        "uuid: the formats of a UUID are normalised, and any other id makes the record invalid; an id with several parts"
                                + " is hashed. text: the id is used unchanged, up to 1024 bytes.")
                .add(
                        ON_MISSING_ID,
                        ConfigDef.Type.STRING,
                        "reject",
                        ChoiceValidator.of("reject", "fail"),
                        Importance.MEDIUM,
                        "What to do with a record without an event id if one is needed. reject: apply errors.tolerance, with the dead"
                                + " letter queue. fail: stop the task at this record.");
        TooOldBehavior.defineWithoutDefault(
                group,
                "What to do with a record that has no row in the delivery table and is too old by its timestamp."
                        + " If it is older than delivery.retention.ms or max.record.age.ms, the default is fail. If it is older than key.window.ms and no"
                        + " delivery table reaches back to it, the default is apply, because it may never have been sent.");
    }
}
