package io.effectivelyonce.elasticsearch.config;

import static io.effectivelyonce.elasticsearch.config.BatchOptions.BATCH_SIZE;
import static io.effectivelyonce.elasticsearch.config.BatchOptions.BUFFERED;
import static io.effectivelyonce.elasticsearch.config.BatchOptions.IN_FLIGHT;
import static io.effectivelyonce.elasticsearch.config.DocumentOptions.DELETE_MODE;
import static io.effectivelyonce.elasticsearch.config.DocumentOptions.DELETE_WHEN_FROM;
import static io.effectivelyonce.elasticsearch.config.DocumentOptions.DELETE_WHEN_IN;
import static io.effectivelyonce.elasticsearch.config.DocumentOptions.ID_FROM;
import static io.effectivelyonce.elasticsearch.config.DocumentOptions.INDEX;
import static io.effectivelyonce.elasticsearch.config.DocumentOptions.KEY_IGNORE;
import static io.effectivelyonce.elasticsearch.config.DocumentOptions.SOFT_DELETE_FIELD;
import static io.effectivelyonce.elasticsearch.config.DocumentOptions.TOPIC_MAP;
import static io.effectivelyonce.elasticsearch.config.DocumentOptions.VERSION_FROM;
import static io.effectivelyonce.elasticsearch.config.DocumentOptions.VERSION_HEADER;

import io.effectivelyonce.core.config.OptionRules;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.core.config.RawOptions;
import io.effectivelyonce.core.config.Risk;
import io.effectivelyonce.elasticsearch.client.AwsOptions;
import io.effectivelyonce.elasticsearch.client.SecurityOptions;
import io.effectivelyonce.elasticsearch.index.IndexOptions;
import io.effectivelyonce.sink.config.RedriveOptions;
import io.effectivelyonce.sink.event.EventIdOptions;
import io.effectivelyonce.sink.selector.ForeignPlaceholders;
import java.util.List;

/** Validates the dependencies between the sink's options, without contacting the server. */
final class ConfigValidator {
    private ConfigValidator() {}

    static void check(OptionValues values, OptionRules rules) {
        SecurityOptions.check(values, rules, ConnectionOptions.URL);
        AwsOptions.check(values, rules);
        IndexOptions.check(rules);
        WriteOnceOptions.check(values, rules);
        checkVersionSource(values, rules);
        checkDocumentIds(values, rules);
        checkIdsOfDeletes(values, rules);
        rules.ifSet(DELETE_WHEN_FROM).requires(DELETE_WHEN_IN);
        rules.ifSet(SOFT_DELETE_FIELD).hasNoEffectWithout(DELETE_MODE, "soft");
        checkBufferSize(values, rules);
        if (rules.areValid(INDEX, TOPIC_MAP, WriteOnceOptions.TYPE)) {
            checkIndexNames(values, rules);
        }
        checkUnfilledPlaceholders(values, rules);
    }

    /** Nothing fills a placeholder of another tool in an index's name, so every form is refused. */
    private static void checkUnfilledPlaceholders(OptionValues values, OptionRules rules) {
        for (String option : List.of(INDEX, WriteOnceOptions.DATASET, WriteOnceOptions.NAMESPACE)) {
            ForeignPlaceholders.TEXT
                    .warning(option, values.text(option))
                    .ifPresent(message -> rules.reportRisk(option, Risk.LITERAL_PLACEHOLDERS, message));
        }
        String mapped = values.text(TOPIC_MAP);
        if (mapped.contains("${") || ForeignPlaceholders.TEXT.occurIn(mapped)) {
            rules.reportRisk(
                    TOPIC_MAP,
                    Risk.LITERAL_PLACEHOLDERS,
                    TOPIC_MAP + " takes no placeholders, so they become part of the index's name; write them in "
                            + INDEX + ", as in orders-${value.region}");
        }
    }

    /** Returns the topics that the records come from; empty if the configuration doesn't name them. */
    static List<String> topics(OptionValues values) {
        return values.getBoolean(RedriveOptions.REDRIVE) ? List.of() : RawOptions.list(values.configured(), "topics");
    }

