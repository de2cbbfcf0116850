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

/** Options that determine the index, id, version and content of a document, and deletes. */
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
                        "The index or alias for a record, with placeholders such as ${topic} (in lower case),"
                                + " ${topic.table} (its part after the last dot), ${header.tenant} or"
                                + " ${timestamp.yyyy-MM-dd} (in UTC). If a document's index changes, a copy stays in"
                                + " the old one, so use times only for documents that are written once.")
                .add(
                        TOPIC_MAP,
                        ConfigDef.Type.STRING,
                        "",
                        ParsingValidator.of("pairs of topic:index", IndexNames::parse),
                        Importance.LOW,
                        "The index for each of certain topics, as in"
                                + " orders:shop-orders,books:catalogue. Topics that are not listed use"
                                + " index.name.format.")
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
                        "The selector of the document id, such as key.id or value.sku. The values of several selectors"
                                + " are joined by '|', and so are the fields of an object, sorted by name; '\\' escapes"
                                + " both characters. Decimals are written without trailing zeros, times as numbers, 16"
                                + " bytes as a UUID, and other bytes as hexadecimal digits.")
                .flag(
                        KEY_IGNORE,
                        Importance.LOW,
                        "Confluent's option for ids of the form topic+partition+offset, which make each record a separate"
                                + " document. version.from is then offset by default.")
                .enabledFlag(
                        COMPACT_MAPS,
                        Importance.LOW,
                        "Whether maps with text keys are written as objects. If false, and always for other keys, a map is written"
                                + " as a list of {\"key\":…,\"value\":…}.")
                .choice(
                        DATE_FORMAT,
                        List.of("iso", "numeric"),
                        Importance.LOW,
                        "How dates and times with a schema (Connect's and Debezium's) are written. iso: as text, such"
                                + " as 2026-11-30 and 2026-11-30T10:00:00.000Z. numeric: as numbers of days or"
                                + " milliseconds, or in the unit of Debezium's type, and left to dynamic mapping. A"
                                + " field that the index maps as a number always gets numbers.");
        UnavailableValue.define(
                group, "A record that contains the placeholder is rejected. " + UnavailableValue.REMEDY + ".");
        Truncates.define(group);
        group.add(
                        ROUTING_FROM,
                        ConfigDef.Type.STRING,
                        "",
                        SelectorValidator.CONTENT,
                        Importance.LOW,
                        "The selector of the routing value, such as key.tenant, which determines the shard. It must"
                                + " never change for a document, or a copy stays in the old shard. Deletes need it too.")
                .text(
                        PIPELINE,
                        Importance.LOW,
                        "The ingest pipeline for documents, instead of the index's own. It must not change _index, _id,"
                                + " _version or _routing. Soft deletes skip it.");
    }

    private static void deletes(OptionGroup group) {
        group.choice(
                        ON_NULL,
                        ElasticsearchSinkConfig.NullValues.FAIL,
                        Importance.MEDIUM,
                        "What happens to a record whose value is null. ignore: the record is counted as filtered. delete: the document"
                                + " is deleted with the version of the record. fail: the task stops at the record.")
                .add(
                        DELETE_WHEN_FROM,
                        ConfigDef.Type.STRING,
                        EventFilter.DEFAULT_FROM,
                        SelectorValidator.IN_RECORD,
                        Importance.LOW,
                        "The selector of the value that is compared with delete.when.in, such as header.eventType or"
                                + " value.__deleted." + TypeCondition.INHERITED_SELECTOR)
                .list(
                        DELETE_WHEN_IN,
                        Importance.LOW,
                        "The values of delete.when.from that mean a delete, such as ProductDeleted,ProductWithdrawn."
                                + " when.in need not list them if it compares the same value.")
                .choice(
                        DELETE_MODE,
                        List.of("hard", "soft"),
                        Importance.MEDIUM,
                        "hard: a delete removes the document, and the sink stores its version in the hidden index "
                                + DeleteEntries.INDEX
                                + ". soft: a delete replaces the document with one that has only soft.delete.field,"
                                + " which searches must exclude.")
                .name(
                        SOFT_DELETE_FIELD,
                        "deleted",
                        Importance.LOW,
                        "The only field of a document that delete.mode=soft has deleted; its value is true. If the mapping is"
                                + " strict, it must contain this field as a boolean.");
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
                        "The selector of the document's version: header.version, value.NAME, key.NAME, timestamp or"
                                + " offset. A wrong version silently freezes documents or restores old states. Use"
                                + " offset only for a topic whose number of partitions never changes and whose key is"
                                + " the document id, and timestamp only if no two changes happen in the same"
                                + " millisecond.")
                .text(
                        VERSION_HEADER,
                        Importance.LOW,
                        "Confluent's option for a version in a header: NAME is short for version.from=header.NAME.")
                .choice(
                        VERSION_TYPE,
                        List.of("external", "external_gte"),
                        Importance.MEDIUM,
                        "external: only a higher version is written, but a delete may have the document's own version."
                                + " external_gte: an equal version is written again,"
                                + " so the last one to arrive wins.")
                .choice(
                        ON_MISSING_VERSION,
                        Reaction.REJECT,
                        Importance.MEDIUM,
                        "What to do with a record whose version is missing or invalid. reject: the record is invalid."
                                + " fail: the task stops.")
                .choice(
                        TooOldBehavior.OPTION,
                        List.of("fail", "skip", "reject"),
                        Importance.LOW,
                        "What happens to a record of a recreated topic that the index refuses because its id or version"
                                + " is a reused offset. fail: the task stops. skip: the record is dropped, and so is a"
                                + " key that has moved to another partition. reject: the record is invalid.");
    }
}
