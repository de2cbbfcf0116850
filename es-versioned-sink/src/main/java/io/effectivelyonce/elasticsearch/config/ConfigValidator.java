package io.effectivelyonce.elasticsearch.config;

import static io.effectivelyonce.core.config.OptionText.text;

import io.effectivelyonce.core.config.OptionText;
import io.effectivelyonce.elasticsearch.client.AwsOptions;
import io.effectivelyonce.elasticsearch.client.SecurityValidator;
import io.effectivelyonce.elasticsearch.index.IndexOptions;
import io.effectivelyonce.sink.config.RedriveOptions;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigException;

/** Checks required choices and combinations of options, which the definitions of single options can't check. */
public final class ConfigValidator {

    private ConfigValidator() {}

    public static Map<String, String> problems(Map<String, String> props) {
        Map<String, String> problems = new LinkedHashMap<>();
        versionSource(props, problems);
        documentIds(props, problems);

        SecurityValidator.problems(
                        props,
                        ConnectionOptions.URL,
                        List.of(text(props, ConnectionOptions.URL).split(",", -1)))
                .forEach(problems::putIfAbsent);
        AwsOptions.problems(props).forEach(problems::putIfAbsent);
        IndexOptions.problems(props).forEach(problems::putIfAbsent);
        problems.putAll(WriteOnceOptions.problems(props));
        deleteCondition(props, problems);
        softDelete(props, problems);
        buffered(props, problems);
        indexNames(props, problems);
        return problems;
    }

    /** The topics of the connector, unless they are configured by a pattern. */
    public static List<String> topics(Map<String, String> props) {
        if (RedriveOptions.isEnabled(props)) {
            return List.of();
        }
        return OptionText.list(props, "topics");
    }

    private static void versionSource(Map<String, String> props, Map<String, String> problems) {
        String from = text(props, DocumentOptions.VERSION_FROM);
        String header = text(props, DocumentOptions.VERSION_HEADER);
        if (from.isEmpty() && header.isEmpty() && hasChoiceOfVersions(props)) {
            problems.putIfAbsent(
                    DocumentOptions.VERSION_FROM,
                    "choose where the version of a document is: header.version (a header), value.NAME, key.NAME, timestamp"
                            + " or offset; or name a header in " + DocumentOptions.VERSION_HEADER
                            + ". There is no default: a wrong version freezes or rolls back documents. (Confluent's silent"
                            + " default is offset, which is right only while a topic keeps its partitions and is never"
                            + " recreated.)");
        } else if (!from.isEmpty() && !header.isEmpty() && !from.equals("header." + header)) {
            problems.putIfAbsent(
                    DocumentOptions.VERSION_HEADER,
                    "names a different source than " + DocumentOptions.VERSION_FROM + "; remove one of the two");
        }
    }

    /** A document that only one record writes needs no version to be chosen. */
    private static boolean hasChoiceOfVersions(Map<String, String> props) {
        return !"true".equalsIgnoreCase(text(props, DocumentOptions.KEY_IGNORE))
                && !WriteOnceOptions.target(props).writesOnce();
    }

    private static void documentIds(Map<String, String> props, Map<String, String> problems) {
        if ("true".equalsIgnoreCase(text(props, DocumentOptions.KEY_IGNORE))
                && !text(props, DocumentOptions.ID_FROM).isEmpty()) {
            problems.putIfAbsent(
                    DocumentOptions.KEY_IGNORE,
                    "can't be true together with " + DocumentOptions.ID_FROM + "; remove one of the two");
        } else if ("true".equalsIgnoreCase(text(props, DocumentOptions.KEY_IGNORE))
                && "record.key".equalsIgnoreCase(text(props, "key.ignore.id.strategy"))) {
            problems.putIfAbsent(
                    DocumentOptions.KEY_IGNORE,
                    "makes topic, partition and offset the id, but key.ignore.id.strategy names the record's key; remove"
                            + " both, because the key is the id by default");
        }
    }

    private static void deleteCondition(Map<String, String> props, Map<String, String> problems) {
        boolean from = !text(props, DocumentOptions.DELETE_WHEN_FROM).isEmpty();
        boolean in = !text(props, DocumentOptions.DELETE_WHEN_IN).isEmpty();
        if (from && !in) {
            problems.putIfAbsent(
                    DocumentOptions.DELETE_WHEN_IN, "is required with " + DocumentOptions.DELETE_WHEN_FROM);
        } else if (in && !from) {
            problems.putIfAbsent(
                    DocumentOptions.DELETE_WHEN_FROM, "is required with " + DocumentOptions.DELETE_WHEN_IN);
        }
    }

    private static void softDelete(Map<String, String> props, Map<String, String> problems) {
        if (!text(props, DocumentOptions.SOFT_DELETE_FIELD).isEmpty()
                && !text(props, DocumentOptions.DELETE_MODE).equalsIgnoreCase("soft")) {
            problems.putIfAbsent(
                    DocumentOptions.SOFT_DELETE_FIELD,
                    "has no effect without " + DocumentOptions.DELETE_MODE + "=soft; set that, or remove it");
        }
    }

    /** As in Confluent's connector: a task must be able to fill all requests that may be in flight. */
    private static void buffered(Map<String, String> props, Map<String, String> problems) {
        if (text(props, BatchOptions.BUFFERED).isEmpty()) {
            return;
        }
        try {
            long buffered = number(props, BatchOptions.BUFFERED);
            long needed = number(props, BatchOptions.BATCH_SIZE) * number(props, BatchOptions.IN_FLIGHT);
            if (buffered < needed) {
                problems.putIfAbsent(
                        BatchOptions.BUFFERED,
                        "must be at least " + BatchOptions.BATCH_SIZE + " * " + BatchOptions.IN_FLIGHT + ", which is "
                                + needed + ", or some of these requests could never be full");
            }
        } catch (NumberFormatException e) {
            return; // reported by the definition of the option
        }
    }

    /** The configured number, or the default. */
    private static long number(Map<String, String> props, String key) {
        String configured = text(props, key);
        return configured.isEmpty()
                ? (Integer) ElasticsearchSinkOptions.INSTANCE
                        .definitions(Map.of())
                        .defaultValues()
                        .get(key)
                : Long.parseLong(configured);
    }

    private static void indexNames(Map<String, String> props, Map<String, String> problems) {
        IndexNames format;
        try {
            format = new IndexNames(props);
        } catch (IllegalArgumentException | ConfigException e) {
            return; // reported by the definition of the option
        }

        for (String topic : topics(props)) {
            format.forTopic(topic)
                    .flatMap(IndexNameFormat::illegal)
                    .ifPresent(why -> problems.putIfAbsent(
                            DocumentOptions.INDEX, "the index name that it gives for topic '" + topic + "' " + why));
        }
    }
}
