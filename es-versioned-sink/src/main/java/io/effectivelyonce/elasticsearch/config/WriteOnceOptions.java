package io.effectivelyonce.elasticsearch.config;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.core.config.OptionRules;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.core.config.Risk;
import io.effectivelyonce.elasticsearch.index.IndexOptions;
import io.effectivelyonce.elasticsearch.index.WriteTarget;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;

/** Options for write-once events, as required by data streams and rollover aliases. */
final class WriteOnceOptions {
    static final String METHOD = "write.method";
    static final String TIMESTAMP_FIELD = "data.stream.timestamp.field";
    static final String TYPE = "data.stream.type";
    static final String DATASET = "data.stream.dataset";
    static final String NAMESPACE = "data.stream.namespace";

    private static final String DEFAULT_NAMESPACE = "${topic}";
    private static final String UPSERTS =
            "upsert is not supported, because the server can't protect partial updates with"
                    + " versions. Removing this option is safe only if each record has its whole document. If"
                    + " other topics or programs add fields to the same documents, each record would erase"
                    + " those: join the topics first, or use a separate index for each. If another sink has"
                    + " upserted, also write to a new index, because the old one has counted updates as"
                    + " versions and would ignore new records: see"
                    + " docs/guides/migrating.md#if-the-old-sink-has-upserted";

    private WriteOnceOptions() {}

    static void addTo(ConfigDef definitions) {
        new OptionGroup(definitions, "Data streams and rollover")
                .choice(
                        METHOD,
                        List.of("insert", "create", "upsert"),
                        Importance.MEDIUM,
                        "How documents are written. insert: a record replaces its document if its version is"
                                + " higher. create: only the first record for each ID is written, without versions or"
                                + " deletes. Data streams and rollover aliases require create. upsert: the same as insert;"
                                + " allowed only with key.ignore=true.")
                .add(
                        TYPE,
                        ConfigDef.Type.STRING,
                        "none",
                        null,
                        Importance.LOW,
                        "The data stream type, such as logs. If set, the name TYPE-DATASET-NAMESPACE replaces"
                                + " index.name.format.")
                .text(DATASET, Importance.LOW, "The DATASET part of the data stream's name. Requires data.stream.type.")
                .add(
                        NAMESPACE,
                        ConfigDef.Type.STRING,
                        DEFAULT_NAMESPACE,
                        null,
                        Importance.LOW,
                        "The NAMESPACE part of the data stream's name. Used with data.stream.type.")
                .list(
                        TIMESTAMP_FIELD,
                        Importance.LOW,
                        "The fields that supply @timestamp if a data stream document lacks it. The first field"
                                + " that is present is used. If none is, the record's timestamp is used.");
    }

    static WriteTarget target(OptionValues values) {
        if (!values.is(METHOD, "create")) {
            return WriteTarget.SINGLE_INDEX;
        }
        return dataStreamName(values).isPresent() ? WriteTarget.DATA_STREAM : WriteTarget.ANY;
    }

    /** Returns the format of the name that the options for data streams give, if these options are set. */
    static Optional<String> dataStreamName(OptionValues values) {
        String prefix = (values.text(TYPE) + "-" + values.text(DATASET) + "-").toLowerCase(Locale.ROOT);
        return values.is(TYPE, "", "none")
                ? Optional.empty()
                : Optional.of(prefix + values.optional(NAMESPACE).orElse(DEFAULT_NAMESPACE));
    }

    static void check(OptionValues values, OptionRules rules) {
        if (values.is(METHOD, "upsert") && !values.getBoolean(DocumentOptions.KEY_IGNORE)) {
            rules.report(METHOD, UPSERTS);
        }
        Optional<String> dataStream = dataStreamName(values);
        if (dataStream.isPresent() != values.isSet(DATASET)) {
            rules.refuse(DATASET, "belongs together with " + TYPE + "; set both or neither");
        }
        if (target(values).writesOnce()) {
            changingOptions(values)
                    .forEach(key -> rules.refuse(
                            key,
                            "can't be combined with " + METHOD
                                    + "=create, which never changes or deletes a document; remove one of the two"));
            dataStream.ifPresent(name ->
                    rules.reportRisk(TYPE, Risk.ROLLOVER_DUPLICATES, "'" + name + "' " + IndexOptions.ROLLS_OVER));
        } else if (dataStream.isPresent()) {
            rules.report(TYPE, "a data stream accepts no writes with versions" + IndexOptions.WRITE_ONCE_FIX);
        }
        if (dataStream.isPresent()) {
            rules.parse(TYPE, type -> IndexNameFormat.parse(dataStream.get()));
            rules.ifSet(TYPE).excludes(DocumentOptions.INDEX);
        }
    }

    /** Returns the options that are set and that change or delete existing documents. */
    private static List<String> changingOptions(OptionValues values) {
        List<String> keys = new ArrayList<>(List.of(
                DocumentOptions.VERSION_FROM,
                DocumentOptions.VERSION_HEADER,
                DocumentOptions.VERSION_TYPE,
                DocumentOptions.DELETE_WHEN_FROM,
                DocumentOptions.DELETE_WHEN_IN));
        keys.removeIf(key -> !values.isSet(key));
        if (values.is(DocumentOptions.ON_NULL, "delete")) {
            keys.add(DocumentOptions.ON_NULL);
        }
        return keys;
    }
}
