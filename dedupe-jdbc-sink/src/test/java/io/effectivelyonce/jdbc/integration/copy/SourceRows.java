package io.effectivelyonce.jdbc.integration.copy;

import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.localstack.DatabaseExtension;
import io.effectivelyonce.sink.testing.SinkRecords;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.data.ConnectSchema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;

/** The changes of a followed table, as they reach the sink. */
public final class SourceRows {

    private final SinkRecords records;

    public SourceRows(String table) {
        this.records = SinkRecords.topic(table);
    }

    /** A sink with versions from offsets, on tables whose foreign keys and triggers act. */
    public static JdbcSinkProperties sink(DatabaseExtension database, String tables) {
        return JdbcSinkProperties.rows(database)
                .set("topics", tables)
                .set("insert.mode", "upsert")
                .set("pk.mode", "record_key")
                .set("pk.fields", "id")
                .set("delete.enabled", "true")
                .set("auto.evolve", "true")
                .set("version.from", "offset")
                .set("version.column", "kafka_offset")
                .set("dedupe.mode", "none")
                .set("foreign.key.wait.ms", "600000");
    }

    /** A row from names and values; a value is of a primitive type of Connect, or a {@link SchemaAndValue} */
    public SinkRecord put(int id, Object... fields) {
        return event("tables.public." + records.name() + ".Value", id, fields);
    }

    /** A record whose schema has this name. */
    public SinkRecord event(String name, int id, Object... fields) {
        SchemaBuilder schema = SchemaBuilder.struct().name(name);
        for (int i = 0; i < fields.length; i += 2) {
            schema.field((String) fields[i], typed(fields[i + 1]).schema());
        }
        Struct row = new Struct(schema.build());
        for (int i = 0; i < fields.length; i += 2) {
            row.put((String) fields[i], typed(fields[i + 1]).value());
        }
        return records.key(id).value(row);
    }

    private static SchemaAndValue typed(Object value) {
        return value instanceof SchemaAndValue typed
                ? typed
                : new SchemaAndValue(
                        SchemaBuilder.type(ConnectSchema.schemaType(value.getClass()))
                                .build(),
                        value);
    }

    public SinkRecord delete(int id) {
        return records.key(id).value(null);
    }

    TopicPartition partition() {
        return new TopicPartition(records.name(), 0);
    }
}
