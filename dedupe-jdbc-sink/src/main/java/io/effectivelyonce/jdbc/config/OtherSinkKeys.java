package io.effectivelyonce.jdbc.config;

import io.effectivelyonce.core.RetryConfig;
import io.effectivelyonce.core.config.ForeignOptions;
import io.effectivelyonce.database.DatabaseOptions;
import java.util.Map;
import java.util.Optional;

/**
 * The options of Confluent's, Aiven's and Debezium's JDBC sinks that this sink doesn't have. Options that would change
 * the written data are rejected with an alternative. Options for other databases or for the internals of those sinks
 * have no effect here, and are accepted. The list comes from the option definitions of those sinks.
 */
final class OtherSinkKeys {
    private static final String RENAME =
            "use " + TableModeOptions.TABLE_NAME_FORMAT + ", or a transform that renames topics";
    private static final String CONVERT = "timestamps are written with the type and precision of the column; convert"
            + " others with the transform TimestampConverter and its replace.null.with.default=false";
    private static final String RETRIES = "writes are retried until " + RetryConfig.TIMEOUT + " has passed";
    private static final String QUOTING = "use " + TableModeOptions.QUOTE + "=always or never";

    /**
     * A {@code refused} entry has the option, the advice, and then any values that are accepted all the same. An
     * {@code ignored} entry has the reason and then the options. A {@code checked} entry is accepted if it agrees with
     * this sink's option.
     */
    static final ForeignOptions TABLE = new ForeignOptions(JdbcSinkOptions.INSTANCE.keys())
            .checked("connection.username", sameAs(DatabaseOptions.USER, ""))
            .refused("connection.provider", "connection.url determines the driver")
            .checked("primary.key.mode", sameAs(TableModeOptions.PK_MODE, ""))
            .checked("primary.key.fields", sameAs(TableModeOptions.PK_FIELDS, ""))
            .checked("collection.name.format", sameAs(TableModeOptions.TABLE_NAME_FORMAT, ""))
            .refused("collection.table.format", "use " + TableModeOptions.TABLE_NAME_FORMAT)
            .refused("collection.naming.strategy", RENAME)
            .refused("table.naming.strategy", RENAME)
            .refused(
                    "column.naming.strategy",
                    "rename fields with the transform ReplaceField and its replace.null.with.default=false,"
                            + " after unwrap if you have that transform",
                    "io.debezium.connector.jdbc.naming.defaultcolumnnamingstrategy")
            .refused("table.name.normalize", RENAME, "false")
            .refused("topics.to.tables.mapping", RENAME)
            .checked("field.include.list", sameAs(TableModeOptions.FIELDS_WHITELIST, ""))
            .refused(
                    "field.exclude.list",
                    "use " + TableModeOptions.FIELDS_WHITELIST + ", which lists the other fields without their topics")
            .refused("truncate.enabled", "tables are never truncated", "false")
            .refused(
                    "schema.evolution",
                    "use " + TableModeOptions.AUTO_CREATE + " and " + TableModeOptions.AUTO_EVOLVE,
                    "none")
            .checked("quote.identifiers", OtherSinkKeys::quoting)
            .checked("sql.quote.identifiers", OtherSinkKeys::quoting)
            .checked("use.time.zone", sameAs(ConnectionOptions.TIME_ZONE, "UTC"))
            .checked("database.time_zone", sameAs(ConnectionOptions.TIME_ZONE, "UTC"))
            .refused("date.timezone", "dates have no time zone in this sink", "utc")
            .refused(
                    "date.calendar.system",
                    "dates use the Gregorian calendar, as in Java and PostgreSQL",
                    "proleptic_gregorian")
            .refused("timestamp.fields.list", CONVERT)
            .refused("timestamp.precision.mode", CONVERT, "microseconds")
            .refused(
                    "replace.null.with.default",
                    "null stays null in this sink; configure the converter to insert defaults"
                            + " (value.converter.replace.null.with.default)",
                    "false")
            .refused(
                    "string.output.value.column.name",
                    "a string value has no fields; use a statement with the parameter :value")
            .refused(
                    "jdbc.credentials.provider.class",
                    "use a config provider of the worker for " + DatabaseOptions.PASSWORD,
                    "io.confluent.connect.jdbc.util.defaultjdbccredentialsprovider")
            .refused("use.reduction.buffer", "the last change of a row in a batch wins anyway", "false")
            .refused("keyed.message.batch.mode", "this sink always preserves the order per key")
            .refused(
                    "cloud.events.schema.name.pattern",
                    "unwrap CloudEvents with their converter or a transform",
                    ".*cloudevents\\.envelope$")
            .refused("insert.mode.databaselevel", "use " + TableModeOptions.INSERT_MODE, "false")
            .ignored(RETRIES, BatchOptions.MAX_RETRIES, "flush.max.retries", "flush.retry.delay.ms")
            .ignored(RETRIES, "connection.attempts", "connection.backoff.ms", "connection.restart.on.errors")
            .ignored(
                    BatchOptions.WRITERS + " sets the number of connections",
                    "connection.ds.pool.size",
                    "connection.pool.*")
            .ignored(
                    "connection.url determines the dialect, and the sink detects each table's type",
                    "dialect.*",
                    "mssql.use.merge.holdlock",
                    "table.types")
            .ignored("a tombstone that deletes nothing is skipped", "handle.tombstone")
            .ignored("an invalid record is always isolated", "internal.enable.sces")
            .ignored("no log shows the values of a row", "trim.sensitive.log");

    private OtherSinkKeys() {}

    /**
     * Accepts another sink's key only if it has the same value as the equivalent option of this sink, or as
     * {@code byDefault} if that option isn't set.
     */
    private static ForeignOptions.Check sameAs(String option, String byDefault) {
        return (key, props) -> props.get(key)
                        .trim()
                        .equalsIgnoreCase(props.getOrDefault(option, byDefault).trim())
                ? Optional.empty()
                : ForeignOptions.whyUnsupported(props.get(key), "use " + option);
    }

    private static Optional<String> quoting(String key, Map<String, String> props) {
        String ours = props.getOrDefault(TableModeOptions.QUOTE, "always").trim();
        return ForeignOptions.whyUnsupported(
                props.get(key), QUOTING, String.valueOf(ours.equalsIgnoreCase("always")), ours);
    }
}
