package io.effectivelyonce.jdbc.mysql;

import io.effectivelyonce.jdbc.config.ClaimsConfig;
import io.effectivelyonce.jdbc.config.ConnectionOptions;
import io.effectivelyonce.jdbc.config.DedupeOptions;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.config.OffsetsConfig;
import io.effectivelyonce.jdbc.config.RetentionOptions;
import io.effectivelyonce.jdbc.mysql.claims.MySqlClaimsTable;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.Map;

/** Finds the configured options that the sink can't support safely on MySQL and MariaDB. */
final class UnsupportedOptions {
    private UnsupportedOptions() {}

    /** Returns an error message with its fix for each unsupported option, by the option's name. */
    static Map<String, String> problems(JdbcSinkConfig config) {
        Map<String, String> problems = new LinkedHashMap<>();
        if (config.claims().filter(ClaimsConfig::daily).isPresent()) {
            problems.put(
                    RetentionOptions.LAYOUT,
                    RetentionOptions.LAYOUT
                            + "=daily requires PostgreSQL: on this server, dropping a partition would block all"
                            + " writes to the dedupe table. Set it to plain, which also purges expired event IDs");
        }
        if (!ZoneId.of(config.timeZone()).normalized().equals(ZoneOffset.UTC)) {
            problems.put(
                    ConnectionOptions.TIME_ZONE,
                    ConnectionOptions.TIME_ZONE + " must be UTC with MySQL and MariaDB, where local times are ambiguous"
                            + " once a year; remove it, and use CONVERT_TZ in a statement for columns with local time");
        }
        String consumer = config.claims()
                .map(ClaimsConfig::consumer)
                .or(() -> config.offsets().map(OffsetsConfig::consumer))
                .orElse("");
        if (consumer.getBytes(StandardCharsets.UTF_8).length > MySqlClaimsTable.MAX_CONSUMER_LENGTH) {
            problems.put(
                    DedupeOptions.CONSUMER,
                    DedupeOptions.CONSUMER + " is longer than " + MySqlClaimsTable.MAX_CONSUMER_LENGTH
                            + " bytes; set a shorter one");
        }
        return problems;
    }
}
