package io.effectivelyonce.source.config;

import io.effectivelyonce.core.RetryConfig;
import io.effectivelyonce.database.ConnectionConfig;
import io.effectivelyonce.database.DatabaseOptions;
import io.effectivelyonce.database.TableName;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.config.AbstractConfig;

/** A valid configuration; {@link SourceOptions} describes its parts. */
public record SourceConfig(
        String name,
        ConnectionConfig connection,
        TableName table,
        String orderColumn,
        Optional<String> publishedColumn,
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
        return new SourceConfig(
                name,
                connection,
                connection.database().tableName(values.getString(SourceOptions.TABLE)),
                values.getString(SourceOptions.ORDER),
                Optional.of(values.getString(SourceOptions.PUBLISHED)).filter(column -> !column.isEmpty()),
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
