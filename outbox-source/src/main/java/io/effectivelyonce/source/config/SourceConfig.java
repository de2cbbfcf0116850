package io.effectivelyonce.source.config;

import io.effectivelyonce.core.RetryConfig;
import io.effectivelyonce.database.ConnectionConfig;
import io.effectivelyonce.database.DatabaseOptions;
import io.effectivelyonce.database.TableName;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.config.AbstractConfig;

/**
 * A valid configuration; {@link SourceOptions} describes its parts.
 *
 * @param mayLackPublishedColumn whether that column is only the default, which a table with a status needn't have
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
        long retentionMs,
        Duration interval,
        int batchSize,
        int batchBytes,
        RetryConfig retry) {
    public static SourceConfig of(Map<String, String> props) {
        AbstractConfig values = SourceOptions.INSTANCE.parse(props);
        String name = props.getOrDefault("name", "unnamed");
        ConnectionConfig connection = DatabaseOptions.connection(
                values, SourceOptions.INSTANCE.driverProperties(props), "outbox-source " + name);
        Map<String, String> given = SourceOptions.INSTANCE.normalize(props);
        Optional<SqlFragment> condition = SqlFragment.of(values.getString(SourceOptions.CONDITION));
        return new SourceConfig(
                name,
                connection,
                connection.database().tableName(values.getString(SourceOptions.TABLE)),
                values.getString(SourceOptions.ORDER),
                Optional.of(values.getString(SourceOptions.PUBLISHED)).filter(column -> !column.isEmpty()),
                condition.isPresent() && !given.containsKey(SourceOptions.PUBLISHED),
                condition,
                SqlFragment.of(values.getString(SourceOptions.ASSIGNMENTS)),
                Optional.ofNullable(values.getString(SourceOptions.DUE)).filter(column -> !column.isEmpty()),
                RouterOptions.of(given),
                values.getLong(SourceOptions.RETENTION),
                Duration.ofMillis(values.getLong(SourceOptions.INTERVAL)),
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
