package io.effectivelyonce.source.mysql;

import static io.effectivelyonce.source.table.Column.named;

import org.apache.kafka.connect.data.SchemaBuilder;

/** Groups column types by how their values are read. */
enum MySqlTypeFamily {
    BIT,
    INT8,
    INT16,
    INT32,
    INT64,
    FLOAT,
    DOUBLE,
    DECIMAL,
    TEXT,
    JSON,
    BYTES,
    DATE,
    DATETIME_MILLIS,
    DATETIME_MICROS,
    TIMESTAMP,
    /** Any other type, which becomes the server's text. */
    OTHER;

    /** The type of a declaration such as {@code int(10) unsigned}. */
    static MySqlTypeFamily of(String declared) {
        boolean unsigned = declared.contains(" unsigned");
        return switch (declared.split("\\W", 2)[0]) {
            case "bit" -> declared.equals("bit(1)") ? BIT : BYTES;
            case "tinyint" -> unsigned ? INT16 : INT8;
            case "smallint" -> unsigned ? INT32 : INT16;
            case "mediumint" -> INT32;
            case "int" -> unsigned ? INT64 : INT32;
            case "bigint" -> INT64;
            case "float" -> FLOAT;
            case "double" -> DOUBLE;
            case "decimal" -> DECIMAL;
            case "char", "varchar", "tinytext", "text", "mediumtext", "longtext" -> TEXT;
            case "json" -> JSON;
            case "binary", "varbinary", "tinyblob", "blob", "mediumblob", "longblob" -> BYTES;
            case "date" -> DATE;
            case "datetime" -> declared.matches("datetime\\([4-6].*") ? DATETIME_MICROS : DATETIME_MILLIS;
            case "timestamp" -> TIMESTAMP;
            default -> declared.matches("(multi)?(geom|point|linestring|polygon|vector).*") ? BYTES : OTHER;
        };
    }

    SchemaBuilder schema() {
        return switch (this) {
            case BIT -> SchemaBuilder.bool();
            case INT8 -> SchemaBuilder.int8();
            case INT16 -> SchemaBuilder.int16();
            case INT32 -> SchemaBuilder.int32();
            case INT64 -> SchemaBuilder.int64();
            case FLOAT -> SchemaBuilder.float32();
            case DOUBLE -> SchemaBuilder.float64();
            case DECIMAL, TEXT, OTHER -> SchemaBuilder.string();
            case JSON -> named(SchemaBuilder.string(), "data.Json");
            case BYTES -> SchemaBuilder.bytes();
            case DATE -> named(SchemaBuilder.int32(), "time.Date");
            case DATETIME_MILLIS -> named(SchemaBuilder.int64(), "time.Timestamp");
            case DATETIME_MICROS -> named(SchemaBuilder.int64(), "time.MicroTimestamp");
            case TIMESTAMP -> named(SchemaBuilder.string(), "time.ZonedTimestamp");
        };
    }
}
