package io.effectivelyonce.outbox.header;

import io.effectivelyonce.outbox.row.OutboxRow;
import io.effectivelyonce.outbox.row.WholeNumberReader;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.header.Headers;

/**
 * Headers with the validated ID, type and version of the event, for sinks that use them.
 *
 * @param id the name of the header for the event ID, or null for no such header
 * @param type the name of the header for the event type, or null for no such header
 * @param version the name of the header for the version
 * @param versionColumn the column with the version, or null for no such header
 */
public record EventMetadataHeaders(String id, String type, String version, String versionColumn)
        implements HeaderWriter {
    private static final WholeNumberReader VERSION = new WholeNumberReader(0, Long.MAX_VALUE);

    @Override
    public void write(HeaderContext event, Headers headers) {
        OutboxRow row = event.row();
        if (id != null) {
            HeaderWriter.set(headers, id, event.id(), Schema.STRING_SCHEMA);
        }
        if (type != null) {
            HeaderWriter.set(headers, type, row.text(row.names().type()), Schema.STRING_SCHEMA);
        }
        if (versionColumn != null) {
            HeaderWriter.set(headers, version, VERSION.required(row, versionColumn), Schema.INT64_SCHEMA);
        }
    }
}
