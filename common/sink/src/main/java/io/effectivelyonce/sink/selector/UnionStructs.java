package io.effectivelyonce.sink.selector;

import io.effectivelyonce.core.data.LogicalType;
import java.util.Optional;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;

/**
 * Reads the unions of the converters for Avro, Protobuf and JSON Schema. A union is a struct with a field for each
 * branch, and only the branch in use is not null.
 */
public final class UnionStructs {

    /** The name of a JSON Schema's {@code oneOf} or {@code anyOf}. */
    private static final String ONE_OF = "io.confluent.connect.json.OneOf";

    private static final String AVRO = "io.confluent.connect.avro.Union";

    /** The converter appends the name of the {@code oneof}. */
    private static final String PROTOBUF_PREFIX = "io.confluent.connect.protobuf.Union";

    /** With {@code generalized.sum.type.support}, the converters mark a union with this parameter instead. */
    private static final String PARAMETER = "org.apache.kafka.connect.data.Union";

    private UnionStructs() {}

    /** Returns whether this is a union of JSON Schema. The producer's JSON had only the value of its branch. */
    public static boolean isOneOf(Schema schema) {
        return ONE_OF.equals(schema.name());
    }

    /** Returns whether the value is a struct that existing tables may hold as JSON, even if it is a union. */
    public static boolean isJsonStruct(SelectedValue found) {
        return found.value() instanceof Struct struct
                && LogicalType.of(struct.schema()) == LogicalType.NONE
                && !AVRO.equals(struct.schema().name());
    }

    private static boolean isUnion(Schema schema) {
        String name = String.valueOf(schema.name());
        return name.equals(AVRO)
                || name.startsWith(PROTOBUF_PREFIX)
                || isOneOf(schema)
                || (schema.parameters() != null && schema.parameters().containsKey(PARAMETER));
    }

    /** Returns the value of the branch in use, or empty if the struct isn't a union. Unions may be nested. */
    public static Optional<SelectedValue> branch(Struct struct) {
        if (!isUnion(struct.schema())) {
            return Optional.empty();
        }
        return struct.schema().fields().stream()
                .map(field -> SelectedValue.of(field.schema(), struct.getWithoutDefault(field.name())))
                .filter(SelectedValue::hasValue)
                .findFirst()
                .map(UnionStructs::unwrap);
    }

    /** Returns the branch of a union, and any other value as it is. */
    public static SelectedValue unwrap(SelectedValue found) {
        return found.value() instanceof Struct struct ? branch(struct).orElse(found) : found;
    }
}
