package io.effectivelyonce.source.table;

import java.sql.ResultSet;
import java.sql.SQLException;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;

/** A column of the outbox, read with the schema and value that Debezium gives it by default. */
public interface Column {
    String name();

    /** The quoted name. */
    String sql();

    boolean nullable();

    /** Whether it is part of the primary key. */
    boolean inKey();

    boolean isTimestamp();

    /** Whether it is a timestamp that means the same in every time zone. */
    boolean isInstant();

    boolean isBoolean();

    /** Whether it has only the number of a value that is stored elsewhere. */
    default boolean isLargeObject() {
        return false;
    }

    Schema schema();

    Object read(ResultSet row, int index) throws SQLException;

    /** Makes a schema one of Debezium's logical types. */
    static SchemaBuilder named(SchemaBuilder schema, String name) {
        return schema.name("io.debezium." + name).version(1);
    }
}
