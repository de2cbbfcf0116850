package io.effectivelyonce.sink.selector;


import java.util.Optional;
import java.util.Set;
import org.apache.kafka.connect.data.Struct;

/**
 * Reads the unions of the Avro and Protobuf converters. A union is a struct with a field for each branch, and only the branch in use is not
 * null.
 */
public final class UnionStructs {
    private static final Set<String> NAMES =
            Set.of("io.confluent.connect.avro.Union", "io.confluent.connect.protobuf.Union");

    private UnionStructs() {}

    /** Returns the value of the branch in use, or empty if the struct isn't a union. */
    public static Optional<SelectedValue> branch(Struct struct) {
        if (!NAMES.contains(String.valueOf(struct.schema().name()))) {
            return Optional.empty();
        }
        return struct.schema().fields().stream()
                .map(field -> SelectedValue.of(field.schema(), struct.getWithoutDefault(field.name())))
                .filter(SelectedValue::hasValue)
                .findFirst();
    }
}
