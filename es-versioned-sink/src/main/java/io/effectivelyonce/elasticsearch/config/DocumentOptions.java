package io.effectivelyonce.elasticsearch.config;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.core.config.ParsingValidator;
import io.effectivelyonce.elasticsearch.index.IndexOptions;
import io.effectivelyonce.sink.RecordException.Reaction;
import io.effectivelyonce.sink.config.SelectorValidator;
import io.effectivelyonce.sink.filter.EventFilter;
import io.effectivelyonce.sink.filter.TypeCondition;
import io.effectivelyonce.sink.inspect.DeleteEntries;
import io.effectivelyonce.sink.json.UnavailableValue;
import io.effectivelyonce.sink.replay.TooOldBehavior;
import io.effectivelyonce.sink.selector.SelectorRoot;
import io.effectivelyonce.sink.truncate.Truncates;
import java.util.List;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;

/** Options that determine the index, ID, version and content of a document, and deletes. */
public final class DocumentOptions {
    public static final String INDEX = IndexOptions.INDEX;
    static final String TOPIC_MAP = "topic.index.map";
    public static final String ID_FROM = "document.id.from";
    static final String KEY_IGNORE = "key.ignore";
    static final String COMPACT_MAPS = "compact.map.entries";
    static final String DATE_FORMAT = "date.format";
    public static final String ROUTING_FROM = "routing.from";
    public static final String PIPELINE = IndexOptions.PIPELINE;

    public static final String ON_NULL = "behavior.on.null.values";
    static final String DELETE_WHEN_FROM = "delete.when.from";
    public static final String DELETE_WHEN_IN = "delete.when.in";
    static final String DELETE_MODE = IndexOptions.DELETE_MODE;
    static final String SOFT_DELETE_FIELD = "soft.delete.field";

    public static final String VERSION_FROM = "version.from";
    static final String VERSION_HEADER = "external.version.header";
    static final String VERSION_TYPE = "version.type";
    static final String ON_MISSING_VERSION = "behavior.on.missing.version";

    private DocumentOptions() {}

    static void addTo(ConfigDef definitions) {
        documents(new OptionGroup(definitions, "Documents"));
        deletes(new OptionGroup(definitions, "Deletes"));
        versions(new OptionGroup(definitions, "Versions"));
    }

    private static void documents(OptionGroup group) {
        group.add(
                        INDEX,
                        ConfigDef.Type.STRING,
                        "${topic}",
                        IndexNameFormat.VALIDATOR,
                        Importance.HIGH,
                        "The index or alias to write to. Placeholders include ${topic} (in lower case),"
                                + " ${topic.table} (the part after the last dot), ${header.tenant} and"
                                + " ${timestamp.yyyy-MM-dd} (in UTC). If a document's index changes, a stale copy remains"
                                + " in the old index, so use timestamps only for write-once documents.")
                .add(
                        TOPIC_MAP,
                        ConfigDef.Type.STRING,
                        "",
                        ParsingValidator.of("pairs of topic:index", IndexNames::parse),
                        Importance.LOW,
                        "A mapping from topics to indices, such as orders:shop-orders,books:catalogue. Other"
                                + " topics use index.name.format.")
                .add(
                        ID_FROM,
                        ConfigDef.Type.LIST,
                        "key",
                        SelectorValidator.startingAt(
                                SelectorRoot.KEY,
                                SelectorRoot.VALUE,
                                SelectorRoot.HEADER,
                                SelectorRoot.TOPIC,
                                SelectorRoot.PARTITION,
                                SelectorRoot.OFFSET),
                        Importance.HIGH,
                        "The selector for the document ID, such as key.id or value.sku. Multiple selectors are"
                                + " joined with '|', as are an object's fields, sorted by name; '\\' escapes both"
                                + " characters. Decimals are written without trailing zeros, timestamps as numbers, 16"
                                + " bytes as a UUID, and other bytes in hexadecimal.")
                .flag(
                        KEY_IGNORE,
                        Importance.LOW,
                        "Confluent's option for topic+partition+offset IDs, which make each record a separate"
                                + " document. version.from then defaults to offset.")
                .enabledFlag(
                        COMPACT_MAPS,
                        Importance.LOW,
                        "Whether maps with string keys are written as objects. Other maps, and all maps if this"
                                + " is false, are written as lists of {\"key\":…,\"value\":…}.")
                .choice(
                        DATE_FORMAT,
                        List.of("iso", "numeric"),
                        Importance.LOW,
                        "The format of Connect's and Debezium's date and time types. iso: strings, such as"
                                + " 2026-11-30 and 2026-11-30T10:00:00.000Z. numeric: numbers of days, milliseconds or the"
                                + " Debezium type's unit, left to dynamic mapping. A field that is mapped as a number"
                                + " always receives numbers.");
        UnavailableValue.define(
                group, "A record that contains the placeholder is rejected. " + UnavailableValue.FIX + ".");
        Truncates.define(group);
        group.add(
                        ROUTING_FROM,
                        ConfigDef.Type.STRING,
                        "",
                        SelectorValidator.CONTENT,
                        Importance.LOW,
                        "The selector for the shard routing value, such as key.tenant. Deletes require it too."
                                + " If a document's routing value changes, a stale copy remains in the old shard.")
                .text(
                        PIPELINE,
                        Importance.LOW,
                        "The ingest pipeline to use instead of the index's default. It must not change _index, _id,"
                                + " _version or _routing. Soft deletes use the index's default instead.");
    }

