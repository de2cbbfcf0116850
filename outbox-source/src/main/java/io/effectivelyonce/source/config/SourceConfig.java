package io.effectivelyonce.source.config;

import io.effectivelyonce.core.RetryConfig;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.core.config.Risk;
import io.effectivelyonce.database.ConnectionConfig;
import io.effectivelyonce.database.DatabaseOptions;
import io.effectivelyonce.database.TableName;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A valid configuration; {@link SourceOptions} describes its parts.
 *
 * @param mayLackPublishedColumn whether the published column is only the default, which a table with a status column
 *     needn't have
 * @param acceptsExistingTable whether the user has accepted that the table may be meant for another relay
 */
public record SourceConfig(
        String name,
        ConnectionConfig connection,
        TableName table,
        String orderColumn,
        Optional<String> publishedColumn,
        boolean mayLackPublishedColumn,
        Optional<SqlFragment> condition,
        Optional<SqlFragment> assignments,
        Optional<String> dueColumn,
        Optional<RouterOptions> router,
        List<Transform> transforms,
        Converters converters,
        boolean acceptsExistingTable,
        long retentionMs,
        Duration interval,
        int batchSize,
        int batchBytes,
        RetryConfig retry) {
    public static SourceConfig of(Map<String, String> props) {
        OptionValues values = SourceOptions.INSTANCE.parse(props);
        String name = props.getOrDefault("name", "unnamed");
        ConnectionConfig connection = DatabaseOptions.connection(
                values, SourceOptions.INSTANCE.driverProperties(props), "outbox-source " + name);

        Optional<SqlFragment> condition = SqlFragment.of(values.text(SourceOptions.CONDITION));
        List<Transform> transforms = Transform.allOf(values.configured());
        return new SourceConfig(
                name,
                connection,
                connection.database().tableName(values.text(SourceOptions.TABLE)),
                values.text(SourceOptions.ORDER),
                values.optional(SourceOptions.PUBLISHED),
                condition.isPresent() && !values.isConfigured(SourceOptions.PUBLISHED),
                condition,
                SqlFragment.of(values.text(SourceOptions.ASSIGNMENTS)),
                values.optional(SourceOptions.DUE),
                RouterOptions.of(transforms),
                transforms,
                new Converters(values.configured()),
                Risk.EXISTING_OUTBOX_TABLE.isAcceptedIn(values.configured()),
                values.getLong(SourceOptions.RETENTION),
                values.getDuration(SourceOptions.INTERVAL),
                values.getInt(SourceOptions.BATCH_SIZE),
                values.getInt(SourceOptions.BATCH_BYTES),
                RetryConfig.of(values));
    }

    public boolean deletesAtOnce() {
        return retentionMs == 0;
    }

    public boolean deletesLater() {
        return retentionMs > 0;
    }
}