    private static void checkVersionSource(OptionValues values, OptionRules rules) {
        String from = values.text(VERSION_FROM);
        String header = values.text(VERSION_HEADER);
        // A document that only one record writes needs no version.
        boolean needsVersion = !values.getBoolean(KEY_IGNORE)
                && !WriteOnceOptions.target(values).writesOnce();
        if (from.isEmpty() && header.isEmpty() && needsVersion) {
            rules.report(
                    VERSION_FROM,
                    "specify the source of the document version: header.version (a header), value.NAME,"
                            + " key.NAME, timestamp or offset; or specify a header in " + VERSION_HEADER
                            + ". There is no default: a wrong version freezes or rolls back documents. (Confluent's"
                            + " silent default is offset, which is right only while a topic keeps its partitions and"
                            + " is never recreated.)");
        } else if (!from.isEmpty() && !header.isEmpty() && !from.equals("header." + header)) {
            rules.refuse(
                    VERSION_HEADER, "specifies a different source than " + VERSION_FROM + "; remove one of the two");
        }
    }

    private static void checkDocumentIds(OptionValues values, OptionRules rules) {
        rules.ifEquals(KEY_IGNORE, "true").excludes(ID_FROM);
        if (values.getBoolean(KEY_IGNORE) && values.is("key.ignore.id.strategy", "record.key")) {
            rules.refuse(
                    KEY_IGNORE,
                    "makes topic, partition and offset the ID, but key.ignore.id.strategy specifies the"
                            + " record's key; remove both, because the key is the ID by default");
        }
        if (!values.isSet(ID_FROM)
                && !values.getBoolean(KEY_IGNORE)
                && WriteOnceOptions.target(values).writesOnce()) {
            String ignored =
                    values.isSet(EventIdOptions.FROM) ? EventIdOptions.FROM + " has no effect in this sink. " : "";
            rules.report(
                    ID_FROM,
                    "has no default with " + WriteOnceOptions.METHOD
                            + "=create, which writes only the first event of each ID. " + ignored
                            + "Specify the event ID, as in " + ID_FROM
                            + "=header.id. Only if each event has its own key, set " + ID_FROM
                            + "=key. That keeps the IDs of a running sink, whose IDs you may change only while it has"
                            + " no lag");
        }
    }

    private static void checkIdsOfDeletes(OptionValues values, OptionRules rules) {
        boolean idsOfOffsets = values.getBoolean(KEY_IGNORE)
                || (rules.areValid(ID_FROM) && values.getList(ID_FROM).contains("offset"));
        if (!idsOfOffsets) {
            return;
        }
        String problem = "deletes nothing, because IDs from offsets give each record its own document; to delete"
                + " documents, take their IDs from the key with " + ID_FROM + ", and remove " + KEY_IGNORE
                + ", which changes all IDs and so needs a new index. Otherwise ";
        if (values.is(DocumentOptions.ON_NULL, "delete")) {
            rules.report(
                    DocumentOptions.ON_NULL,
                    DocumentOptions.ON_NULL + "=delete " + problem + "set " + DocumentOptions.ON_NULL + "=ignore");
        }
        if (values.isSet(DELETE_WHEN_IN)) {
            rules.refuse(DELETE_WHEN_IN, problem + "remove this option, and leave these types out of when.in");
        }
    }

    /** As in Confluent's connector, a task must be able to fill all requests that may be in flight. */
    private static void checkBufferSize(OptionValues values, OptionRules rules) {
        if (!values.isSet(BUFFERED) || !rules.areValid(BUFFERED, BATCH_SIZE, IN_FLIGHT)) {
            return;
        }
        long needed = values.getLong(BATCH_SIZE) * values.getLong(IN_FLIGHT);
        if (values.getLong(BUFFERED) < needed) {
            rules.refuse(
                    BUFFERED,
                    "must be at least " + BATCH_SIZE + " * " + IN_FLIGHT + ", which is " + needed
                            + ", or some of these requests could never be full");
        }
    }

    private static void checkIndexNames(OptionValues values, OptionRules rules) {
        IndexNames names = new IndexNames(values);
        for (String topic : topics(values)) {
            names.forTopic(topic)
                    .flatMap(IndexNameFormat::illegal)
                    .ifPresent(why ->
                            rules.report(INDEX, "the index name that it produces for topic '" + topic + "' " + why));
        }
    }
}
