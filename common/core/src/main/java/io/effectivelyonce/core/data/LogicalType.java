package io.effectivelyonce.core.data;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;

/**
 * The logical type of a value, as identified by its schema name. The constants cover Connect's logical types and
 * Debezium's types for database columns. A value may arrive as a number, a string or a struct, depending on the
 * source's options; {@link TimeValues} and {@link ConnectValues} decode them.
 */
public enum LogicalType {
    DATE("Date", "time.Date", "time.IsoDate", "time.StructuredDate"),
    TIME("Time", "time.Time", "time.MicroTime", "time.NanoTime", "time.IsoTime", "time.StructuredTime"),
    ZONED_TIME("time.ZonedTime", "time.StructuredZonedTime"),
    /** A date and time without a zone, which is sent as if it were in UTC. */
    TIMESTAMP(
            "time.Timestamp",
            "time.MicroTimestamp",
            "time.NanoTimestamp",
            "time.IsoTimestamp",
            "time.StructuredTimestamp"),
    ZONED_TIMESTAMP("Timestamp", "time.ZonedTimestamp", "time.StructuredZonedTimestamp"),
    INTERVAL("time.Interval", "time.MicroDuration", "time.NanoDuration", "time.StructuredDuration"),
    DECIMAL("Decimal", "data.VariableScaleDecimal"),
    JSON("data.Json"),
    XML("data.Xml"),
    UUID("data.Uuid"),
    BITS("data.Bits"),
    ENUM("data.Enum"),
    ENUM_SET("data.EnumSet"),
    LTREE("data.Ltree"),
    VECTOR("data.DoubleVector", "data.FloatVector"),
    GEOMETRY("data.geometry.Geometry", "data.geometry.Geography", "data.geometry.Point"),
    CIRCLE("data.geometry.Circle"),
    LINE("data.geometry.Line"),
    /** The schema has no known logical type, so the Java type of the value is all that counts. */
    NONE;

    private static final Map<String, LogicalType> BY_NAME = new HashMap<>();

    static {
        for (LogicalType type : values()) {
            type.names.forEach(name ->
                    BY_NAME.put((name.contains(".") ? "io.debezium." : "org.apache.kafka.connect.data.") + name, type));
        }
    }

    @SuppressWarnings("ImmutableEnumChecker") // the list is unmodifiable
    private final List<String> names;

    /**
     * @param names the schema names: those of Debezium with their subpackage, and those of Connect without a package
     */
    LogicalType(String... names) {
        this.names = List.of(names);
    }

    /** Returns the type of a schema, which may be null. */
    public static LogicalType of(Schema schema) {
        return schema == null || schema.name() == null ? NONE : BY_NAME.getOrDefault(schema.name(), NONE);
    }

    public boolean isTimestamp() {
        return this == TIMESTAMP || this == ZONED_TIMESTAMP;
    }

    /** Returns whether the type is a date, a time or a duration. */
    public boolean isTemporal() {
        return isTimestamp() || this == DATE || this == TIME || this == ZONED_TIME || this == INTERVAL;
    }
}
