package io.effectivelyonce.source;

import io.effectivelyonce.source.table.Outbox;
import io.effectivelyonce.source.table.OutboxTable;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.source.SourceRecord;

/** Converts rows to the format of Debezium's change events, which outbox-smt reads. */
final class ChangeEvents {
    private static final Schema SOURCE = SchemaBuilder.struct()
            .name("io.effectivelyonce.source.Source")
            .field("connector", Schema.STRING_SCHEMA)
            .field("name", Schema.STRING_SCHEMA)
            .field("db", Schema.STRING_SCHEMA)
            .field("schema", Schema.OPTIONAL_STRING_SCHEMA)
            .field("table", Schema.STRING_SCHEMA)
            .build();

    private final String topic;
    private final Schema envelope;
    private final Struct source;

    ChangeEvents(String connector, Outbox outbox) {
        OutboxTable<?> table = outbox.table();
        topic = table.topic();
        SchemaBuilder row = SchemaBuilder.struct().name(topic + ".Value").optional();
        table.columns().forEach(column -> row.field(column.name(), column.schema()));
        envelope = SchemaBuilder.struct()
                .name(topic + ".Envelope")
                .field("after", row.build())
                .field("source", SOURCE)
                .field("op", Schema.STRING_SCHEMA)
                .field("ts_ms", Schema.OPTIONAL_INT64_SCHEMA)
                .build();
        source = new Struct(SOURCE)
                .put("connector", outbox.origin().connector())
                .put("name", connector)
                .put("db", outbox.origin().database())
                .put("schema", outbox.origin().schema().orElse(null))
                .put("table", table.simpleName());
    }

    Schema rowSchema() {
        return envelope.field("after").schema();
    }

    SourceRecord of(Struct row, Batch batch, int index) {
        return new BatchRecord(batch, index, topic, change(row));
    }

    /** The record of a row that belongs to no batch. */
    SourceRecord of(Struct row) {
        return new SourceRecord(BatchOffset.PARTITION, Map.of(), topic, envelope, change(row));
    }

    private Struct change(Struct row) {
        return new Struct(envelope)
                .put("after", row)
                .put("source", source)
                .put("op", "c")
                .put("ts_ms", System.currentTimeMillis());
    }
}
