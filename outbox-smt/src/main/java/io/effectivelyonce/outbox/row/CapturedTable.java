package io.effectivelyonce.outbox.row;

import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;

/**
 * The table that a record without a change event comes from, as {@code schema.table}. It is derived from the names of
 * the record's schemas, {@code prefix.schema.table.Key} and {@code prefix.schema.table.Value}.
 */
public final class CapturedTable {
    private static final String KEY = ".Key";
    private static final String VALUE = ".Value";

    private CapturedTable() {}

    /** The table of a deleted row, or null if it can't be derived from the key. */
    public static String ofTombstone(ConnectRecord<?> record) {
        return table(captured(record.keySchema(), KEY));
    }

    /**
     * The table of a row that a transform such as ExtractNewRecordState has extracted from its change event; null if
     * the record is not such a row. The schema of an event's value may have such a name too, but the event's key and
     * topic are no longer those of the table.
     */
    public static String ofFlattenedRow(ConnectRecord<?> record) {
        String captured = record.value() instanceof Struct ? captured(record.valueSchema(), VALUE) : null;
        Schema key = record.keySchema();
        boolean isRow = captured != null
                && (key == null || captured.equals(record.topic()) || captured.equals(captured(key, KEY)));
        return isRow ? table(captured) : null;
    }

    private static String captured(Schema schema, String ending) {
        String name = schema == null ? null : schema.name();
        return name != null && name.endsWith(ending) ? name.substring(0, name.length() - ending.length()) : null;
    }

    private static String table(String captured) {
        int tableStart = captured == null ? -1 : captured.lastIndexOf('.');
        return tableStart > 0 ? captured.substring(captured.lastIndexOf('.', tableStart - 1) + 1) : null;
    }
}
