package io.effectivelyonce.delivery.template;

import io.effectivelyonce.core.data.LogicalType;
import io.effectivelyonce.sink.selector.SelectedValue;
import io.effectivelyonce.sink.selector.UnionStructs;
import org.apache.kafka.connect.data.Struct;

/**
 * Detects nulls that are represented as objects: a Debezium JSON value that contains {@code null}, and a {@code oneOf}
 * without a branch.
 */
final class JsonNulls {
    private JsonNulls() {}

    /** Returns an ordinary null for such a value, and any other value as it is. */
    static SelectedValue unwrap(SelectedValue found) {
        return isNull(UnionStructs.unwrap(found)) ? SelectedValue.of(found.schema(), null) : found;
    }

    private static boolean isNull(SelectedValue branch) {
        if (branch.value() instanceof Struct struct) {
            return UnionStructs.isOneOf(struct.schema());
        }
        return branch.value() instanceof String text
                && LogicalType.of(branch.schema()) == LogicalType.JSON
                && text.trim().equals("null");
    }
}