    private static void deletes(OptionGroup group) {
        group.choice(
                        ON_NULL,
                        ElasticsearchSinkConfig.NullValues.FAIL,
                        Importance.MEDIUM,
                        "How to handle a record with a null value. ignore: the record is counted as filtered."
                                + " delete: the document is deleted, using the record's version. fail: the task fails.")
                .add(
                        DELETE_WHEN_FROM,
                        ConfigDef.Type.STRING,
                        EventFilter.DEFAULT_FROM,
                        SelectorValidator.IN_RECORD,
                        Importance.LOW,
                        "The selector for the value that is compared with delete.when.in, such as"
                                + " header.eventType or value.__deleted." + TypeCondition.INHERITED_SELECTOR)
                .list(
                        DELETE_WHEN_IN,
                        Importance.LOW,
                        "The values of delete.when.from that mark a delete, such as"
                                + " ProductDeleted,ProductWithdrawn. when.in need not list them if it uses the same selector.")
                .choice(
                        DELETE_MODE,
                        List.of("hard", "soft"),
                        Importance.MEDIUM,
                        "How documents are deleted. hard: the document is removed, and its version is stored in"
                                + " the hidden index " + DeleteEntries.INDEX
                                + ". soft: the document is replaced with one that has only soft.delete.field. Searches"
                                + " must exclude these documents.")
                .name(
                        SOFT_DELETE_FIELD,
                        "deleted",
                        Importance.LOW,
                        "The field that marks a document as deleted with delete.mode=soft. Its value is true. A"
                                + " strict mapping must define it as a boolean.");
    }

    private static void versions(OptionGroup group) {
        group.add(
                        VERSION_FROM,
                        ConfigDef.Type.STRING,
                        "",
                        SelectorValidator.startingAt(
                                SelectorRoot.HEADER,
                                SelectorRoot.VALUE,
                                SelectorRoot.KEY,
                                SelectorRoot.TIMESTAMP,
                                SelectorRoot.OFFSET),
                        Importance.HIGH,
                        "The selector for the document version: header.version, value.NAME, key.NAME, timestamp"
                                + " or offset. A wrong version silently freezes documents or restores old states. Use"
                                + " offset only if the topic's key is the document ID and its partition count never"
                                + " changes. Use timestamp only if no two changes occur in the same millisecond.")
                .text(
                        VERSION_HEADER,
                        Importance.LOW,
                        "Confluent's option for the version header. NAME is equivalent to version.from=header.NAME.")
                .choice(
                        VERSION_TYPE,
                        List.of("external", "external_gte"),
                        Importance.MEDIUM,
                        "How versions are compared. external: only a higher version is written, but a delete may"
                                + " have an equal version. external_gte: an equal version is also written, so the last to"
                                + " arrive wins.")
                .choice(
                        ON_MISSING_VERSION,
                        Reaction.REJECT,
                        Importance.MEDIUM,
                        "How to handle a missing or invalid version. reject: the record is invalid. fail: the"
                                + " task fails.")
                .choice(
                        TooOldBehavior.OPTION,
                        List.of("fail", "skip", "reject"),
                        Importance.LOW,
                        "How to handle a record from a recreated topic if the index ignores it because its ID or"
                                + " version is a reused offset. fail: the task fails. skip: the record is dropped, as is a"
                                + " key that has moved to another partition. reject: the record is invalid.");
    }
}
