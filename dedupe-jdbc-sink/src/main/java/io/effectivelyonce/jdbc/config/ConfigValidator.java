package io.effectivelyonce.jdbc.config;

import io.effectivelyonce.core.config.Misspellings;
import io.effectivelyonce.core.config.UnresolvedReferences;
import io.effectivelyonce.jdbc.event.EventTimeExtractor;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Finds options that are wrong in combination, although each is valid on its own. Needs no database. */
public final class ConfigValidator {
    /** The first words of keys that only this sink has. */
    private static final Set<String> FAMILIES =
            Set.of("dedupe", "event", "behavior", "offsets", "guard", "batch", "retry", "linger");

    /** The first words of keys that this sink reads. */
    private static final Set<String> OWN = Set.of(
            "dedupe", "event", "behavior", "offsets", "guard", "batch", "retry", "linger", "connection", "statements");

    private final Map<String, String> config;
    private final Map<String, String> problems = new LinkedHashMap<>();

    private ConfigValidator(Map<String, String> config) {
        this.config = config;
    }

    /** The problems, by the key that causes each. */
    public static Map<String, String> problems(Map<String, String> config) {
        ConfigValidator validator = new ConfigValidator(config);
        validator.unknownKeys();
        validator.problems.putAll(DriverPropertyValidator.problems(config));
        validator.problems.putAll(TableModeValidator.problems(config));
        validator.ids();
        validator.retention();
        validator.tables();
        validator.somewhereToReject();
        validator.polls();
        validator.references();
        validator.problems.putAll(StatementValidator.problems(config));
        return validator.problems;
    }

    private void unknownKeys() {
        List<String> names = StatementOptions.names(config);
        Set<String> ours = new HashSet<>(JdbcSinkOptions.fixed().names());
        names.forEach(name -> StatementOptions.keysOf(name).forEach(ours::add));
        problems.putAll(new Misspellings(
                        ours,
                        key -> key.startsWith(ConnectionOptions.PREFIX)
                                || key.startsWith(StatementOptions.STATEMENTS + ".")
                                || OtherSinkKeys.know(key),
                        FAMILIES)
                .in(config));
        if (config.containsKey(StatementOptions.STATEMENTS)) {
            unknownKeysOfStatements(names, ours);
        }
    }

    /** Not called without {@code statements}: errors on each key of a statement would hide that this option is missing. */
    private void unknownKeysOfStatements(List<String> names, Set<String> ours) {
        Map<String, String> misspelt = new Misspellings(ours, key -> false).in(config);
        for (String key : new TreeSet<>(config.keySet())) {
            if (key.startsWith(StatementOptions.STATEMENTS + ".") && !ours.contains(key)) {
                problems.put(
                        key,
                        misspelt.getOrDefault(
                                key,
                                "unknown key '" + key + "': " + StatementOptions.STATEMENTS + " names " + names
                                        + ", and each has " + StatementOptions.SUFFIXES));
            }
        }
    }

    private void references() {
        UnresolvedReferences.in(config, key -> OWN.contains(key.split("\\.", 2)[0]))
                .forEach((key, problem) -> problems.put(key, key + " " + problem));
    }

    private void ids() {
        if (!config.containsKey(DedupeOptions.CONSUMER)
                && config.getOrDefault("name", "").isEmpty()) {
            problems.put(DedupeOptions.CONSUMER, DedupeOptions.CONSUMER + " is missing, and the connector has no name");
        }
        boolean claims = config.getOrDefault(DedupeOptions.MODE, "table").equals("table");
        if (claims && config.getOrDefault(DedupeOptions.ID_FROM, "header.id").isBlank()) {
            problems.put(
                    DedupeOptions.ID_FROM,
                    DedupeOptions.ID_FROM
                            + " is empty; name where records carry their id, or leave the option out for header.id");
        }
    }

