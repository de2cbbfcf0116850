package io.effectivelyonce.compatibility.released;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.header.Header;
import org.apache.kafka.connect.json.JsonConverter;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.transforms.Transformation;

/** Formats the result of a transform as readable lines, one for each part of the event, with its schema. */
final class EventText {
    private EventText() {}

    @SuppressWarnings("ReferenceEquality") // an equal record that is another object was created by the transform
    static List<String> of(Transformation<SourceRecord> transform, SourceRecord record) {
        List<String> lines = new ArrayList<>(List.of("", "# " + name(record)));
        SourceRecord event;
        try {
            event = transform.apply(record);
        } catch (DataException e) {
            lines.add("refused");
            return lines;
        }
        if (event == null) {
            lines.add("dropped");
        } else if (event == record) {
            lines.add("untouched");
        } else {
            lines.addAll(parts(event));
        }
        return lines;
    }

    /** The topic and operation of the record. */
    private static String name(SourceRecord record) {
        String operation =
                record.value() instanceof Struct change && change.schema().field("op") != null
                        ? change.getString("op")
                        : record.value() == null ? "tombstone" : "other";
        return record.topic() + " " + operation;
    }

    /** The parts of the event, without the text of an error, which may change. */
    private static List<String> parts(SourceRecord event) {
        List<String> lines = new ArrayList<>();
        lines.add("topic " + event.topic());
        lines.add("partition " + event.kafkaPartition());
        lines.add("timestamp " + event.timestamp());
        lines.add("key " + data(event.keySchema(), event.key()));
        lines.add("value " + data(event.valueSchema(), event.value()));
        for (Header header : event.headers()) {
            if (header.key().startsWith("outbox.row.")) {
                // The first release lacked these headers of a quarantined row.
                continue;
            }
            boolean prose = header.key().equals("outbox.fault.reason");
            lines.add("header " + header.key() + (prose ? "" : " " + data(header.schema(), header.value())));
        }
        return lines;
    }

    private static String data(Schema schema, Object value) {
        try (JsonConverter converter = new JsonConverter()) {
            converter.configure(Map.of("schemas.enable", "true"), false);
            byte[] text = converter.fromConnectData("", schema, value);
            return text == null ? "null" : new String(text, StandardCharsets.UTF_8);
        }
    }
}
