package io.effectivelyonce.jdbc.postgres.table;

import io.effectivelyonce.core.data.LogicalType;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;

/** Chooses the type of a column that the sink creates for a field, so that no digit of a number or time is lost. */
final class ColumnTypeMapper {
    private static final Map<LogicalType, String> LOGICAL = Map.ofEntries(
            Map.entry(LogicalType.DECIMAL, "numeric"),
            Map.entry(LogicalType.DATE, "date"),
            Map.entry(LogicalType.TIME, "time"),
            Map.entry(LogicalType.ZONED_TIME, "timetz"),
            Map.entry(LogicalType.TIMESTAMP, "timestamp"),
            Map.entry(LogicalType.ZONED_TIMESTAMP, "timestamptz"),
            Map.entry(LogicalType.INTERVAL, "interval"),
            Map.entry(LogicalType.JSON, "jsonb"),
            Map.entry(LogicalType.UUID, "uuid"),
            Map.entry(LogicalType.XML, "xml"),
            Map.entry(LogicalType.BITS, "bit varying"));

    private static final Map<Schema.Type, String> PLAIN = Map.of(
            Schema.Type.INT8, "smallint",
            Schema.Type.INT16, "smallint",
            Schema.Type.INT32, "integer",
            Schema.Type.INT64, "bigint",
            Schema.Type.FLOAT32, "real",
            Schema.Type.FLOAT64, "double precision",
            Schema.Type.BOOLEAN, "boolean",
            Schema.Type.STRING, "text",
            Schema.Type.BYTES, "bytea");

    private static final String JSONB = "jsonb";

    private ColumnTypeMapper() {}

    /** Returns the SQL type for a field. Structs and maps are stored as jsonb. */
    static String of(Schema schema) {
        String named = LOGICAL.get(LogicalType.of(schema));
        if (named != null) {
            return named;
        }
        if (schema.type() == Schema.Type.ARRAY) {
            String element = of(schema.valueSchema());
            return element.equals(JSONB) || element.endsWith("[]") ? JSONB : element + "[]";
        }
        return PLAIN.getOrDefault(schema.type(), JSONB);
    }
}