    private void retention() {
        String from = config.getOrDefault(RetentionOptions.TIME_FROM, "");
        if (EventTimeExtractor.isInId(from)
                && config.getOrDefault(DedupeOptions.ID_TYPE, "uuid").equals("text")) {
            problems.put(
                    RetentionOptions.TIME_FROM,
                    RetentionOptions.TIME_FROM + " is " + from + ", but " + DedupeOptions.ID_TYPE + " is text");
        }
        if (EventTimeExtractor.isInId(from)
                && config.getOrDefault(DedupeOptions.ID_FROM, "").contains(",")) {
            problems.put(
                    RetentionOptions.TIME_FROM,
                    RetentionOptions.TIME_FROM + " is " + from + ", but " + DedupeOptions.ID_FROM
                            + " names several selectors, which contain no time together; name the selector of the time");
        }
        if (!RetentionOptions.dated(config)) {
            return;
        }
        if (from.isEmpty()) {
            problems.put(
                    RetentionOptions.TIME_FROM,
                    RetentionOptions.TIME_FROM + " is missing: " + RetentionOptions.LAYOUT + "=daily and "
                            + RetentionOptions.KEEP + " need the time of the event; name a field or header that is"
                            + " the same on every redelivery, or uuidv7");
        }
        if (config.getOrDefault(DedupeOptions.MODE, "table").equals("none")) {
            problems.put(
                    DedupeOptions.MODE,
                    DedupeOptions.MODE + " is none, so there are no claims to partition by day or to delete");
        }
    }

    private void tables() {
        String claims = config.getOrDefault(DedupeOptions.TABLE, "processed_events");
        String offsets = config.getOrDefault(OffsetOptions.TABLE, "processed_offsets");
        if (claims.equalsIgnoreCase(offsets)) {
            problems.put(OffsetOptions.TABLE, OffsetOptions.TABLE + " names the same table as " + DedupeOptions.TABLE);
        }
    }

    private void somewhereToReject() {
        boolean tolerant = "all".equalsIgnoreCase(config.getOrDefault("errors.tolerance", "none"));
        boolean letters =
                !config.getOrDefault("errors.deadletterqueue.topic.name", "").isBlank();
        boolean logged = Boolean.parseBoolean(config.getOrDefault("errors.log.enable", "false"));
        if (!tolerant && letters) {
            problems.put(
                    "errors.tolerance",
                    "errors.tolerance is none, so nothing would ever reach the dead letter queue that"
                            + " errors.deadletterqueue.topic.name names; set errors.tolerance=all, or remove the queue to"
                            + " stop the task at the first invalid record");
        }
        if (tolerant && !letters && !logged) {
            problems.put(
                    "errors.tolerance",
                    "errors.tolerance is all, but rejected records would have nowhere to go: set"
                            + " errors.deadletterqueue.topic.name (or errors.log.enable=true to keep a log line of each)");
        }
    }

    private void polls() {
        String key = "consumer.override.max.poll.records";
        if (!config.containsKey(key)) {
            return;
        }
        try {
            long poll = Long.parseLong(config.get(key).trim());
            long held = BatchOptions.BATCHES_HELD
                    * Long.parseLong(
                            config.getOrDefault(BatchOptions.BATCH_SIZE, "5000").trim());
            if (poll < 1 || poll > held) {
                problems.put(
                        key,
                        key + " must be between 1 and " + held + ", which is " + BatchOptions.BATCHES_HELD
                                + " times "
                                + BatchOptions.BATCH_SIZE
                                + ": the task holds that many records before it pauses. Batches are collected"
                                + " from several polls, so the default of 500 doesn't limit them");
            }
        } catch (NumberFormatException e) {
            // already reported by the check of batch.size, or by the consumer's own
            return;
        }
    }

    /** All problems in one message, for a task that can't start. */
    static String text(Map<String, String> problems) {
        return problems.values().stream().collect(Collectors.joining("; "));
    }
}
