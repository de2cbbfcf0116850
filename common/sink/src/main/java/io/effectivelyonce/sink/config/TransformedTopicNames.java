package io.effectivelyonce.sink.config;

import io.effectivelyonce.core.config.RawOptions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the topic names with which records reach the sink, if the configuration determines them. */
public final class TransformedTopicNames {
    private static final String KAFKA = "org.apache.kafka.connect.transforms.";
    private static final String UNWRAP = "io.debezium.transforms.ExtractNewRecordState";

    private TransformedTopicNames() {}

    /**
     * Returns the name of each topic after all transforms. Returns empty if that isn't certain, if topics are given as
     * a pattern, or if records are read from dead letter queues.
     */
    public static List<String> in(Map<String, String> config) {
        if (RedriveOptions.isEnabled(config)) {
            return List.of();
        }
        try {
            List<String> topics = RawOptions.list(config, "topics");
            for (String transform : RawOptions.list(config, "transforms")) {
                Optional<UnaryOperator<String>> renaming = renaming(config, "transforms." + transform + ".");
                if (renaming.isEmpty()) {
                    return List.of();
                }
                topics = topics.stream().map(renaming.get()).toList();
            }
            return topics;
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            // A RegexRouter has an invalid expression or replacement, which Connect itself reports.
            return List.of();
        }
    }

    /** Returns how a transform changes topic names; empty if that depends on the record. */
    private static Optional<UnaryOperator<String>> renaming(Map<String, String> config, String prefix) {
        String type = config.getOrDefault(prefix + "type", "");
        if (type.equals(KAFKA + "RegexRouter") && !config.containsKey(prefix + "predicate")) {
            return Optional.of(
                    router(config.getOrDefault(prefix + "regex", ""), config.getOrDefault(prefix + "replacement", "")));
        }
        return keepsTopic(config, prefix, type) ? Optional.of(UnaryOperator.identity()) : Optional.empty();
    }

    /** Of Kafka's transforms, only routers rename topics. Debezium's ExtractNewRecordState does so with an option. */
    private static boolean keepsTopic(Map<String, String> config, String prefix, String type) {
        return (type.startsWith(KAFKA) && !type.contains("Router"))
                || (type.equals(UNWRAP) && !config.containsKey(prefix + "route.by.field"));
    }

    private static UnaryOperator<String> router(String regex, String replacement) {
        Pattern pattern = Pattern.compile(regex);
        return topic -> {
            Matcher matcher = pattern.matcher(topic);
            return matcher.matches() ? matcher.replaceFirst(replacement) : topic;
        };
    }
}
