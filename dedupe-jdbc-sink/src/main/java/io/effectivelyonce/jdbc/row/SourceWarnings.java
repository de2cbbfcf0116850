package io.effectivelyonce.jdbc.row;

import io.effectivelyonce.core.PrintableText;
import io.effectivelyonce.database.PrintedSql;
import io.effectivelyonce.sink.json.UnavailableValue;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns once for each field if the records show that the source connector leaves out data which the target table needs.
 */
final class SourceWarnings {
    private static final Logger LOG = LoggerFactory.getLogger(SourceWarnings.class);
    private static final int MAX_WARNINGS = 1_000;

    /**
     * The last schema is kept per partition, because one partition may still deliver an old schema after another has
     * the new one.
     */
    private final Map<TopicPartition, Schema> schemas = new HashMap<>();

    private final Set<List<String>> warned = new HashSet<>();

    /** Warns of fields that have disappeared. The record's value must be a struct. */
    void check(SinkRecord record) {
        Schema schema = ((Struct) record.value()).schema();
        Schema before = schemas.put(new TopicPartition(record.topic(), record.originalKafkaPartition()), schema);
        if (schema.equals(before)) {
            return;
        }
        for (Field field : before == null ? List.<Field>of() : before.fields()) {
            if (schema.field(field.name()) == null) {
                warn(
                        record,
                        field.name(),
                        "is no longer in the records, so it isn't written any more. If the source has dropped or"
                                + " renamed the column, do the same in the replica. If it is generated, the replica"
                                + " must generate it too");
            }
        }
    }

    void valueLeftOut(SinkRecord record, String field) {
        warn(
                record,
                field,
                "has TOAST values that updates omit, so the row keeps its stored value. If a change of such a value"
                        + " is rejected, the old value stays, even after that record is sent again. "
                        + UnavailableValue.FIX);
    }

    private void warn(SinkRecord record, String field, String problem) {
        if (warned.size() < MAX_WARNINGS && warned.add(List.of(record.topic(), field, problem))) {
            LOG.warn("Field {} of topic {} {}.", PrintableText.of(field), record.topic(), PrintedSql.of(problem));
        }
    }
}
