package io.effectivelyonce.jdbc.config;

import io.effectivelyonce.core.RetryConfig;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Recognises a configuration that was written for another JDBC sink and has no options for event ids. If its topics have no ids, every
 * record would be refused. Only validation reports this, because a running connector has shown that its records have ids.
 */
public final class PastedConfig {
    /** Options that other sinks have too. */
    private static final Set<String> SHARED = Set.of(
            ConnectionOptions.URL,
            ConnectionOptions.USER,
            ConnectionOptions.PASSWORD,
            ConnectionOptions.TIME_ZONE,
            TableModeOptions.INSERT_MODE,
            TableModeOptions.PK_MODE,
            TableModeOptions.PK_FIELDS,
            TableModeOptions.TABLE_NAME_FORMAT,
            TableModeOptions.FIELDS_WHITELIST,
            TableModeOptions.QUOTE,
            TableModeOptions.AUTO_CREATE,
            TableModeOptions.AUTO_EVOLVE,
            TableModeOptions.DELETE_ENABLED,
            BatchOptions.BATCH_SIZE,
            RetryConfig.BACKOFF,
            BatchOptions.MAX_RETRIES);

    private PastedConfig() {}

    /** The problem that the option for event ids is missing, by its key; empty if there is none. */
    public static Map<String, String> problems(Map<String, String> config) {
        Set<String> ownOptions = new HashSet<>(JdbcSinkOptions.fixed().names());
        ownOptions.removeAll(SHARED);
        ownOptions.retainAll(config.keySet());
        return TableModeOptions.chosen(config) && ownOptions.isEmpty()
                ? Map.of(
                        DedupeOptions.ID_FROM,
                        DedupeOptions.ID_FROM
                                + " is missing: set it to where records carry the id of their event, such as header.id."
                                + " For topics without ids set " + DedupeOptions.ID_FROM + "=topic,partition,offset")
                : Map.of();
    }
}
