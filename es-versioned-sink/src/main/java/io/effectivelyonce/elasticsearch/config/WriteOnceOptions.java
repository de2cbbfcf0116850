package io.effectivelyonce.elasticsearch.config;

import static io.effectivelyonce.core.config.OptionText.text;

import io.effectivelyonce.core.config.ChoiceValidator;
import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.elasticsearch.index.IndexOptions;
import io.effectivelyonce.elasticsearch.index.WriteTarget;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;

/** Options for events that are written once, as data streams and aliases that roll over take them. */
final class WriteOnceOptions {
    static final String METHOD = "write.method";
    static final String TIMESTAMP_FIELD = "data.stream.timestamp.field";
    private static final String TYPE = "data.stream.type";
    private static final String DATASET = "data.stream.dataset";
    private static final String NAMESPACE = "data.stream.namespace";

    private static final String UPSERTS =
            "upsert is not supported, because the server can't protect partial updates with versions. Removing this option is"
                    + " safe only if each record has its whole document. If other topics or programs add fields to the same documents, each"
                    + " record would erase those: join the topics first, or give each its own index";

    private WriteOnceOptions() {}

    static void addTo(ConfigDef definitions) {
        new OptionGroup(definitions, "Data streams and rollover")
                .add(
                        METHOD,
                        ConfigDef.Type.STRING,
                        "insert",
                        ChoiceValidator.of("insert", "create", "upsert"),
                        Importance.MEDIUM,
                        "insert: a record replaces its document if its version is higher. create: the first record with an id is written, and"
                                + " later ones are duplicates; there are no versions and no deletes. Only create writes to data streams and to aliases"
                                + " that roll over. There a record that comes again after a rollover is written a second time."
                                + " upsert: only with key.ignore=true, where each record has its own document, so that it is the same as insert.")
                .add(
                        TYPE,
                        ConfigDef.Type.STRING,
                        "none",
                        null,
                        Importance.LOW,
                        "Confluent's way to name a data stream, as TYPE-DATASET-NAMESPACE, instead of index.name.format: for instance logs.")
                .add(
                        DATASET,
                        ConfigDef.Type.STRING,
                        "",
                        null,
                        Importance.LOW,
                        "The second part of the name that data.stream.type begins.")
                .add(
                        NAMESPACE,
                        ConfigDef.Type.STRING,
                        "${topic}",
                        null,
                        Importance.LOW,
                        "The third part of the name that data.stream.type begins.")
                .add(
                        TIMESTAMP_FIELD,
                        ConfigDef.Type.LIST,
                        "",
                        null,
                        Importance.LOW,
                        "A document for a data stream that lacks @timestamp gets it from the first of these fields that it has, or else from"
                                + " the record's timestamp.");
    }

    static WriteTarget target(Map<String, String> props) {
        if (!text(props, METHOD).equalsIgnoreCase("create")) {
            return WriteTarget.SINGLE_INDEX;
        }
        return dataStreamName(props).isPresent() ? WriteTarget.DATA_STREAM : WriteTarget.ANY;
    }

    /** The format of the name that the options for data streams give, if they are set. */
    static Optional<String> dataStreamName(Map<String, String> props) {
        String type = text(props, TYPE);
        String namespace = text(props, NAMESPACE).isEmpty() ? "${topic}" : text(props, NAMESPACE);
        return type.isEmpty() || type.equalsIgnoreCase("none")
                ? Optional.empty()
                : Optional.of((type + "-" + text(props, DATASET) + "-").toLowerCase(Locale.ROOT) + namespace);
    }

    static Map<String, String> problems(Map<String, String> props) {
        Map<String, String> problems = new TreeMap<>();
        if (text(props, METHOD).equalsIgnoreCase("upsert")
                && !text(props, DocumentOptions.KEY_IGNORE).equalsIgnoreCase("true")) {
            problems.put(METHOD, UPSERTS);
        }
        boolean named = dataStreamName(props).isPresent();
        if (named == text(props, DATASET).isEmpty()) {
            problems.put(DATASET, "belongs together with " + TYPE + "; set both or neither");
        }
        if (named && !text(props, DocumentOptions.INDEX).isEmpty()) {
            problems.put(TYPE, "can't be combined with " + DocumentOptions.INDEX + "; remove one of the two");
        }
        try {
            dataStreamName(props).ifPresent(IndexNameFormat::parse);
        } catch (IllegalArgumentException e) {
            problems.put(TYPE, e.getMessage());
        }
        if (target(props).writesOnce()) {
            changingOptions(props)
                    .forEach(key -> problems.put(
                            key,
                            "can't be combined with " + METHOD
                                    + "=create, which never changes or deletes a document; remove one of the two"));
        } else if (named) {
            problems.put(TYPE, "a data stream takes no writes with versions" + IndexOptions.WRITE_ONCE_REMEDY);
        }
        return problems;
    }

    private static List<String> changingOptions(Map<String, String> props) {
        List<String> keys = new ArrayList<>(List.of(
                DocumentOptions.VERSION_FROM,
                DocumentOptions.VERSION_HEADER,
                DocumentOptions.VERSION_TYPE,
                DocumentOptions.DELETE_WHEN_FROM));
        keys.removeIf(key -> text(props, key).isEmpty());
        if (text(props, DocumentOptions.ON_NULL).equalsIgnoreCase("delete")) {
            keys.add(DocumentOptions.ON_NULL);
        }
        return keys;
    }
}
