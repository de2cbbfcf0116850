package io.effectivelyonce.jdbc.config;

import io.effectivelyonce.core.config.Misspellings;
import io.effectivelyonce.database.DatabaseOptions;
import io.effectivelyonce.jdbc.event.EventTimeExtractor;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Finds options that are wrong in combination, although each is valid on its own. Needs no database. */
public final class ConfigValidator {

    private final Map<String, String> config;
    private final Map<String, String> problems = new LinkedHashMap<>();

    private ConfigValidator(Map<String, String> config) {
        this.config = config;
    }

    /** The problems, by the key that causes each. */
    public static Map<String, String> problems(Map<String, String> config) {
        ConfigValidator validator = new ConfigValidator(config);
        if (config.containsKey(StatementOptions.STATEMENTS)) {
            validator.unknownKeysOfStatements();
        }
        validator.problems.putAll(DatabaseOptions.problems(config, JdbcSinkOptions.driverProperties(config)));
        validator.problems.putAll(TableModeValidator.problems(config));
        validator.ids();
        validator.retention();
        validator.tables();
        validator.polls();
        validator.problems.putAll(StatementValidator.problems(config));
        return validator.problems;
    }

    /** Not called without {@code statements}: errors on each key of a statement would hide that this option is missing. */
    private void unknownKeysOfStatements() {
        List<String> names = StatementOptions.names(config);
        Set<String> ours = JdbcSinkOptions.INSTANCE.definitions(config).names();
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
}
