package io.effectivelyonce.endtoend.support;

import io.effectivelyonce.endtoend.environment.Pipeline;
import io.effectivelyonce.localstack.connect.SampleConverters;
import io.effectivelyonce.localstack.postgres.PostgresServer;
import java.util.HashMap;
import java.util.Map;

/** A minimal configuration of the JDBC sink, which writes the value of each record to a table with one column. */
public final class LineSink {
    public static final String CLASS = "io.effectivelyonce.jdbc.DedupeJdbcSinkConnector";

    private LineSink() {}

    /** The configuration, with one task. {@code table} is inserted into the SQL unchanged. */
    public static Map<String, String> config(Pipeline pipeline, String name, String topic, String table) {
        PostgresServer postgres = pipeline.stack().postgres();
        Map<String, String> config = new HashMap<>();
        config.put("name", name);
        config.put("connector.class", CLASS);
        config.put("consumer.override.isolation.level", "read_committed");
        config.put("dedupe.consumer", name);
        config.put("tasks.max", "1");
        config.put("topics", topic);
        config.put("connection.url", "jdbc:postgresql://${env:POSTGRES_HOST}:${env:POSTGRES_PORT}/business");
        config.put("connection.user", postgres.user());
        config.put("connection.password", postgres.password());
        config.put("dedupe.table.create", "false");
        config.put("offsets.table.create", "false");
        config.put("preserve.key.order", "false");
        config.put("statements", "one");
        config.put("statements.one.sql", "insert into " + table + " values (:value)");
        config.put("value.converter", "org.apache.kafka.connect.storage.StringConverter");
        return SampleConverters.addedTo(config);
    }
}
