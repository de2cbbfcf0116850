package io.effectivelyonce.sink.config;

import io.effectivelyonce.core.config.RawOptions;
import java.text.SimpleDateFormat;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the topic names with which records reach the sink, if the configuration determines them. */
public final class TransformedTopicNames {
    private static final String KAFKA = "org.apache.kafka.connect.transforms.";
    private static final String UNWRAP = "io.debezium.transforms.ExtractNewRecordState";
    private static final String REGEX_ROUTER = "RegexRouter";
    private static final String TIMESTAMP_ROUTER = "TimestampRouter";
    private static final String TOPIC = "${topic}";
    private static final Pattern MATCHES_EVERY_TOPIC = Pattern.compile("\\^?(\\.[*+]|\\(\\.[*+]\\))\\$?");

    private final Map<String, String> config;

    /** The transforms that may rename a topic, in their order. */
    private final List<Transform> routers;

    public TransformedTopicNames(Map<String, String> config) {
        this.config = config;
        this.routers = RawOptions.list(config, "transforms").stream()
                .map(name -> new Transform(config, "transforms." + name + "."))
                .filter(transform -> !transform.keepsTopic())
                .toList();
    }

    /**
     * Returns the name of each topic after all transforms. Returns empty if that isn't certain, if topics are given as
     * a pattern, or if records are read from dead letter queues.
     *
     * <p>Tasks check the tables of these names when they start, so only routers without a predicate count here.
     */
    public static List<String> in(Map<String, String> config) {
        TransformedTopicNames names = new TransformedTopicNames(config);
        boolean plain = names.routers.stream()
                .allMatch(router -> router.option("type").equals(KAFKA + REGEX_ROUTER) && !router.hasPredicate());
        List<Optional<String>> renamed =
                RawOptions.list(config, "topics").stream().map(names::of).toList();
        return plain && !RedriveOptions.isEnabled(config) && renamed.stream().allMatch(Optional::isPresent)
                ? renamed.stream().map(Optional::orElseThrow).toList()
                : List.of();
    }

    /**
     * Returns a topic's name after all transforms, or empty if a transform is unknown or depends on a record's content.
     * A {@code TimestampRouter} gets the same time for every topic, so that the results can be compared.
     */
    public Optional<String> of(String topic) {
        try {
            Optional<String> name = Optional.of(topic);
            for (Transform router : routers) {
                name = name.flatMap(router::rename);
            }
            return name;
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            // A transform has an invalid expression, replacement or format, which Connect itself reports.
            return Optional.empty();
        }
    }

    /** Returns a topic's name after all transforms, if that is known and the same for all its records. */
    public Optional<String> fixedNameOf(String topic) {
        return routers.stream().anyMatch(router -> router.is(TIMESTAMP_ROUTER)) ? Optional.empty() : of(topic);
    }

    /** Returns whether the connector's list or pattern of topics has this topic. */
    public boolean isSubscribed(String topic) {
        String pattern = RawOptions.text(config, "topics.regex");
        return pattern.isEmpty() ? RawOptions.list(config, "topics").contains(topic) : topic.matches(pattern);
    }

    /** Returns whether the transforms certainly give one name to all topics that {@code topics.regex} can match. */
    public boolean mergesWholePattern() {
        boolean allKnown = routers.stream()
                .allMatch(router -> (router.is(REGEX_ROUTER) || router.is(TIMESTAMP_ROUTER)) && !router.hasPredicate());
        return allKnown && routers.stream().anyMatch(this::givesOneName);
    }

    /** Returns whether one of Kafka's routers produces a name that depends on the topic from which a record is read. */
    public boolean renamesByTopic() {
        List<Transform> known = routers.stream()
                .filter(router -> router.is(REGEX_ROUTER) || router.is(TIMESTAMP_ROUTER))
                .toList();
        return !known.isEmpty() && known.stream().noneMatch(router -> !router.hasPredicate() && givesOneName(router));
    }

    /** Returns whether the router assigns the same name to all topics that reach it. */
    private boolean givesOneName(Transform router) {
        if (router.is(TIMESTAMP_ROUTER)) {
            return !router.topicFormat().contains(TOPIC);
        }
        String regex = router.option("regex");
        // Only the first router sees the names that the connector's pattern has matched.
        boolean matchesAll = MATCHES_EVERY_TOPIC.matcher(regex).matches()
                || (router.equals(routers.get(0)) && regex.equals(RawOptions.text(config, "topics.regex")));
        return matchesAll && !router.option("replacement").contains("$");
    }

    /** One transform of a connector, whose options begin with the prefix. */
    private record Transform(Map<String, String> config, String prefix) {
        String option(String name) {
            return RawOptions.text(config, prefix + name);
        }

        /** Connect also accepts the simple name of a class. */
        boolean is(String simpleName) {
            return option("type").equals(KAFKA + simpleName) || option("type").equals(simpleName);
        }

        boolean hasPredicate() {
            return config.containsKey(prefix + "predicate");
        }

        /**
         * Of Kafka's transforms, only routers rename topics. Debezium's ExtractNewRecordState does so with an option.
         */
        boolean keepsTopic() {
            String type = option("type");
            return (type.startsWith(KAFKA) && !type.contains("Router"))
                    || (type.equals(UNWRAP) && !config.containsKey(prefix + "route.by.field"));
        }

        String topicFormat() {
            return config.getOrDefault(prefix + "topic.format", TOPIC + "-${timestamp}")
                    .trim();
        }

        /** Returns the topic's name after this transform, or empty if the options don't determine it. */
        Optional<String> rename(String topic) {
            if (!hasPredicate()) {
                return route(topic);
            }
            Transform predicate = new Transform(config, "predicates." + option("predicate") + ".");
            if (!predicate.option("type").matches("(" + Pattern.quote(KAFKA) + "predicates\\.)?TopicNameMatches")) {
                return Optional.empty();
            }
            boolean applies = topic.matches(predicate.option("pattern")) != Boolean.parseBoolean(option("negate"));
            return applies ? route(topic) : Optional.of(topic);
        }

        private Optional<String> route(String topic) {
            if (is(REGEX_ROUTER)) {
                Matcher matcher = Pattern.compile(option("regex")).matcher(topic);
                return Optional.of(matcher.matches() ? matcher.replaceFirst(option("replacement")) : topic);
            }
            if (is(TIMESTAMP_ROUTER)) {
                String format = config.getOrDefault(prefix + "timestamp.format", "yyyyMMdd");
                String time = new SimpleDateFormat(format.trim(), Locale.ROOT).format(Date.from(Instant.EPOCH));
                return Optional.of(topicFormat().replace(TOPIC, topic).replace("${timestamp}", time));
            }
            return Optional.empty();
        }

        /** Leaves out the configuration, which has secrets. */
        @Override
        public String toString() {
            return prefix;
        }
    }
}
