package io.effectivelyonce.sink.testing;

import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;

/** Makes unions with the schemas of Confluent's converter for JSON Schema. */
public final class Unions {

    private static final String NAME = "io.confluent.connect.json.OneOf";

    private Unions() {}

    public static Struct textOrNumber(Object value) {
        return oneOf(
                value instanceof String ? 0 : 1, value, Schema.OPTIONAL_STRING_SCHEMA, Schema.OPTIONAL_INT64_SCHEMA);
    }

    public static Struct oneOf(int used, Object value, Schema... branches) {
        SchemaBuilder union = SchemaBuilder.struct().name(NAME);
        for (int i = 0; i < branches.length; i++) {
            union.field(NAME + ".field." + i, branches[i]);
        }
        return new Struct(union.build()).put(NAME + ".field." + used, value);
    }
}
