package io.effectivelyonce.outbox.row;

import org.apache.kafka.connect.data.Schema;

/** Describes values by their type, so that no row data is logged. */
public final class TypeDescription {
    public static final String NULL = "null";

    private TypeDescription() {}

    public static String type(Schema schema) {
        return schema.name() == null ? schema.type().name() : schema.type() + " (" + schema.name() + ")";
    }
}
